/* Gathers what a loan's history knows of a suit's fees, and settles their account
 * (litigation/judged/fee_account.h). The debt, the refunds and the reports read only that account.
 */
#pragma once
#include "app/litigation/history/state/history.h"
#include "base/buf.h"
#include "litigation/judged/fee_account.h"

/* Sets suit->fees, and the fee changes of its debt. A failed allocation is reported later by
 * loan_history_check_out_of_memory. */
void        suit_fees_settle(struct loan_history *h, struct suit_in_history *suit);
/* Settles the suits without an operative part. */
void        suit_fees_settle_undecided(struct loan_history *h);
enum gz_err suit_fees_if_withdrawn(const struct loan_history *h, const struct suit_in_history *suit,
                                   struct fee_account *out);
/* These append a sentence for a task, or nothing: what a withdrawal would leave with the bank, and
 * what a freeze may yet have to secure. */
enum gz_err suit_fees_describe_withdrawal(const struct loan_history    *h,
                                          const struct suit_in_history *suit, struct buf *out);
enum gz_err suit_fees_describe_open_refund(const struct suit_in_history *suit, struct buf *out);
