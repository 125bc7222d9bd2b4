/* A plan over 100,625.98 yuan, with instalments on 20 January, 24 February and 20 March. */
#include "litigation/judged/instalment_plan_status.h"

#include "check.h"
#include "litigation/judged/judgment_debt.h"

enum { JAN = 20453, FEB = JAN + 31, MAR = FEB + 28, APR = MAR + 31, PART = 3354199, LISTED = 3 };
static const struct dated_sum plan[] = {{JAN + 20, PART}, {FEB + 24, PART}, {MAR + 20, PART + 1}};
static const struct judgment_debt_terms terms = {.instalments_n = COUNT_OF(plan),
                                                 .instalments = plan};

static void the_state_follows_from_the_days_of_payment(void **)
{
    struct {
        struct dated_sum           paid[LISTED];
        int32_t                    day;
        enum instalment_plan_state is;
        int32_t                    since;
        struct dated_sum           next;
    } cases[] = {
        {{{0}}, JAN + 20, INSTALMENT_PLAN_RUNNING, 0, plan[0]},
        {{{0}}, JAN + 21, INSTALMENT_PLAN_BREACHED, JAN + 21, plan[0]},
        {{plan[0]}, JAN + 22, INSTALMENT_PLAN_RUNNING, 0, plan[1]},
        {{{JAN + 20, PART - 1}}, JAN + 21, INSTALMENT_PLAN_BREACHED, JAN + 21, {JAN + 20, 1}},
        {{{JAN + 22, PART}, plan[1], plan[2]}, APR + 20, INSTALMENT_PLAN_BREACHED, JAN + 21, {0}},
        {{plan[0], plan[1], plan[2]}, APR + 20, INSTALMENT_PLAN_FULFILLED, MAR + 20, {0}},
        {{plan[0], plan[1]}, MAR + 23, INSTALMENT_PLAN_BREACHED, MAR + 21, plan[2]},
        {{plan[0], plan[1]}, MAR + 12, INSTALMENT_PLAN_RUNNING, 0, plan[2]},
        {{{JAN + 15, 3 * PART + 1}}, JAN + 15, INSTALMENT_PLAN_FULFILLED, JAN + 15, {0}},
        /* The files that could still show a payment of the 20th are not due yet. */
        {{{JAN + 21, PART}}, JAN + 20, INSTALMENT_PLAN_RUNNING, 0, plan[1]},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct dated_sums paid = {cases[i].paid, 0};
        while (paid.n < LISTED && paid.all[paid.n].day != 0) paid.n++;
        const struct instalment_plan_status s =
            instalment_plan_status_on_day(&terms, paid.all, paid.n, cases[i].day, NULL);
        assert_int_equal(s.state, cases[i].is);
        assert_int_equal(s.since, cases[i].since);
        assert_int_equal(s.next_instalment.day, cases[i].next.day);
        assert_int_equal(s.next_instalment.amount, cases[i].next.amount);
    }
}

static void each_instalment_has_its_state(void **)
{
    struct dated_sum         paid[] = {{JAN + 22, PART + 100}};
    struct instalment_status each[LISTED];
    (void)instalment_plan_status_on_day(&terms, paid, 1, MAR + 1, each);
    assert_int_equal(each[0].state, INSTALMENT_PAID_LATE);
    assert_int_equal(each[1].state, INSTALMENT_OVERDUE);
    assert_int_equal(each[1].unpaid, PART - 100);
    assert_int_equal(each[2].state, INSTALMENT_OPEN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_state_follows_from_the_days_of_payment),
        cmocka_unit_test(each_instalment_has_its_state),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
