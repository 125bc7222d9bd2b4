/* Keeps a fee from being listed or paid twice where the entries alone do not show a repetition. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"

static inline bool repeated_fee_concerns(enum loan_event_kind kind)
{
    return kind == EVENT_FEE_DUE || kind == EVENT_FEE_PAID || kind == EVENT_REFUNDED;
}
/* Asks about a notice that may repeat another one of its case. Staff answer in the field
 * FEE_REASON_KEY. `old` is the entry that it corrects, or NULL. GZ_CONFLICT: x->why has the
 * question. */
enum gz_err repeated_fee_ask(const struct deadline_action_request *x,
                             const struct manual_entry *old, const struct loan_event *event);
