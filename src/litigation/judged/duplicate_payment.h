/* Finds payments that are reported twice. Staff enter a transfer of money from the court, and the
 * core banking system may report the same money as a repayment. That repayment may be days earlier
 * or weeks later, in parts, or reduced by costs. In doubt the two count as the same money until a
 * person marks them as separate.
 *
 * Repayments are matched in three passes: first by transaction number, then by equal amount, and
 * last by date alone. In the last two passes a repayment may be at most SAME_DAYS_BEFORE days
 * before the transfer, and in the last at most SAME_DAYS_AFTER days after it. Money that the payer
 * sent directly is matched only by number. Different numbers or different payers mean different
 * payments. Amounts are fen, and days are counted since 1970. Pure. */
#pragma once
#include "base/bytes.h"

enum { SAME_DAYS_BEFORE = 7, SAME_DAYS_AFTER = 45 };

struct reported_payment {
    int32_t      day;
    int64_t      amount;
    struct bytes transaction_no; /* the transaction number; empty: none */
    struct bytes payer;          /* who paid; empty if unknown */
    bool is_sent_by_payer;   /* known to have come directly from the payer, not through a court */
    bool is_marked_separate; /* for a repayment: a person has marked it as separate money */

    int64_t duplicate_amount; /* output: how much of the amount was reported twice */
    size_t  transfer_index;   /* output, for a matched repayment: the index of its first transfer */
};
/* Matches court transfers with repayments, and fills in each payment's duplicate_amount and
 * transfer_index. Both lists must be sorted by day. The total received is then the transfers plus
 * the part of each repayment that is no duplicate. */
void duplicate_payments_find(struct reported_payment *transfers, size_t transfers_n,
                             struct reported_payment *repayments, size_t repayments_n);
