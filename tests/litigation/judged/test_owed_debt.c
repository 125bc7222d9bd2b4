/* What is owed under a judgment: worked examples, and a second count that goes day by day. */
#include "litigation/judged/judgment_debt.h"

#include <stdlib.h>

#include "base/date.h"
#include "check.h"
#include "litigation/judged/debt_calculation_steps.h"
#include "litigation/judged/debt_restart.h"
#include "litigation/judged/owed_on_day.h"
#include "litigation/judged/payment_division.h"

#define YUAN(n) ((int64_t)(n) * 100)

static int32_t day_of(int year, int month, int day)
{
    return (int32_t)date_to_days((struct date){year, month, day});
}

static struct judgment_debt_terms terms_due_on(int32_t pay_by)
{
    return (struct judgment_debt_terms){.counted_until = pay_by - 50,
                                        .deducted_until = pay_by - 50,
                                        .day_base = 360,
                                        .pay_by = pay_by,
                                        .has_delay = true};
}

static void the_doubled_interest_is_on_principal_and_costs(void **)
{
    static const struct {
        int64_t principal, costs, interest, fee, days, delay;
    } cases[] = {{330000, 0, 0, 0, 100, 577500},   {500000, 0, 0, 0, 90, 787500},
                 {500000, 8000, 0, 0, 90, 800100}, {500000, 8000, 20000, 4400, 90, 800100},
                 {500000, 0, 0, 0, 1, 8750},       {500000, 0, 0, 0, 0, 0}};
    assert_int_equal(day_of(2025, 3, 10) + 100, day_of(2025, 6, 18));
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct judgment_debt_terms t = terms_due_on(day_of(2025, 3, 10));
        t.awarded[OWED_PRINCIPAL] = YUAN(cases[i].principal);
        t.awarded[OWED_COSTS] = YUAN(cases[i].costs);
        t.awarded[OWED_INTEREST] = YUAN(cases[i].interest);
        t.awarded[OWED_COURT_FEE] = YUAN(cases[i].fee);
        const struct judgment_debt d = owed_on_day(&t, NULL, 0, t.pay_by + (int32_t)cases[i].days);
        assert_int_equal(d.balances[OWED_DELAY_INTEREST], cases[i].delay);
        assert_int_equal(d.overdue, cases[i].days == 0 ? 0 : d.total);
    }
}

/* 100,000.00 at 3.6 % is 10.00 a day, and 1,000.00 at 3.6 % is 0.10. */
static struct judgment_debt_terms running_terms(void)
{
    struct judgment_debt_terms t = terms_due_on(1000);
    t.awarded[OWED_PRINCIPAL] = YUAN(100000);
    t.awarded[OWED_INTEREST] = YUAN(1000);
    t.awarded[OWED_PENALTY] = YUAN(500);
    t.awarded[OWED_COURT_FEE] = YUAN(200);
    static struct interest_stage stage = {.base = -1, .rate.fixed_rate = INT64_C(36000) * PPM};
    t.on_principal = t.on_interest = (struct interest_stages){&stage, 1};
    return t;
}

static void general_interest_runs_to_the_eve(void **)
{
    struct judgment_debt_terms t = running_terms();
    assert_int_equal(owed_on_day(&t, NULL, 0, 940).total, YUAN(101700));
    assert_int_equal(owed_on_day(&t, NULL, 0, 951).total, YUAN(101700));
    assert_int_equal(owed_on_day(&t, NULL, 0, 961).total, YUAN(101801));
    assert_int_equal(owed_on_day(&t, NULL, 0, 961).daily_increase, 1010);
    assert_int_equal(owed_on_day(&t, NULL, 0, 1000).daily_increase, 1010 + 1750);
    t.pay_by = OWED_NEVER;
    assert_int_equal(owed_on_day(&t, NULL, 0, 2000).balances[OWED_DELAY_INTEREST], 0);
    assert_int_equal(owed_on_day(&t, NULL, 0, 2000).overdue, 0);
}

