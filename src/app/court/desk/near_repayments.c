#include "app/court/desk/near_repayments.h"

#include <stdlib.h>

#include "litigation/judged/duplicate_payment.h"
#include "litigation/loan_event.h"

bool near_repayments_may_be_one(struct dated_sum proved, struct dated_sum booked)
{
    return booked.day >= proved.day - SAME_DAYS_BEFORE &&
           booked.day <= proved.day + SAME_DAYS_AFTER &&
           llabs(booked.amount - proved.amount) <= proved.amount / 100;
}

struct dated_sum near_repayments_dated_sum(struct claim_payment paid)
{
    return (struct dated_sum){days_since_1970_or_zero(paid.date), money_fen(paid.amount)};
}

const struct claim_payment *near_repayments_find_typed(const struct judge_findings_of_fact *facts,
                                                       const struct recorded_repayment     *r)
{
    if (r->is_entered_by_judge || r->is_small) return NULL;
    const struct dated_sum own = near_repayments_dated_sum(r->paid);
    const struct dated_sum whole = {own.day, r->payment != 0 ? money_fen(r->whole) : own.amount};
    for (size_t i = 0; i < facts->repayments_n - facts->adopted_n; i++) {
        const struct dated_sum typed = near_repayments_dated_sum(facts->repayments[i]);
        if (near_repayments_may_be_one(typed, own) || near_repayments_may_be_one(typed, whole))
            return &facts->repayments[i];
    }
    return NULL;
}
