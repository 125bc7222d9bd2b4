/* A complaint's notes under a judgment, for the tests of continued_claim.h. */
#pragma once
#include "check.h"
#include "litigation/judged/continued_claim.h"
#include "litigation/judged/debt_calculation_steps.h"
#include "litigation/judged/operative_part.h"

enum { JUDGED_PAYMENTS_MAX = 16 };

struct judged_notes {
    struct memory_pool         pool;
    struct continuation        c;
    struct pleaded_sums        claimed;
    struct operative_part      part;
    struct judgment_debt_terms terms;
    struct dated_sum           paid[JUDGED_PAYMENTS_MAX];
    struct payment_target      targets[JUDGED_PAYMENTS_MAX];
    size_t                     paid_n;
};

static inline void judged_notes_fini(struct judged_notes *j)
{
    pool_fini(&j->pool);
}

static inline int32_t on(int year, int month, int day)
{
    return (int32_t)date_to_days((struct date){year, month, day});
}

/* Adds a period on all that is unpaid, and returns it. */
static inline struct interest_period *add_period(struct judged_notes    *j,
                                                 enum interest_base_kind kind, const char *rate)
{
    struct interest_period row = {kind, .base = INTEREST_BASE_UNPAID};
    assert_true(interest_period_parse_rate(&row, rate, 360, &j->pool));
    POOL_APPEND(&j->pool, j->part.periods, &row);
    return &j->part.periods.all[j->part.periods.n - 1];
}

/* Derives the terms from the part, and returns whether it follows the contract. */
static inline bool judge(struct judged_notes *j, int32_t pay_by)
{
    j->c.part = &j->part;
    j->c.judged = judged_sums_find(&j->part, &j->claimed);
    j->terms = operative_part_debt_terms(&j->part, j->c.judged, OWED_NEVER, &j->pool);
    j->terms.contract = continued_claim_make(&j->c, &j->pool);
    if (!j->terms.is_allocation_stated) j->terms.allocation = j->c.complaint.all->terms.allocation;
    j->terms.pay_by = pay_by;
    assert_false(j->pool.has_failed);
    return j->terms.contract != NULL;
}

static inline void pay(struct judged_notes *j, int32_t day, int64_t amount,
                       struct payment_target target)
{
    j->targets[j->paid_n] = target;
    j->paid[j->paid_n++] = (struct dated_sum){day, amount};
}

/* Also checks that the steps lead from the awarded sums to the total. */
static inline struct judgment_debt owed(struct judged_notes *j, int32_t day)
{
    DEFER(debt_steps_fini) struct debt_calculation_steps steps = {0};
    struct judgment_debt                                 debt;
    int64_t                                              sum = 0;
    assert_ok(judgment_debt_calculate(&j->terms,
                                      (struct targeted_payments){{j->paid, j->paid_n}, j->targets},
                                      day, &steps, &debt));
    for (size_t i = 0; i < OWED_BALANCES; i++) {
        assert_true(debt.balances[i] >= 0);
        sum += j->terms.awarded[i];
    }
    POOL_EACH(step, steps) {
        sum += step->kind == DEBT_STEP_PAYMENT ? -step->amount : step->amount;
        if (step->kind == DEBT_STEP_ROUNDING) assert_in_range(step->amount + 30, 0, 60);
    }
    assert_int_equal(sum, debt.total);
    return debt;
}

static inline int64_t all_interest(struct judgment_debt d)
{
    return d.balances[OWED_INTEREST] + d.balances[OWED_PENALTY];
}