static void money_takes_the_doubled_interest_last(void **)
{
    const struct judgment_debt_terms t = running_terms();
    /* On day 1011: 606.00 of general interest, 192.50 of doubled. */
    const struct dated_sum           paid[] = {
        {1011, YUAN(52306)}, {1021, YUAN(50050)}, {1030, YUAN(300)}, {1031, YUAN(5)}};
    struct judgment_debt d = owed_on_day(&t, paid, COUNT_OF(paid), 1011);
    assert_int_equal(d.balances[OWED_PRINCIPAL], YUAN(50000));
    assert_int_equal(d.total, YUAN(50000) + 19250);
    d = owed_on_day(&t, paid, COUNT_OF(paid), 1029);
    assert_int_equal(d.total, 19250 + 8750);
    assert_int_equal(d.balances[OWED_DELAY_INTEREST], d.total);
    assert_int_equal(d.daily_increase, 0);
    assert_int_equal(d.paid_on, OWED_NEVER);
    d = owed_on_day(&t, paid, COUNT_OF(paid), 3000);
    assert_int_equal(d.total, 0);
    assert_int_equal(d.paid_on, 1030);
    assert_int_equal(d.overpaid, YUAN(25));
}

static void instalments_fall_due_one_by_one_or_all_at_once(void **)
{
    const struct dated_sum plan[] = {{1010, YUAN(10000)}, {1020, YUAN(10000)}, {1030, YUAN(80000)}};
    const struct dated_sum paid[] = {{1010, YUAN(10000)}, {1025, YUAN(10000)}};
    struct judgment_debt_terms t = terms_due_on(1000);
    t.awarded[OWED_PRINCIPAL] = YUAN(100000);
    t.instalments = plan;
    t.instalments_n = COUNT_OF(plan);
    assert_int_equal(owed_on_day(&t, paid, 2, 1020).overdue, 0);
    assert_int_equal(owed_on_day(&t, paid, 2, 1020).pay_by, 1020);
    assert_int_equal(owed_on_day(&t, paid, 2, 1024).overdue, YUAN(10000) + 700);
    assert_int_equal(owed_on_day(&t, paid, 2, 1030).balances[OWED_DELAY_INTEREST], 5 * 175);
    assert_int_equal(owed_on_day(&t, paid, 2, 1030).pay_by, 1030);
    t.is_accelerated = true;
    assert_int_equal(owed_on_day(&t, paid, 2, 1020).overdue, 0);
    assert_int_equal(owed_on_day(&t, paid, 2, 1021).overdue, YUAN(90000) + 1575);
    assert_int_equal(owed_on_day(&t, paid, 2, 1030).pay_by, 1020);
    t.has_delay = false;
    assert_int_equal(owed_on_day(&t, paid, 2, 1030).total, YUAN(80000));
}

#define PER_MILLE(n) ((int64_t)(n) * 1000 * PPM)

static void assert_bases(const struct judgment_debt_terms *t, struct dated_sum paid, int32_t day,
                         const int64_t *yuan)
{
    DEFER(debt_steps_fini) struct debt_calculation_steps steps = {0};
    struct judgment_debt                                 debt;
    assert_ok(judgment_debt_calculate(t, (struct targeted_payments){.sums = {&paid, 1}}, day,
                                      &steps, &debt));
    assert_int_equal(steps.unpaid_bases.n, t->on_principal.n + t->on_interest.n);
    for (size_t i = 0; i < steps.unpaid_bases.n; i++)
        assert_int_equal(steps.unpaid_bases.all[i], YUAN(yuan[i]));
}

/* By 10 January, the rows have borne 2,000.00 and 400.00. */
static void the_dearer_row_is_paid_off_first_and_no_base_rises(void **)
{
    struct interest_stage rows[] = {
        {0, YUAN(100000), {.fixed_rate = PER_MILLE(36)}},
        {0, YUAN(100000), {.fixed_rate = PER_MILLE(180)}},
        {day_of(2028, 1, 1), YUAN(120000), {.fixed_rate = PER_MILLE(90)}},
        {day_of(2028, 1, 1), YUAN(80000), {.fixed_rate = PER_MILLE(54)}}};
    struct judgment_debt_terms t = terms_due_on(day_of(2026, 1, 4));
    const struct dated_sum     paid = {day_of(2026, 1, 10), YUAN(102400)};
    const int32_t              today = day_of(2027, 1, 11);
    t.counted_until = t.deducted_until = day_of(2025, 11, 30);
    t.awarded[OWED_PRINCIPAL] = YUAN(200000);
    t.on_principal = (struct interest_stages){rows, COUNT_OF(rows)};
    assert_int_equal(owed_on_day(&t, &paid, 1, today).total, YUAN(110275));
    assert_bases(&t, paid, today, (int64_t[]){100000, 0, 20000, 80000});

    struct debt_restart balance = {today, .balances[OWED_PRINCIPAL] = YUAN(130000)};
    t.restarts = (struct debt_restarts){&balance, 1};
    assert_bases(&t, paid, today, (int64_t[]){100000, 30000, 50000, 80000});
    balance.balances[OWED_PRINCIPAL] = YUAN(250000);
    t.on_principal.n = 1;
    assert_bases(&t, paid, today, (int64_t[]){100000});
    balance.base = YUAN(70000);
    assert_bases(&t, paid, today, (int64_t[]){70000});
}

