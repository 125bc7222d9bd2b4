/* Determines a loan note's interest rates, its day-count convention, and the interest due on each
 * payment day. The interest figures in a repayment plan only verify that all rates are known; no
 * rate is inferred from them. */
#include <stdlib.h>

#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/plan_difference.h"

struct day_count_convention {
    int  day_base;
    bool by_months;
};

static int32_t end_day_of_timeline_period(const struct value_timeline *h, size_t index,
                                          int32_t latest_day)
{
    return index + 1 < h->n && h->periods[index + 1].first_day < latest_day
               ? h->periods[index + 1].first_day
               : latest_day;
}

int64_t note_interest_between_days(const struct value_timeline *principal,
                                   const struct value_timeline *rates, int32_t from, int32_t to,
                                   int year_days)
{
    exact sum = 0;
    for (int32_t day = from, next = to; day < to; day = next) {
        const size_t b = value_timeline_period_index(principal, day),
                     r = value_timeline_period_index(rates, day);
        next = end_day_of_timeline_period(principal, b, end_day_of_timeline_period(rates, r, to));
        sum += (exact)principal->periods[b].value * rates->periods[r].value * (next - day);
    }
    return (int64_t)divide_round_half_up(sum, (exact)RATE_WHOLE * year_days);
}

static int64_t interest_for_period(const struct value_timeline *base,
                                   const struct value_timeline *rates, int32_t from, int32_t to,
                                   struct day_count_convention convention)
{
    return note_interest_between_days(
        base, rates, from, to,
        claim_days_per_year(convention.day_base, convention.by_months, to - from));
}

static enum gz_err build_note_rate_timeline(struct loan_calculation *c, struct loan_note *n)
{
    size_t room = 1;
    for (size_t i = 0; i < c->changes_n; i++)
        room += loan_entry_applies_to_note(c->changes[i].entry, n);
    if (!value_timeline_init(&n->rates, room, c->arena)) return GZ_MEMORY;
    value_timeline_set_from_day(&n->rates, INT32_MIN,
                                loan_entry_numeric_value(n->drawdown, LOAN_RATE));
    for (size_t i = 0; i < c->changes_n; i++) {
        const struct loan_rate_change *x = &c->changes[i];
        if (x->from > n->drawn_on && loan_entry_applies_to_note(x->entry, n))
            value_timeline_set_from_day(&n->rates, x->from,
                                        loan_entry_numeric_value(x->entry, LOAN_RATE));
    }
    return GZ_OK;
}

/* --- checking a repayment plan's interest against the contract's rates ------------------------ */

struct plan_interest_check_state {
    const struct loan_repayment_plan *plan;
    struct value_timeline             not_due, rates;
    struct day_count_convention       convention;
};

/* Whether the instalment's stated interest matches the calculated interest. */
static bool instalment_interest_matches(const struct plan_interest_check_state *f, int32_t from,
                                        const struct loan_instalment *row)
{
    const int64_t gap =
        interest_for_period(&f->not_due, &f->rates, from, row->due, f->convention) - row->interest;
    return plan_difference_is_rounding(gap, (int64_t)row->due - from);
}

static bool first_instalment_interest_matches(const struct plan_interest_check_state *f,
                                              const struct loan_instalment           *row)
{
    for (size_t i = 0; i < f->plan->interest_start_days_n; i++)
        if (f->plan->interest_start_days[i] < row->due &&
            instalment_interest_matches(f, f->plan->interest_start_days[i], row))
            return true;
    return false;
}

static bool all_instalments_match_rates(const struct plan_interest_check_state *f)
{
    const struct loan_instalment *before = NULL;
    for (const struct loan_instalment *row = f->plan->rows; row < f->plan->rows + f->plan->n;
         row++) {
        if (row->interest == 0) continue;
        if (!(before == NULL ? first_instalment_interest_matches(f, row)
                             : instalment_interest_matches(f, before->due, row)))
            return false;
        before = row;
    }
    return true;
}

/* Whether the interest in a repayment plan matches the loan note's rates. The plan still matches if
 * it ignores rate changes after its own date. */
static bool plan_interest_matches_rates(struct plan_interest_check_state f,
                                        const struct loan_note          *n,
                                        struct day_count_convention      convention)
{
    const size_t most = value_timeline_period_index(&n->rates, f.plan->rows[f.plan->n - 1].due) + 1;
    f.convention = convention;
    f.rates = n->rates;
    f.rates.n = value_timeline_period_index(&n->rates, f.plan->day) + 1;
    while (!all_instalments_match_rates(&f))
        if (f.rates.n++ >= most) return false;
    return true;
}

static enum gz_err prepare_plan_interest_check(struct loan_calculation          *c,
                                               const struct loan_note           *n,
                                               const struct loan_repayment_plan *plan,
                                               struct plan_interest_check_state *out)
{
    int64_t left = plan == n->plans ? n->drawn : 0;
    *out = (struct plan_interest_check_state){.plan = plan};
    if (!value_timeline_init(&out->not_due, plan->n + 1, c->arena)) return GZ_MEMORY;
    for (size_t i = 0; plan != n->plans && i < plan->n; i++) left += plan->rows[i].principal;
    value_timeline_set_from_day(&out->not_due, INT32_MIN, left);
    for (size_t i = 0; i < plan->n; i++) {
        left -= plan->rows[i].principal;
        value_timeline_set_from_day(&out->not_due, plan->rows[i].due, left > 0 ? left : 0);
    }
    return GZ_OK;
}

