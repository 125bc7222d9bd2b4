#include "litigation/judged/judgment_debt.h"

#include <string.h>

#include "litigation/judged/debt_calculation_steps.h"
#include "litigation/judged/debt_restart.h"
#include "litigation/statutory_rates.h"

struct debt_calculation_state {
    const struct judgment_debt_terms *terms;
    struct judgment_debt              debt;
    int32_t                           all_due_on;   /* The whole debt is overdue after this day. */
    int32_t                           interest_day; /* interest has been counted up to this day */
    int32_t                    penalty_day; /* the late penalty has been counted up to this day */
    int64_t                    paid;
    int32_t                    first_missed_day; /* the first payment deadline that is not met */
    /* After a restart, `terms` points to restarted_terms, and `restart` to the balance. */
    size_t                     restarts_done;
    struct judgment_debt_terms restarted_terms;
    const struct debt_restart *restart;
    struct interest_stage      restarted_stages[2];
    struct debt_calculation_steps *steps; /* receives the calculation's steps; may be NULL */
};

static int64_t sum_of_balances(const int64_t balances[OWED_BALANCES])
{
    int64_t sum = 0;
    for (size_t i = 0; i < OWED_BALANCES; i++) sum += balances[i];
    return sum;
}

/* Applies an amount to the balances in order, and returns what is left of it.
 * LAW 民法典#561
 * LAW 法释〔2014〕8号#4 */
static int64_t deduct_from_balances(int64_t balances[OWED_BALANCES], int64_t amount)
{
    for (size_t i = 0; i < OWED_BALANCES; i++) {
        const int64_t taken = amount < balances[i] ? amount : balances[i];
        balances[i] -= taken;
        amount -= taken;
    }
    return amount;
}

/* --- calculating due dates and overdue amounts ------------------------------------------------ */

/* Whether an instalment counts as paid when it was paid at any time (PAID_AT_ANY_TIME), or only
 * when it was paid by its due day (PAID_BY_DUE_DAY). */
enum instalment_paid_criterion { PAID_AT_ANY_TIME, PAID_BY_DUE_DAY };
static int32_t first_unpaid_instalment_day(const struct judgment_debt_terms *t,
                                           const struct dated_sum *payments, size_t n,
                                           enum instalment_paid_criterion coverage)
{
    const struct instalment_plan_status s = instalment_plan_status_on_day(t, payments, n, 0, NULL);
    const int32_t day = coverage == PAID_BY_DUE_DAY ? s.first_missed_day : s.next_instalment.day;
    return day != 0 ? day : t->instalments[t->instalments_n - 1].day;
}

/* Returns the amount overdue on this day: the earlier instalments less the payments, or the whole
 * debt once it is all due. */
static int64_t amount_overdue_on_day(const struct debt_calculation_state *w, int32_t day)
{
    const struct judgment_debt_terms *t = w->terms;
    int64_t                           due = -w->paid;
    if (day > w->all_due_on) return sum_of_balances(w->debt.balances);
    for (size_t i = 0; i < t->instalments_n && t->instalments[i].day < day; i++)
        due += t->instalments[i].amount;
    return due > 0 ? due : 0;
}

/* --- calculating the interest on a judgment debt ---------------------------------------------- */

/* Limits a day to the eve of the bankruptcy, which stops interest (LAW 企业破产法#46). */
static int32_t cap_day_at_eve_of_bankruptcy(const struct judgment_debt_terms *t, int32_t day)
{
    return t->bankrupt_on != 0 && day >= t->bankrupt_on ? t->bankrupt_on - 1 : day;
}

/* Returns the unrounded interest for one period. Each day's rate is the period's fixed rate plus
 * that day's value of the floating rate. */
static exact unrounded_interest_of_period(const struct debt_calculation_state *w,
                                          struct debt_interest_period          term,
                                          const struct judgment_rate          *floating)
{
    debt_steps_add_interest_periods(w->steps, term, floating);
    return term.base * ((exact)term.rate * (term.last + 1 - term.first) +
                        judgment_rate_sum_of_daily_values(floating, term.first, term.last + 1));
}

