/* The debt under a judgment whose payments all go to all notes. */
#pragma once
#include "check.h"
#include "litigation/judged/judgment_debt.h"

static inline struct judgment_debt owed_on_day(const struct judgment_debt_terms *t,
                                               const struct dated_sum *payments, size_t n,
                                               int32_t day)
{
    struct judgment_debt debt;
    assert_ok(judgment_debt_calculate(
        t, (struct targeted_payments){.sums = {(struct dated_sum *)payments, n}}, day, NULL,
        &debt));
    return debt;
}