/* 12 % from 4 March 2025 are 80,500.00 by 30 June 2026. */
static void a_settlements_interest_precedes_the_principal_once_it_is_owed(void **)
{
    struct judgment_debt_terms t = terms_due_on(day_of(2025, 6, 30));
    struct dated_sum           paid = {day_of(2026, 6, 30), YUAN(300000)};
    t.awarded[OWED_PRINCIPAL] = YUAN(500000);
    t.has_delay = false;
    t.late = (struct late_payment_penalty){.rate.fixed_rate = PER_MILLE(120),
                                           .from = day_of(2025, 3, 4)};
    assert_int_equal(owed_on_day(&t, &paid, 1, day_of(2027, 9, 6)).total, 32098550);
    t.late.fixed_amount = YUAN(9000);
    assert_int_equal(owed_on_day(&t, &paid, 1, paid.day).balances[OWED_PRINCIPAL], YUAN(280500));
    paid.day = t.pay_by;
    assert_int_equal(owed_on_day(&t, &paid, 1, paid.day + 1).balances[OWED_PRINCIPAL],
                     YUAN(200000));
}

/* --- properties ------------------------------------------------------------------------------- */

enum { SEEDS = 2000, PAYMENTS_MAX = 6 };
struct random_debt {
    struct judgment_debt_terms terms;
    struct dated_sum           paid[PAYMENTS_MAX + 1];
    size_t                     n;
    int32_t                    day;
};

static struct random_debt draw_debt(unsigned seed)
{
    struct random_debt r = {.terms = terms_due_on(1000), .day = 951};
    for (size_t i = 0; i < OWED_DELAY_INTEREST; i++)
        r.terms.awarded[i] = rand_r(&seed) % (i == OWED_PRINCIPAL ? 90000000 : 900000);
    static struct interest_stage stage = {.base = -1};
    stage.rate.fixed_rate = (int64_t)(rand_r(&seed) % 240000) * PPM;
    r.terms.on_principal = (struct interest_stages){&stage, 1};
    r.terms.on_interest = (struct interest_stages){&stage, seed % 2};
    r.terms.day_base = seed % 3 == 0 ? 365 : 360;
    r.n = (size_t)rand_r(&seed) % (PAYMENTS_MAX + 1);
    for (size_t i = 0; i < r.n; i++) {
        r.day += rand_r(&seed) % 60;
        r.paid[i] = (struct dated_sum){r.day, 1 + rand_r(&seed) % 20000000};
    }
    r.day += 6 + rand_r(&seed) % 300;
    return r;
}

/* In millionths of a fen, without any rounding to the fen. */
static exact total_day_by_day(const struct random_debt *r)
{
    const struct judgment_debt_terms *t = &r->terms;
    exact                             left[OWED_BALANCES], total = 0;
    for (size_t i = 0; i < OWED_BALANCES; i++) left[i] = (exact)t->awarded[i] * PPM;
    for (int32_t day = t->counted_until + 1; day <= r->day; day++) {
        if (day > t->pay_by)
            left[OWED_DELAY_INTEREST] +=
                (left[OWED_PRINCIPAL] + left[OWED_COSTS] + left[OWED_DAMAGES]) * 175 / PPM;
        exact money = 0;
        for (size_t k = 0; k < r->n; k++) money += r->paid[k].day == day ? r->paid[k].amount : 0;
        money *= PPM;
        for (size_t i = 0; i < OWED_BALANCES; i++) {
            const exact taken = money < left[i] ? money : left[i];
            left[i] -= taken;
            money -= taken;
        }
        if (day < r->day)
            left[OWED_PENALTY] +=
                (left[OWED_PRINCIPAL] * interest_stages_rate_on(t->on_principal, day).fixed_rate +
                 left[OWED_INTEREST] * interest_stages_rate_on(t->on_interest, day).fixed_rate) /
                RATE_WHOLE / t->day_base;
    }
    for (size_t i = 0; i < OWED_BALANCES; i++) total += left[i];
    return total;
}

