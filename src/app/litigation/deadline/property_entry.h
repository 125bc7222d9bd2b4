/* Lets staff add to a loan's property (state/case_property.h): a thing's value, the outcome of
 * its auction, or that two rows are one thing. revoke_manual_loan_event takes such an entry back.
 */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/history/state/case_property.h"

/* The input's `event` names a form of manual_event_forms.h, and `thing` is a row's key.
 * `same_as` is the other row's label. */
enum gz_err property_entry_enter(struct deadline_action_request *x);

/* Returns a new string that tells the row from all others of the loan. */
json_t *property_entry_label(const struct loan_history *h, const struct property *row);
/* Whether the row has a listing whose day has come, and whose outcome nobody has entered. */
bool    property_entry_awaits_outcome(const struct loan_history *h, const struct property *row,
                                      struct date day);