/* Returns how much of this day's overdue amount is in the balance `component`, such as the
 * principal. */
static int64_t overdue_amount_of_component(const struct debt_calculation_state *w,
                                           enum judgment_debt_component component, int32_t day)
{
    int64_t rest[OWED_BALANCES];
    memcpy(rest, w->debt.balances, sizeof rest);
    (void)deduct_from_balances(rest, amount_overdue_on_day(w, day));
    return w->debt.balances[component] - rest[component];
}

/* Returns the unrounded interest at `rate` on the overdue part of one component of the debt, such
 * as the principal. It covers the days after interest was last counted, up to `day`. */
static exact unrounded_interest_on_overdue_amount(const struct debt_calculation_state *w,
                                                  enum judgment_debt_component         component,
                                                  const struct judgment_rate *rate, int32_t day)
{
    const struct judgment_debt_terms *t = w->terms;
    exact                             sum = 0;
    int32_t                           from = w->interest_day;
    day = cap_day_at_eve_of_bankruptcy(t, day);
    for (size_t i = 0; from < day; i++) {
        int32_t to = i < t->instalments_n ? t->instalments[i].day : day;
        if (from < w->all_due_on && to > w->all_due_on) to = w->all_due_on;
        if (to > day) to = day;
        if (to <= from) continue;
        sum += unrounded_interest_of_period(
            w,
            (struct debt_interest_period){overdue_amount_of_component(w, component, to), 0,
                                          from + 1, to},
            rate);
        from = to;
    }
    return sum;
}

/* Returns the statutory interest for delayed payment of a judgment debt, from the day after
 * interest was last counted up to `day`. LAW 法释〔2014〕8号#1, 2, 3 */
static int64_t statutory_delay_interest_until(const struct debt_calculation_state *w, int32_t day)
{
    const struct judgment_rate daily = {.fixed_rate = LEGAL_DELAY_DAILY_PPM};
    if (!w->terms->has_delay) return 0;
    const exact on_principal = unrounded_interest_on_overdue_amount(w, OWED_PRINCIPAL, &daily, day);
    return (int64_t)divide_round_half_up(
        on_principal + unrounded_interest_on_overdue_amount(w, OWED_COSTS, &daily, day), PPM);
}

static int64_t round_interest_sum_to_fen(const struct judgment_debt_terms *t, exact sum)
{
    return (int64_t)divide_round_half_up(sum, (exact)RATE_WHOLE * t->day_base);
}

static int64_t late_payment_penalty_until(const struct debt_calculation_state *w, int32_t day)
{
    const struct judgment_debt_terms *t = w->terms;
    const int32_t                     end = cap_day_at_eve_of_bankruptcy(t, day - 1) + 1;
    if (t->late.from == 0)
        return round_interest_sum_to_fen(
            t, unrounded_interest_on_overdue_amount(w, OWED_PRINCIPAL, &t->late.rate, day));
    const struct debt_interest_period all = {w->debt.balances[OWED_PRINCIPAL], 0, w->penalty_day,
                                             end - 1};
    return round_interest_sum_to_fen(t, unrounded_interest_of_period(w, all, &t->late.rate));
}

struct judgment_rate interest_stages_rate_on(struct interest_stages stages, int32_t day)
{
    struct judgment_rate rate = {.assumed_period = ""};
    for (size_t i = 0; i < stages.n && stages.all[i].from <= day; i++) rate = stages.all[i].rate;
    return rate;
}

/* Returns the principal that bears interest in a stage. A confirmed balance sets its own. */
static int64_t principal_bearing_interest(const struct debt_calculation_state *w,
                                          const struct interest_stage         *stage)
{
    const int64_t left = w->debt.balances[OWED_PRINCIPAL];
    const int64_t named = w->restart == NULL     ? stage->base
                          : w->restart->base > 0 ? w->restart->base
                                                 : -1;
    return named < 0 ? left : named - (w->terms->awarded[OWED_PRINCIPAL] - left);
}