static void a_count_day_by_day_agrees_but_for_rounding(void **)
{
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        const struct random_debt r = draw_debt(seed);
        const int64_t            total = owed_on_day(&r.terms, r.paid, r.n, r.day).total;
        const int64_t            other = (int64_t)(total_day_by_day(&r) / PPM);
        if (llabs(total - other) > (int64_t)r.n + 2)
            fail_msg("seed %u: %lld, not %lld", seed, (long long)total, (long long)other);
    }
}

static void who_pays_what_he_is_told_owes_nothing_and_a_fen_less_does_not_do(void **)
{
    for (unsigned seed = 1; seed <= SEEDS; seed++) {
        struct random_debt         r = draw_debt(seed);
        const struct judgment_debt d = owed_on_day(&r.terms, r.paid, r.n, r.day);
        const int64_t              next = owed_on_day(&r.terms, r.paid, r.n, r.day + 1).total;
        if (llabs(next - d.total - d.daily_increase) > 2) fail_msg("seed %u: the next day", seed);
        if (d.total == 0) continue;
        r.paid[r.n] = (struct dated_sum){r.day, d.total};
        const struct judgment_debt all = owed_on_day(&r.terms, r.paid, r.n + 1, r.day + 999);
        if (all.total != 0 || all.overpaid != 0 || all.paid_on != r.day) fail_msg("seed %u", seed);
        r.paid[r.n].amount--;
        if (owed_on_day(&r.terms, r.paid, r.n + 1, r.day).total != 1) fail_msg("seed %u", seed);
    }
}

/* --- rows against loans ----------------------------------------------------------------------- */

enum { ROWS_MAX = 4 };
struct loan_of_row {
    struct judgment_debt_terms terms;
    struct interest_stage      stage;
    struct dated_sum           paid[PAYMENTS_MAX];
    size_t                     n;
};

/* The last loan is the principal that no row covers. A row at the LPR may change its rank. */
static size_t draw_loans(unsigned *seed, const struct judgment_debt_terms *like,
                         struct loan_of_row *loans)
{
    const size_t rows_n = 1 + (size_t)rand_r(seed) % ROWS_MAX;
    for (size_t i = 0; i <= rows_n; i++) {
        struct loan_of_row *loan = &loans[i];
        *loan = (struct loan_of_row){*like, .stage.base = -1};
        loan->terms.awarded[OWED_PRINCIPAL] = YUAN(1000) + rand_r(seed) % 20000000;
        loan->terms.on_principal = (struct interest_stages){&loan->stage, i < rows_n};
        loan->stage.rate.fixed_rate = PER_MILLE(25 + rand_r(seed) % 40) + (int64_t)(i + 1) * PPM;
        if (rand_r(seed) % 4 == 0)
            loan->stage.rate = (struct judgment_rate){(int64_t)(i + 1) * PPM,
                                                      i % 2 == 0 ? LPR_ONE_YEAR : LPR_FIVE_YEARS,
                                                      .lpr_multiple_ppm = PPM};
    }
    if (rand_r(seed) % 2 == 0) loans[rows_n].terms.awarded[OWED_PRINCIPAL] = 0;
    return rows_n + 1;
}

/* Divides the money as a case with several loans does. Returns what no loan takes. */
static int64_t pay_loans(struct loan_of_row *loans, size_t n, struct dated_sum money)
{
    struct competing_debt debts[ROWS_MAX + 1];
    for (size_t i = 0; i < n; i++) {
        const struct loan_of_row  *loan = &loans[i];
        const struct judgment_debt d = owed_on_day(&loan->terms, loan->paid, loan->n, money.day);
        const struct judgment_rate rate =
            interest_stages_rate_on(loan->terms.on_principal, money.day);
        debts[i] = (struct competing_debt){
            TIE_SAME_DEBTOR, d.total, d.overdue, d.balances[OWED_DELAY_INTEREST],
            .yearly_rate =
                (int64_t)judgment_rate_sum_of_daily_values(&rate, money.day, money.day + 1)};
    }
    const int64_t left = payment_division_apply(debts, n, money.amount);
    for (size_t i = 0; i < n; i++)
        loans[i].paid[loans[i].n++] = (struct dated_sum){money.day, debts[i].share};
    return left;
}

