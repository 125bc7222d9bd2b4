/* The verdict on a balance, by the rules of balance_verdict.h. */
#include "check.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/loan/balance_verdict.h"

#define YUAN(n) ((int64_t)(n) * 100)

enum { DECEMBER = 100, JANUARY = DECEMBER + 31, FEBRUARY = JANUARY + 28, BALANCES_MAX = 3 };

struct ledger {
    struct judged_balance balances[BALANCES_MAX];
    struct dated_sum      money[2];
    struct balance_series series;
};

static struct judged_balance *add(struct ledger *l, int32_t day, int64_t principal,
                                  int64_t interest)
{
    struct judged_balance *b = &l->balances[l->series.n++];
    *b = (struct judged_balance){.day = day,
                                 .principal = principal,
                                 .interest = interest,
                                 .costs = BALANCE_UNSTATED,
                                 .rate = RATE_PER_CENT * 108 / 10};
    return b;
}

static void pay(struct ledger *l, int32_t day, int64_t amount)
{
    l->money[l->series.money.n++] = (struct dated_sum){day, amount};
}

/* The first balance is 157,875.00 of a loan that is all due, and that bears 45.00 a day. */
static void open_ledger(struct ledger *l)
{
    *l = (struct ledger){.series = {l->balances, .money = {.all = l->money}, .day_base = 360}};
    add(l, DECEMBER, YUAN(150000), YUAN(7875));
}

static enum balance_verdict judge_newest(struct ledger *l)
{
    balance_verdict_judge_all(&l->series);
    return l->balances[l->series.n - 1].verdict;
}

static enum balance_verdict judge_january(int64_t paid, int64_t principal, int64_t interest)
{
    struct ledger l;
    open_ledger(&l);
    if (paid > 0) pay(&l, DECEMBER + 10, paid);
    add(&l, JANUARY, principal, interest);
    return judge_newest(&l);
}

static void the_allowance_is_the_interest_that_the_books_may_have_added(void **)
{
    /* The total has risen by 1,395.00 and the allowance is 1,468.24, with 1.00 of tolerance. */
    assert_int_equal(judge_january(7424, YUAN(150000), YUAN(9270)), BALANCE_IS_ROUTINE);
    assert_int_equal(judge_january(7425, YUAN(150000), YUAN(9270)), BALANCE_LAGS);
    assert_int_equal(judge_january(146924, YUAN(150000), YUAN(7875)), BALANCE_IS_ROUTINE);
    assert_int_equal(judge_january(146925, YUAN(150000), YUAN(7875)), BALANCE_LAGS);
}

static void books_of_an_unknown_rate_have_an_allowance_only_if_they_fell(void **)
{
    struct ledger l;
    open_ledger(&l);
    pay(&l, JANUARY, YUAN(2));
    struct judged_balance *b = add(&l, JANUARY, YUAN(150000), YUAN(7875));
    b->rate = 0;
    assert_int_equal(judge_newest(&l), BALANCE_LAGS);
    b->interest = YUAN(7900);
    assert_int_equal(judge_newest(&l), BALANCE_LAGS);
    /* The total has fallen by 75.00, and 0.05 % a day is 2,447.06. */
    b->interest = YUAN(7800);
    l.money[0].amount = 252306;
    assert_int_equal(judge_newest(&l), BALANCE_IS_ROUTINE);
    l.money[0].amount++;
    assert_int_equal(judge_newest(&l), BALANCE_LAGS);
}

static void money_that_the_principal_has_taken_does_not_lag(void **)
{
    assert_int_equal(judge_january(YUAN(10000), YUAN(140000), YUAN(29000)), BALANCE_IS_ROUTINE);
    assert_int_equal(judge_january(YUAN(10000), YUAN(140002), YUAN(29000)), BALANCE_LAGS);
}

static void a_fall_is_what_the_known_money_does_not_explain(void **)
{
    assert_int_equal(judge_january(0, YUAN(149999), YUAN(7875)), BALANCE_IS_ROUTINE);
    assert_int_equal(judge_january(0, YUAN(149999) - 1, YUAN(9270)), BALANCE_FELL);
    assert_int_equal(judge_january(0, YUAN(150000), YUAN(7000)), BALANCE_FELL);
    assert_int_equal(judge_january(YUAN(875), YUAN(150000), YUAN(7000)), BALANCE_IS_ROUTINE);
    assert_int_equal(judge_january(0, YUAN(150002), 0), BALANCE_ROSE);
    assert_int_equal(judge_january(0, YUAN(150000), YUAN(90000)), BALANCE_IS_ROUTINE);
}

static void a_balance_is_compared_with_the_last_one_that_counted(void **)
{
    struct ledger l;
    open_ledger(&l);
    pay(&l, DECEMBER, YUAN(70000)); /* The first balance has it. */
    pay(&l, JANUARY, YUAN(10000));
    const struct judged_balance *late = add(&l, JANUARY, YUAN(150000), YUAN(9270));
    const struct judged_balance *next = add(&l, FEBRUARY, YUAN(140000), YUAN(10400));
    assert_int_equal(judge_newest(&l), BALANCE_IS_ROUTINE);
    assert_int_equal(late->verdict, BALANCE_LAGS);
    assert_ptr_equal(next->last, l.balances);
    assert_int_equal(next->known_money, YUAN(10000));
    assert_int_equal(balance_verdict_unexplained(next), 0);
}

static void only_a_balance_from_the_books_lags(void **)
{
    struct ledger l;
    open_ledger(&l);
    pay(&l, JANUARY, YUAN(10000));
    struct judged_balance *b = add(&l, JANUARY, YUAN(150000), YUAN(9270));
    b->origin = BALANCE_TYPED;
    assert_int_equal(judge_newest(&l), BALANCE_IS_ROUTINE);
    b->origin = BALANCE_CONFIRMED;
    assert_int_equal(judge_newest(&l), BALANCE_IS_CONFIRMED);
}