/* Returns the unrounded interest on OWED_PRINCIPAL or OWED_INTEREST for the days before `end`. */
static exact unrounded_interest_of_stages(const struct debt_calculation_state *w,
                                          enum judgment_debt_component component, int32_t first,
                                          int32_t end)
{
    const bool                   is_on_principal = component == OWED_PRINCIPAL;
    const struct interest_stages stages =
        is_on_principal ? w->terms->on_principal : w->terms->on_interest;
    exact sum = 0;
    for (size_t i = 0; i < stages.n; i++) {
        const struct interest_stage *stage = &stages.all[i];
        const int32_t                from = stage->from > first ? stage->from : first;
        const int32_t to = i + 1 < stages.n && stage[1].from < end ? stage[1].from : end;
        const int64_t base =
            is_on_principal ? principal_bearing_interest(w, stage) : w->debt.balances[component];
        if (from < to && base > 0)
            sum += unrounded_interest_of_period(
                w, (struct debt_interest_period){base, 0, from, to - 1}, &stage->rate);
    }
    return sum;
}

static int64_t ordinary_interest_accrued_until(const struct debt_calculation_state *w, int32_t day)
{
    const struct judgment_debt_terms *t = w->terms;
    const int32_t                     from =
        w->interest_day > t->counted_until ? w->interest_day : t->counted_until + 1;
    int32_t end = cap_day_at_eve_of_bankruptcy(t, day - 1) + 1;
    if (t->interest_until != 0 && end > t->interest_until) end = t->interest_until + 1;
    const exact on_principal = unrounded_interest_of_stages(w, OWED_PRINCIPAL, from, end);
    return round_interest_sum_to_fen(
        t, on_principal + unrounded_interest_of_stages(w, OWED_INTEREST, from, end));
}

static int64_t record_debt_calculation_step(const struct debt_calculation_state *w,
                                            enum debt_step_kind kind, int64_t amount)
{
    debt_steps_append(w->steps, (struct debt_calculation_step){kind, .amount = amount});
    return amount;
}

static void accrue_interest_until_day(struct debt_calculation_state *w, int32_t day)
{
    if (w->terms->stopped_on != 0 && day > w->terms->stopped_on) day = w->terms->stopped_on;
    const int64_t general = record_debt_calculation_step(w, DEBT_STEP_ORDINARY_INTEREST,
                                                         ordinary_interest_accrued_until(w, day));
    const int64_t delay = record_debt_calculation_step(w, DEBT_STEP_DELAY_INTEREST,
                                                       statutory_delay_interest_until(w, day));
    w->debt.balances[OWED_LATE_PENALTY] += record_debt_calculation_step(
        w, DEBT_STEP_ACCRUED_LATE_PENALTY, late_payment_penalty_until(w, day));
    w->debt.balances[OWED_PENALTY] += general;
    w->debt.balances[OWED_DELAY_INTEREST] += delay;
    if (day > w->interest_day) w->interest_day = day;
    if (day > w->penalty_day) w->penalty_day = day;
}

/* --- calculating the debt that remains after payments ----------------------------------------- */

void judgment_debt_deduct_payment(struct judgment_debt *debt, struct dated_sum payment)
{
    debt->overpaid += deduct_from_balances(debt->balances, payment.amount);
    debt->total = sum_of_balances(debt->balances);
    if (debt->paid_on == OWED_NEVER && debt->total == 0 && !debt->lacks_late_penalty_figures)
        debt->paid_on = payment.day;
}

struct debt_calculation_step debt_step_deduct_payment(struct judgment_debt *debt,
                                                      struct dated_sum      payment)
{
    struct debt_calculation_step step = {DEBT_STEP_PAYMENT, .day = payment.day};
    memcpy(step.split, debt->balances, sizeof step.split);
    judgment_debt_deduct_payment(debt, payment);
    for (size_t i = 0; i < OWED_BALANCES; i++) step.split[i] -= debt->balances[i];
    step.amount = sum_of_balances(step.split);
    return step;
}

