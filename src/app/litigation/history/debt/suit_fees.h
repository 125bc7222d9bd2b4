/* Gathers what a loan's history knows of a suit's fees, and settles their account
 * (litigation/judged/fee_account.h). The debt, the refunds and the reports read only that account.
 */
#pragma once
#include "app/litigation/history/state/history.h"
#include "base/buf.h"
#include "litigation/judged/fee_account.h"

/* Returns the account, and appends to *changes what the fees add to the judged debt or take from
 * it. Running out of memory fails the pool. */
struct suit_fees suit_fees_calculate(const struct loan_history    *h,
                                     const struct suit_in_history *suit, struct memory_pool *pool,
                                     struct dated_sums *changes);
enum gz_err suit_fees_if_withdrawn(const struct loan_history *h, const struct suit_in_history *suit,
                                   struct fee_account *out);
/* These append a sentence for a task, or nothing: what a withdrawal would leave with the bank, and
 * what a freeze may yet have to secure. */
enum gz_err suit_fees_describe_withdrawal(const struct loan_history    *h,
                                          const struct suit_in_history *suit, struct buf *out);
enum gz_err suit_fees_describe_open_refund(const struct suit_in_history *suit, struct buf *out);