static void a_total_has_only_what_both_balances_state(void **)
{
    assert_int_equal(judge_january(0, YUAN(150000), BALANCE_UNSTATED), BALANCE_IS_ROUTINE);
    assert_int_equal(judge_january(0, 0, BALANCE_UNSTATED), BALANCE_FELL);
    assert_int_equal(judge_january(0, 0, 0), BALANCE_IS_ZERO);
    struct ledger l;
    open_ledger(&l);
    l.balances[0].costs = l.balances[0].delay_interest = YUAN(3000);
    struct judged_balance *b = add(&l, JANUARY, YUAN(150000), YUAN(7875));
    assert_int_equal(judge_newest(&l), BALANCE_IS_ROUTINE);
    b->costs = 0;
    assert_int_equal(judge_newest(&l), BALANCE_FELL);
    b->principal = b->interest = 0;
    b->delay_interest = YUAN(3000);
    assert_int_equal(judge_newest(&l), BALANCE_FELL);
}

static void the_ledger_of_a_case_may_carry_a_written_off_debt(void **)
{
    struct ledger l;
    open_ledger(&l);
    struct judged_balance *b = add(&l, JANUARY, YUAN(140000), YUAN(9270));
    b->booked_out_on = JANUARY;
    assert_int_equal(judge_newest(&l), BALANCE_IS_BOOKED_OUT);
    l.series.is_of_case = true;
    assert_int_equal(judge_newest(&l), BALANCE_FELL);
    struct judged_balance *zero = add(&l, FEBRUARY, 0, 0);
    zero->booked_out_on = JANUARY;
    assert_int_equal(judge_newest(&l), BALANCE_IS_ZERO);
    zero->booked_out_on = JANUARY + 1;
    assert_int_equal(judge_newest(&l), BALANCE_IS_BOOKED_OUT);
    assert_ptr_equal(balance_verdict_newest(&l.series), b);
}

static void only_an_unexplained_zero_leads_up_to_a_write_off(void **)
{
    struct ledger l;
    open_ledger(&l);
    l.series.booked_out_on = FEBRUARY + 1;
    const struct judged_balance *zero = add(&l, JANUARY, 0, 0);
    assert_int_equal(judge_newest(&l), BALANCE_IS_BOOKED_OUT);
    add(&l, FEBRUARY, YUAN(150000), YUAN(10530));
    judge_newest(&l);
    assert_int_equal(zero->verdict, BALANCE_IS_ZERO);
    l.series.n--;
    pay(&l, JANUARY, YUAN(157875));
    assert_int_equal(judge_newest(&l), BALANCE_IS_ZERO);
}

static void a_second_blank_is_no_zero_either(void **)
{
    struct ledger l;
    open_ledger(&l);
    add(&l, JANUARY, 0, BALANCE_UNSTATED);
    const struct judged_balance *b = add(&l, FEBRUARY, 0, BALANCE_UNSTATED);
    assert_int_equal(judge_newest(&l), BALANCE_IS_ROUTINE);
    assert_int_equal(balance_verdict_doubt(b), BALANCE_HAS_BLANK_INTEREST);
}

static void only_stated_freedom_from_arrears_cures_a_running_loan(void **)
{
    struct ledger l;
    open_ledger(&l);
    l.series.all_due_on = FEBRUARY + 1;
    l.balances[0].arrears = ARREARS_STATED;
    add(&l, JANUARY, YUAN(150000), YUAN(7875));
    assert_int_equal(judge_newest(&l), BALANCE_IS_ROUTINE);
    struct judged_balance *b = add(&l, FEBRUARY, YUAN(150000), 0);
    b->arrears = ARREARS_NO_INTEREST;
    assert_int_equal(judge_newest(&l), BALANCE_FELL);
    b->arrears = ARREARS_DENIED;
    assert_int_equal(judge_newest(&l), BALANCE_IS_CURED);
    l.series.all_due_on = FEBRUARY;
    assert_int_equal(judge_newest(&l), BALANCE_FELL);
}

static void interest_that_has_not_risen_has_stopped(void **)
{
    struct ledger l;
    open_ledger(&l);
    struct judged_balance *b = add(&l, JANUARY, YUAN(150000), YUAN(7875));
    judge_newest(&l);
    assert_true(b->has_stopped_interest);
    assert_false(balance_verdict_needs_look(&l.series, b));
    pay(&l, JANUARY, YUAN(1395));
    judge_newest(&l);
    assert_false(b->has_stopped_interest);
    assert_true(balance_verdict_needs_look(&l.series, b));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_allowance_is_the_interest_that_the_books_may_have_added),
        cmocka_unit_test(books_of_an_unknown_rate_have_an_allowance_only_if_they_fell),
        cmocka_unit_test(money_that_the_principal_has_taken_does_not_lag),
        cmocka_unit_test(a_fall_is_what_the_known_money_does_not_explain),
        cmocka_unit_test(a_balance_is_compared_with_the_last_one_that_counted),
        cmocka_unit_test(only_a_balance_from_the_books_lags),
        cmocka_unit_test(a_total_has_only_what_both_balances_state),
        cmocka_unit_test(the_ledger_of_a_case_may_carry_a_written_off_debt),
        cmocka_unit_test(only_an_unexplained_zero_leads_up_to_a_write_off),
        cmocka_unit_test(a_second_blank_is_no_zero_either),
        cmocka_unit_test(only_stated_freedom_from_arrears_cures_a_running_loan),
        cmocka_unit_test(interest_that_has_not_risen_has_stopped),
    };
    RUN_TESTS(tests);
}
