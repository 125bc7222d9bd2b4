#include "litigation/judged/same_money.h"

#include "litigation/party_label.h"
#include "litigation/same_text.h"

enum same_round { SAME_BY_NUMBER, SAME_BY_AMOUNT, SAME_BY_DAYS, SAME_ROUNDS };

static bool are_known_to_differ(struct bytes a, struct bytes b)
{
    return a.n > 0 && b.n > 0 && !numbers_are_same(a, b);
}

static bool is_same_money(enum same_round round, const struct told_money *transfer,
                          const struct told_money *repayment)
{
    const int32_t later = repayment->day - transfer->day;
    if (round == SAME_BY_NUMBER)
        return transfer->number.n > 0 && numbers_are_same(transfer->number, repayment->number);
    if (are_known_to_differ(transfer->number, repayment->number) ||
        party_labels_differ(transfer->payer, repayment->payer))
        return false;
    if (later < -SAME_DAYS_BEFORE || transfer->is_self_sent || repayment->is_self_sent)
        return false;
    if (round == SAME_BY_DAYS) return later <= SAME_DAYS_AFTER;
    return transfer->shared == 0 && repayment->shared == 0 && transfer->amount == repayment->amount;
}

static void share_money(struct told_money *transfers, size_t place, struct told_money *repayment)
{
    const int64_t open = transfers[place].amount - transfers[place].shared;
    const int64_t rest = repayment->amount - repayment->shared;
    const int64_t both = open < rest ? open : rest;
    if (repayment->shared == 0) repayment->transfer = place;
    transfers[place].shared += both;
    repayment->shared += both;
}

void same_money_find(struct told_money *transfers, size_t transfers_n,
                     struct told_money *repayments, size_t repayments_n)
{
    for (enum same_round round = 0; round < SAME_ROUNDS; round++)
        for (size_t t = 0; t < transfers_n; t++)
            for (size_t r = 0; r < repayments_n; r++)
                if (!repayments[r].is_apart && is_same_money(round, &transfers[t], &repayments[r]))
                    share_money(transfers, t, &repayments[r]);
}
