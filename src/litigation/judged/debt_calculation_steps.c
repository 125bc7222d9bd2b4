#include "litigation/judged/debt_calculation_steps.h"

void debt_steps_fini(struct debt_calculation_steps *s)
{
    pool_fini(&s->pool);
    *s = (struct debt_calculation_steps){0};
}

static void extend_periods(struct debt_interest_periods *periods, struct debt_interest_period next,
                           struct memory_pool *pool)
{
    struct debt_interest_period *newest = periods->n == 0 ? NULL : &periods->all[periods->n - 1];
    if (newest != NULL && newest->base == next.base && newest->rate == next.rate &&
        newest->last == next.first - 1)
        newest->last = next.last;
    else if (next.rate > 0) POOL_APPEND(pool, *periods, &next);
}

void debt_steps_add_interest_periods(struct debt_calculation_steps *s,
                                     struct debt_interest_period    term,
                                     const struct judgment_rate    *floating)
{
    if (s == NULL || term.base <= 0) return;
    for (int32_t day = term.first; day <= term.last; day++) {
        const int64_t rate =
            term.rate + (int64_t)judgment_rate_sum_of_daily_values(floating, day, day + 1);
        extend_periods(&s->pending_periods,
                       (struct debt_interest_period){term.base, rate, day, day}, &s->pool);
    }
}

void debt_steps_append(struct debt_calculation_steps *s, struct debt_calculation_step step)
{
    if (s == NULL) return;
    step.interest_periods = s->pending_periods;
    s->pending_periods = (struct debt_interest_periods){0};
    if (step.amount != 0 || step.kind == DEBT_STEP_RESTART) POOL_APPEND(&s->pool, *s, &step);
    s->open_from = s->n;
}

void debt_steps_add_interest_of_note(struct debt_calculation_steps *s,
                                     struct debt_calculation_step   like,
                                     struct debt_interest_period    period)
{
    size_t at = s->open_from;
    exact  sum = 0;
    if (period.base == 0 || period.rate == 0) return;
    while (at < s->n && (s->all[at].kind != like.kind || s->all[at].note != like.note ||
                         s->all[at].year_days != like.year_days))
        at++;
    if (at == s->n) POOL_APPEND(&s->pool, *s, &like);
    if (s->pool.has_failed) return;
    struct debt_calculation_step *step = &s->all[at];
    extend_periods(&step->interest_periods, period, &s->pool);
    POOL_EACH(one, step->interest_periods)
        sum += (exact)one->base * one->rate * (one->last + 1 - one->first);
    step->amount = (int64_t)divide_round_half_up(sum, (exact)RATE_WHOLE * step->year_days);
}

void debt_steps_end_interest_of_notes(struct debt_calculation_steps *s, int64_t accrued)
{
    if (s == NULL) return;
    for (size_t i = s->open_from; i < s->n; i++) accrued -= s->all[i].amount;
    debt_steps_append(s, (struct debt_calculation_step){DEBT_STEP_ROUNDING, .amount = accrued});
}