static void accrue_and_deduct_payment(struct debt_calculation_state *w, struct dated_sum payment)
{
    if (payment.amount == 0) return; /* It must not round the interest. */
    accrue_interest_until_day(w, payment.day);
    debt_steps_append(w->steps, debt_step_deduct_payment(&w->debt, payment));
    w->paid += payment.amount;
}

static void restart_terms(struct debt_calculation_state    *w,
                          const struct judgment_debt_terms *judged, const struct debt_restart *r)
{
    struct judgment_debt_terms *t = &w->restarted_terms;
    *t = *judged;
    w->terms = t;
    w->restart = r;
    memcpy(t->awarded, r->balances, sizeof t->awarded);
    t->has_delay = r->has_delay;
    if (r->interest == RESTART_AS_JUDGED) return;
    t->interest_until = 0;
    t->counted_until = r->day - 1;
    w->restarted_stages[0] = (struct interest_stage){.rate = r->rate};
    w->restarted_stages[1] = (struct interest_stage){.rate = r->compound_rate};
    t->on_principal = (struct interest_stages){&w->restarted_stages[0], 1};
    t->on_interest = (struct interest_stages){&w->restarted_stages[1], 1};
}

/* A balance cannot contain the penalty for a deadline that was missed only afterwards. */
static bool outlasts_restart(const struct debt_calculation_state *w, const struct debt_restart *r,
                             size_t component)
{
    if (component == OWED_DELAY_INTEREST) return r->delay_sum == RESTART_DELAY_AS_COUNTED;
    return component == OWED_LATE_PENALTY && w->first_missed_day >= r->day &&
           r->balances[component] == 0;
}

/* Replaces the debt with each confirmed balance up to `day`. */
static void restart_until_day(struct debt_calculation_state *w, const struct judgment_debt_terms *t,
                              int32_t day)
{
    while (w->restarts_done < t->restarts.n && t->restarts.all[w->restarts_done].day <= day) {
        const struct debt_restart   *r = &t->restarts.all[w->restarts_done++];
        struct debt_calculation_step step = {DEBT_STEP_RESTART, .day = r->day};
        accrue_interest_until_day(w, r->day);
        if (r->delay_sum == RESTART_DELAY_AS_COUNTED)
            step.kept_delay_interest = w->debt.balances[OWED_DELAY_INTEREST];
        for (size_t i = 0; i < OWED_BALANCES; i++) {
            const bool stays = outlasts_restart(w, r, i);
            step.split[i] = stays ? 0 : r->balances[i] - w->debt.balances[i];
            w->debt.balances[i] += step.split[i];
        }
        step.amount = sum_of_balances(step.split);
        debt_steps_append(w->steps, step);
        w->paid += r->credited;
        w->debt.overpaid = 0;
        if (sum_of_balances(w->debt.balances) > 0) w->debt.paid_on = OWED_NEVER;
        else if (w->debt.paid_on == OWED_NEVER) w->debt.paid_on = r->day;
        restart_terms(w, t, r);
    }
}

static int32_t first_deadline_not_met(const struct judgment_debt_terms *t,
                                      const struct dated_sum *payments, size_t n)
{
    return t->instalments_n > 0 ? first_unpaid_instalment_day(t, payments, n, PAID_BY_DUE_DAY)
                                : t->pay_by;
}

/* Applies the payments in order and returns the judgment debt on `day`, including any agreed
 * penalty for late payment. Do not pass payments that the judgment has already deducted. */
