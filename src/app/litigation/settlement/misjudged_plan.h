/* A late or reversed payment can show that a plan was not broken, or not kept, on days when the
 * bank took it to be. What went out on those days needs an officer's attention. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* Whether a letter, a suit or a motion was sent on those days. suit_id is 0 without a suit. */
enum gz_err misjudged_plan_find_sent(struct db *db, const struct loan_settlement *s,
                                     const struct loan_history *h, int64_t suit_id, bool *out);
