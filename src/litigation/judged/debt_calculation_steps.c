#include "litigation/judged/debt_calculation_steps.h"

void debt_steps_fini(struct debt_calculation_steps *s)
{
    pool_fini(&s->pool);
    *s = (struct debt_calculation_steps){0};
}

void debt_steps_add_interest_periods(struct debt_calculation_steps *s,
                                     struct debt_interest_period    term,
                                     const struct judgment_rate    *floating)
{
    if (s == NULL || term.base <= 0) return;
    for (int32_t day = term.first; day <= term.last; day++) {
        const int64_t rate =
            term.rate + (int64_t)judgment_rate_sum_of_daily_values(floating, day, day + 1);
        struct debt_interest_period *newest =
            s->pending_periods.n == 0 ? NULL : &s->pending_periods.all[s->pending_periods.n - 1];
        if (newest != NULL && newest->base == term.base && newest->rate == rate &&
            newest->last == day - 1)
            newest->last = day;
        else if (rate > 0)
            POOL_APPEND(&s->pool, s->pending_periods,
                        (&(struct debt_interest_period){term.base, rate, day, day}));
    }
}

void debt_steps_append(struct debt_calculation_steps *s, struct debt_calculation_step step)
{
    if (s == NULL) return;
    step.interest_periods = s->pending_periods;
    s->pending_periods = (struct debt_interest_periods){0};
    if (step.amount != 0 || step.kind == DEBT_STEP_RESTART) POOL_APPEND(&s->pool, *s, &step);
}
