/* What is owed under a judgment: worked examples, and a second count that goes day by day. */
#include "litigation/judged/judgment_debt.h"

#include <stdlib.h>

#include "base/date.h"
#include "check.h"
#include "litigation/judged/owed_on_day.h"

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
            left[OWED_DELAY_INTEREST] += (left[OWED_PRINCIPAL] + left[OWED_COSTS]) * 175 / PPM;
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_doubled_interest_is_on_principal_and_costs),
        cmocka_unit_test(general_interest_runs_to_the_eve),
        cmocka_unit_test(money_takes_the_doubled_interest_last),
        cmocka_unit_test(instalments_fall_due_one_by_one_or_all_at_once),
        cmocka_unit_test(a_count_day_by_day_agrees_but_for_rounding),
        cmocka_unit_test(who_pays_what_he_is_told_owes_nothing_and_a_fen_less_does_not_do),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