static const struct day_count_convention conventions[] = {
    {360, false}, {365, false}, {360, true}, {365, true}};

/* Whether the plan charges the same interest in each period, although principal is repaid between
 * them. A long plan's first and last periods are left out, because they are often uneven. */
static bool plan_charges_equal_interest(const struct loan_repayment_plan *plan)
{
    enum { LONG_PLAN_ROWS = 4, ROUNDING_FEN = 1 };
    const size_t first = plan->n >= LONG_PLAN_ROWS, end = plan->n - first;
    bool         is_principal_repaid = false;
    for (size_t i = first + 1; i < end; i++) {
        if (llabs(plan->rows[i].interest - plan->rows[first].interest) > ROUNDING_FEN) return false;
        is_principal_repaid |= plan->rows[i - 1].principal > 0;
    }
    return is_principal_repaid && plan->rows[first].interest > 0;
}

/* Whether the plan's interest fits the rates if no instalment ever reduces its base. */
static bool plan_charges_whole_principal(struct plan_interest_check_state f,
                                         const struct loan_note          *n)
{
    if (f.plan->n < 2 || f.plan->rows[0].principal == 0) return false;
    f.not_due.n = 1;
    for (size_t i = 0; i < COUNT_OF(conventions); i++)
        if (plan_interest_matches_rates(f, n, conventions[i])) return true;
    return false;
}

/* A flat-rate plan (等本等息) fits no rate, because it charges interest on principal that is
 * already repaid. No record can mend that, so it is told apart from a missing rate change. */
static void report_plan_that_fits_no_rate(struct loan_calculation *c, struct loan_note *n,
                                          struct plan_interest_check_state f)
{
    n->is_flat_rate |= plan_charges_equal_interest(f.plan) || plan_charges_whole_principal(f, n);
    LOAN_REPORT(c, RATE, .note = n, .message_args = {n->no});
}

/* Chooses the first day-count convention that reproduces the interest in the first repayment plan.
 * A plan without interest payments fits every convention. */
static enum gz_err infer_day_count_convention(struct loan_calculation *c, struct loan_note *n)
{
    const int recorded = (int)loan_entry_numeric_value(&c->contract, LOAN_DAY_BASE);
    struct plan_interest_check_state f;
    size_t                           fitting_n = 0;
    n->day_base = recorded != 0 ? recorded : conventions[0].day_base;
    if (n->plans_n > 0) TRY(prepare_plan_interest_check(c, n, n->plans, &f));
    for (size_t i = 0; n->plans_n > 0 && i < COUNT_OF(conventions); i++) {
        if (fitting_n > 0 && conventions[i].by_months != n->by_months) break;
        if ((recorded != 0 && conventions[i].day_base != recorded) ||
            !plan_interest_matches_rates(f, n, conventions[i]))
            continue;
        if (fitting_n++ > 0) continue;
        n->day_base = conventions[i].day_base;
        n->by_months = conventions[i].by_months;
    }
    if (n->plans_n > 0 && fitting_n == 0) report_plan_that_fits_no_rate(c, n, f);
    if (recorded == 0 && fitting_n != 1)
        LOAN_REPORT(c, DAY_BASE, .note = n,
                    .message_args = {bytes_str(n->day_base == 360 ? "360" : "365")});
    return GZ_OK;
}

/* --- calculating the interest due on each instalment ------------------------------------------ */

/* Computes, for each day, the principal that is neither due nor repaid, which bears ordinary
 * interest. */
static enum gz_err compute_interest_bearing_principal(struct loan_calculation *c,
                                                      struct loan_note        *n)
{
    const struct value_timeline *repaid = &n->repaid;
    int64_t                      due = 0;
    if (!value_timeline_init(&n->bearing_principal, n->rows_n + repaid->n, c->arena))
        return GZ_MEMORY;
    for (size_t row = 0, run = 0; row < n->rows_n;) {
        const bool is_repaid =
            run < repaid->n && repaid->periods[run].first_day <= n->rows[row].due;
        const int32_t day = is_repaid ? repaid->periods[run++].first_day : n->rows[row].due;
        if (!is_repaid) due += n->rows[row++].principal;
        const int64_t gone =
            due > repaid->periods[run - 1].value ? due : repaid->periods[run - 1].value;
        value_timeline_set_from_day(&n->bearing_principal, day,
                                    gone < n->drawn ? n->drawn - gone : 0);
    }
    return GZ_OK;
}

enum gz_err note_compute_interest(struct loan_calculation *c, struct loan_note *n)
{
    int32_t from = n->drawn_on;
    TRY(build_note_rate_timeline(c, n));
    TRY(infer_day_count_convention(c, n));
    TRY(compute_interest_bearing_principal(c, n));
    const struct day_count_convention convention = {n->day_base, n->by_months};
    for (size_t i = 1; i < n->plans_n; i++) {
        struct plan_interest_check_state f;
        TRY(prepare_plan_interest_check(c, n, &n->plans[i], &f));
        if (!plan_interest_matches_rates(f, n, convention)) report_plan_that_fits_no_rate(c, n, f);
    }
    for (struct loan_instalment *row = n->rows; row < n->rows + n->rows_n; row++) {
        if (row->interest == 0) continue;
        row->interest_due =
            interest_for_period(&n->bearing_principal, &n->rates, from, row->due, convention);
        if (n->plans_n == 0) row->interest = row->interest_due;
        from = row->due;
    }
    return GZ_OK;
}