static struct judgment_debt debt_after_payments(const struct judgment_debt_terms *t,
                                                const struct dated_sum *payments, size_t n,
                                                int32_t day, struct debt_calculation_steps *steps)
{
    struct debt_calculation_state w = {.terms = t,
                                       .steps = steps,
                                       .debt = {.pay_by = t->pay_by, .paid_on = OWED_NEVER},
                                       .all_due_on = t->pay_by,
                                       .interest_day = t->counted_until,
                                       .penalty_day = t->late.from};
    if (t->deducted_until < w.interest_day) w.interest_day = t->deducted_until;
    memcpy(w.debt.balances, t->awarded, sizeof w.debt.balances);
    w.debt.balances[OWED_LATE_PENALTY] +=
        record_debt_calculation_step(&w, DEBT_STEP_FIXED_LATE_PENALTY, t->late.fixed_amount);
    while (n > 0 && payments[n - 1].day > day) n--;
    if (t->instalments_n > 0) {
        w.debt.pay_by = first_unpaid_instalment_day(
            t, payments, n, t->is_accelerated ? PAID_BY_DUE_DAY : PAID_AT_ANY_TIME);
        w.all_due_on = t->is_accelerated ? w.debt.pay_by : t->instalments[t->instalments_n - 1].day;
    }
    if (t->restarts.n > 0) w.first_missed_day = first_deadline_not_met(t, payments, n);
    for (size_t i = 0; i < n; i++) {
        restart_until_day(&w, t, payments[i].day - 1);
        accrue_and_deduct_payment(&w, payments[i]);
    }
    restart_until_day(&w, t, day);
    accrue_interest_until_day(&w, day);
    w.debt.total = sum_of_balances(w.debt.balances);
    w.debt.overdue = amount_overdue_on_day(&w, day);
    if (day <= w.all_due_on)
        w.debt.overdue += w.debt.balances[OWED_LATE_PENALTY] + w.debt.balances[OWED_DELAY_INTEREST];
    if (w.debt.overdue > w.debt.total) w.debt.overdue = w.debt.total;
    w.debt.lacks_late_penalty_figures =
        t->late.lacks_figures &&
        (w.restarts_done == 0 || t->restarts.all[w.restarts_done - 1].day <= w.first_missed_day);
    if (t->stopped_on != 0) return w.debt;
    w.steps = NULL;
    w.debt.daily_increase = ordinary_interest_accrued_until(&w, day + 1) +
                            statutory_delay_interest_until(&w, day + 1) +
                            late_payment_penalty_until(&w, day + 1);
    return w.debt;
}

/* Whether a payment deadline before `day` passed without the amount due being paid. */
static bool missed_any_payment_deadline(const struct judgment_debt_terms *t,
                                        const struct dated_sum *payments, size_t n, int32_t day)
{
    const int32_t first = first_deadline_not_met(t, payments, n);
    return first < day && debt_after_payments(t, payments, n, first, NULL).total > 0;
}

static struct judgment_debt calculate_debt_under_judgment(const struct judgment_debt_terms *terms,
                                                          const struct dated_sum *payments,
                                                          size_t n, int32_t day,
                                                          struct debt_calculation_steps *steps)
{
    struct judgment_debt_terms t = *terms;
    for (; n > 0 && payments->day <= t.deducted_until; n--) payments++;
    while (t.restarts.n > 0 && t.restarts.all[t.restarts.n - 1].day > day) t.restarts.n--;
    if (t.pay_by == OWED_NEVER) t.instalments_n = 0;
    t.late = (struct late_payment_penalty){0};
    if (missed_any_payment_deadline(&t, payments, n, day)) t.late = terms->late;
    struct judgment_debt debt = debt_after_payments(&t, payments, n, day, steps);
    if (debt.lacks_late_penalty_figures) debt.paid_on = OWED_NEVER;
    return debt;
}

struct judgment_debt judgment_debt_on_day(const struct judgment_debt_terms *t,
                                          const struct dated_sum *payments, size_t n, int32_t day)
{
    return calculate_debt_under_judgment(t, payments, n, day, NULL);
}

struct judgment_debt judgment_debt_with_calculation_steps(const struct judgment_debt_terms *t,
                                                          struct dated_sums payments, int32_t day,
                                                          struct debt_calculation_steps *steps)
{
    return calculate_debt_under_judgment(t, payments.all, payments.n, day, steps);
}
