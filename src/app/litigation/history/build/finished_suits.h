/* Whether a loan's suits are over, so that the bank no longer needs a freeze. LAW 保全规定#23 */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"

/* Whether each suit is paid or withdrawn, and so are the other loans of its case. *withdrawn_on is
 * set if the last suit is withdrawn. */
bool        finished_suits_are_all(const struct loan_history *h, struct date day,
                                   struct date *withdrawn_on);
/* Sets `in_case.are_others_over` of each shared suit. It builds the other loans' histories, but
 * only for a loan that has a freeze or an enforcement, and whose own suits are over. */
enum gz_err finished_suits_ask_other_loans(const struct litigation_context *l, int64_t loan_id,
                                           struct loan_history *h);
