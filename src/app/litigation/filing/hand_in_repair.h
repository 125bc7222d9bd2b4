/* Brings a loan's handed-in suits into line with staff's entries (acts/hand_in.h). An earlier
 * release stores and takes back such entries without touching the suit, and a restored backup may
 * lack its rows. Call these functions outside a transaction. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"

/* `h` is the loan's history. It only spares the work where nothing differs, so it may be stale. */
enum gz_err hand_in_repair_loan(const struct litigation_context *l, int64_t loan_id,
                                const struct loan_history *h);
/* The same for a caller that has no history. */
enum gz_err hand_in_repair_unread_loan(const struct litigation_context *l, int64_t loan_id);