static void rows_side_by_side_are_a_loan_each(void **)
{
    for (unsigned first = 1; first <= SEEDS; first++) {
        unsigned                   seed = first;
        struct judgment_debt_terms t = terms_due_on(day_of(2022, 3, 1));
        struct loan_of_row         loans[ROWS_MAX + 1];
        struct interest_stage      rows[ROWS_MAX + 1];
        struct dated_sum           paid[PAYMENTS_MAX];
        int64_t                    sums[OWED_BALANCES] = {0}, overpaid = 0;
        int32_t                    day = t.counted_until + 1;
        t.allocation = (enum claim_payment_allocation_rule)(first % 3);
        const size_t n = draw_loans(&seed, &t, loans), paid_n = first % (PAYMENTS_MAX + 1);
        for (size_t i = 0; i < n; i++) {
            rows[i] = loans[i].stage;
            t.awarded[OWED_PRINCIPAL] += rows[i].base = loans[i].terms.awarded[OWED_PRINCIPAL];
        }
        t.on_principal = (struct interest_stages){rows, n - 1};
        for (size_t i = 0; i < paid_n; i++) {
            day += rand_r(&seed) % 300;
            paid[i] = (struct dated_sum){day, 1 + rand_r(&seed) % (i % 2 ? 20000000 : 900000)};
            overpaid += pay_loans(loans, n, paid[i]);
        }
        day += rand_r(&seed) % 300;
        for (size_t i = 0; i < n; i++) {
            const struct judgment_debt d =
                owed_on_day(&loans[i].terms, loans[i].paid, loans[i].n, day);
            for (size_t k = 0; k < OWED_BALANCES; k++) sums[k] += d.balances[k];
        }
        const struct judgment_debt whole = owed_on_day(&t, paid, paid_n, day);
        const int64_t              rounding = (int64_t)(n + paid_n);
        for (size_t k = 0; k < OWED_BALANCES; k++)
            if (llabs(whole.balances[k] - sums[k]) > rounding ||
                llabs(whole.overpaid - overpaid) > rounding)
                fail_msg("seed %u, balance %zu: %lld, not %lld", first, k,
                         (long long)whole.balances[k], (long long)sums[k]);
    }
}

static void returned_outlays_meet_no_instalment(void **)
{
    const struct dated_sum           instalments[] = {{20100, 800000}, {20200, 9200000}};
    struct dated_sum                 outlay = {20050, 800000}, paid = {20060, 800000};
    const struct payment_target      for_costs = {.is_for_costs = true};
    const struct judgment_debt_terms t = {.awarded[OWED_PRINCIPAL] = 10000000,
                                          .counted_until = 20000,
                                          .deducted_until = 20000,
                                          .late.fixed_amount = 50000,
                                          .day_base = 360,
                                          .pay_by = 20200,
                                          .is_accelerated = true,
                                          .instalments_n = 2,
                                          .instalments = instalments,
                                          .outlay_changes = {&outlay, 1}};
    struct judgment_debt             d;
    assert_ok(judgment_debt_calculate(&t, (struct targeted_payments){{&paid, 1}, &for_costs}, 20110,
                                      NULL, &d));
    assert_int_equal(d.pay_by, 20100);
    assert_int_equal(d.overdue, 10050000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(returned_outlays_meet_no_instalment),
        cmocka_unit_test(the_doubled_interest_is_on_principal_and_costs),
        cmocka_unit_test(general_interest_runs_to_the_eve),
        cmocka_unit_test(money_takes_the_doubled_interest_last),
        cmocka_unit_test(instalments_fall_due_one_by_one_or_all_at_once),
        cmocka_unit_test(the_dearer_row_is_paid_off_first_and_no_base_rises),
        cmocka_unit_test(a_settlements_interest_precedes_the_principal_once_it_is_owed),
        cmocka_unit_test(rows_side_by_side_are_a_loan_each),
        cmocka_unit_test(a_count_day_by_day_agrees_but_for_rounding),
        cmocka_unit_test(who_pays_what_he_is_told_owes_nothing_and_a_fen_less_does_not_do),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
