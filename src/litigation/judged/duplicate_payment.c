#include "litigation/judged/duplicate_payment.h"

#include "litigation/namesake_party_labels.h"
#include "litigation/lenient_text_compare.h"

enum duplicate_payment_criterion {
    MATCH_BY_TRANSACTION_NO,
    MATCH_BY_AMOUNT,
    MATCH_BY_DAYS,
    MATCH_CRITERIA_N
};

static bool transaction_numbers_differ(struct bytes a, struct bytes b)
{
    return a.n > 0 && b.n > 0 && !id_numbers_match(a, b);
}

static bool is_duplicate_payment(enum duplicate_payment_criterion criterion,
                                 const struct reported_payment   *transfer,
                                 const struct reported_payment   *repayment)
{
    const int32_t later = repayment->day - transfer->day;
    if (criterion == MATCH_BY_TRANSACTION_NO)
        return transfer->transaction_no.n > 0 &&
               id_numbers_match(transfer->transaction_no, repayment->transaction_no);
    if (transaction_numbers_differ(transfer->transaction_no, repayment->transaction_no) ||
        party_labels_differ(transfer->payer, repayment->payer))
        return false;
    if (later < -SAME_DAYS_BEFORE || transfer->is_sent_by_payer || repayment->is_sent_by_payer)
        return false;
    if (criterion == MATCH_BY_DAYS) return later <= SAME_DAYS_AFTER;
    return transfer->duplicate_amount == 0 && repayment->duplicate_amount == 0 &&
           transfer->amount == repayment->amount;
}

static void mark_amount_reported_twice(struct reported_payment *transfers, size_t transfer_index,
                                       struct reported_payment *repayment)
{
    const int64_t open =
        transfers[transfer_index].amount - transfers[transfer_index].duplicate_amount;
    const int64_t rest = repayment->amount - repayment->duplicate_amount;
    const int64_t both = open < rest ? open : rest;
    if (repayment->duplicate_amount == 0) repayment->transfer_index = transfer_index;
    transfers[transfer_index].duplicate_amount += both;
    repayment->duplicate_amount += both;
}

void duplicate_payments_find(struct reported_payment *transfers, size_t transfers_n,
                             struct reported_payment *repayments, size_t repayments_n)
{
    for (enum duplicate_payment_criterion round = 0; round < MATCH_CRITERIA_N; round++)
        for (size_t t = 0; t < transfers_n; t++)
            for (size_t r = 0; r < repayments_n; r++)
                if (!repayments[r].is_marked_separate &&
                    is_duplicate_payment(round, &transfers[t], &repayments[r]))
                    mark_amount_reported_twice(transfers, t, &repayments[r]);
}
