/* What the verdicts on a loan's balances change for its suit (docs/dev/balances.md). Each change
 * gets a row of its own, whether or not a printed figure differs. */
#pragma once
#include "app/litigation/correction/loan_snapshot_diff.h"
#include "app/litigation/correction/suit_changes_since_draft.h"

/* `draft` is the drafted suit if `then` is the loan at its drafting. It is NULL if `then` is a
 * later state that staff have dealt with. */
enum gz_err balance_changes_find(const struct loan_snapshot *then, const struct loan_snapshot *now,
                                 const json_t *draft, struct suit_changes *out);
/* Adds a row if an unsent draft calls interest complete that the books have stopped adding. */
enum gz_err balance_changes_find_stopped_interest(const struct loan_snapshot *now,
                                                  const json_t *draft, struct suit_changes *out);
