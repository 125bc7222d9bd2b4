/* A reviewer assigns the records that conflict with an imported case (app/loan/ledger_conflict.h)
 * to that case or to another loan. He may do so again. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"

/* Returns the form's fields for a page, as a new array. */
json_t     *ledger_assignment_fields(const struct loan_history *h);
/* Records the answers to that form. */
enum gz_err ledger_assignment_record(struct deadline_action_request *x);
