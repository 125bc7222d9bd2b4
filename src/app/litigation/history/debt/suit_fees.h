/* Gathers what a loan's history knows of a suit's fees, and settles their account
 * (litigation/judged/fee_account.h). The debt, the refunds and the reports read only that account.
 */
#pragma once
#include "app/litigation/history/state/history.h"
#include "base/buf.h"
#include "litigation/judged/fee_account.h"

/* Returns the account, and sets *changes, which must be {0}. The suit's balances must have been
 * judged. Running out of memory fails the pool. */
struct suit_fees suit_fees_calculate(const struct loan_history    *h,
                                     const struct suit_in_history *suit, struct memory_pool *pool,
                                     struct fee_debt_changes *changes);
/* Returns the stop for the account's unconfirmed refund of that day. It borrows *source. */
struct debt_stop suit_fees_stop_for_refund(int32_t day, struct iso_date_text *source);
enum gz_err suit_fees_if_withdrawn(const struct loan_history *h, const struct suit_in_history *suit,
                                   struct fee_account *out);
/* These append a sentence for a task, or nothing: what a withdrawal would leave with the bank, and
 * what a freeze may yet have to secure. */
enum gz_err suit_fees_describe_withdrawal(const struct loan_history    *h,
                                          const struct suit_in_history *suit, struct buf *out);
enum gz_err suit_fees_describe_open_refund(const struct suit_in_history *suit, struct buf *out);
