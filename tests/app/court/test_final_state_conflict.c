/* Which of the case system's events contradict the way in which a suit has ended. */
#include "app/court/case_system/final_state_conflict.h"

#include "base/date.h"
#include "check.h"

enum { DAY_S = 24 * 3600, END_S = 1800000000 };

static struct docket_entry entry_on(enum docket_entry_code code, int days_after_end)
{
    return (struct docket_entry){.code = code,
                                 .recorded_at = {END_S + 100 * DAY_S, 0},
                                 .occurs_at = {END_S + days_after_end * DAY_S, 0},
                                 .has_recorded_at = true,
                                 .has_occurs_at = true};
}

/* The suit's docket has `first`, and ends on day 0. */
static bool conflicts(enum docket_entry_code first, enum court_filing_state state,
                      struct reported_step step)
{
    struct docket_entry entries[] = {
        entry_on(first, -30), entry_on(docket_code_from_name(court_filing_state_name(state)), 0)};
    return final_state_conflicts_with(state, &(struct docket){entries, .n = 2}, &step);
}

static struct reported_step step_on(enum docket_entry_code code, int day,
                                    enum court_filing_state state)
{
    return (struct reported_step){entry_on(code, day), .state = state};
}

static void a_suit_that_ended_unregistered_has_no_case(void **)
{
    static const enum court_filing_state ends[] = {COURT_RETURNED, COURT_REFUSED, COURT_WITHDRAWN};
    for (size_t i = 0; i < COUNT_OF(ends); i++) {
        assert_true(
            conflicts(DOCKET_RECEIVED, ends[i], step_on(DOCKET_ACCEPTED, -1, COURT_ACCEPTED)));
        assert_true(conflicts(DOCKET_RECEIVED, ends[i], step_on(DOCKET_FEE_PAID, -1, 0)));
        assert_false(conflicts(DOCKET_RECEIVED, ends[i], step_on(DOCKET_DECISION, 0, ends[i])));
    }
    assert_false(conflicts(DOCKET_RECEIVED, COURT_REFUSED, step_on(DOCKET_APPEAL, 5, 0)));
}

static void an_ended_case_is_not_tried_but_news_may_be_late(void **)
{
    static const enum court_filing_state ends[] = {COURT_CONCLUDED, COURT_WITHDRAWN,
                                                   COURT_DEEMED_WITHDRAWN};
    struct reported_step                 again = step_on(DOCKET_ACCEPTED, -30, COURT_ACCEPTED);
    for (size_t i = 0; i < COUNT_OF(ends); i++) {
        assert_true(conflicts(DOCKET_ACCEPTED, ends[i], step_on(DOCKET_HEARING, 9, 0)));
        assert_false(conflicts(DOCKET_ACCEPTED, ends[i], step_on(DOCKET_HEARING, -9, 0)));
        assert_true(conflicts(DOCKET_ACCEPTED, ends[i], step_on(DOCKET_DISMISSED, 9, 0)));
        assert_false(conflicts(DOCKET_ACCEPTED, ends[i], step_on(DOCKET_RELEASED, 9, 0)));
        assert_false(
            conflicts(DOCKET_ACCEPTED, ends[i], step_on(DOCKET_CONCLUDED, 9, COURT_CONCLUDED)));
        again.has_other_number = false;
        assert_false(conflicts(DOCKET_ACCEPTED, ends[i], again));
        again.has_other_number = true;
        assert_true(conflicts(DOCKET_ACCEPTED, ends[i], again));
    }
    assert_false(conflicts(DOCKET_RECEIVED, COURT_ACCEPTED, again));
}

static void a_case_does_not_end_in_two_ways(void **)
{
    const struct reported_step withdrawn = step_on(DOCKET_DECISION, -1, COURT_WITHDRAWN);
    const struct reported_step paid = step_on(DOCKET_FEE_PAID, -1, 0);
    assert_true(conflicts(DOCKET_ACCEPTED, COURT_CONCLUDED, withdrawn));
    assert_true(conflicts(DOCKET_ACCEPTED, COURT_DEEMED_WITHDRAWN, withdrawn));
    assert_true(conflicts(DOCKET_ACCEPTED, COURT_DEEMED_WITHDRAWN, paid));
    assert_false(conflicts(DOCKET_ACCEPTED, COURT_WITHDRAWN, paid));
    assert_false(conflicts(DOCKET_APPEAL, COURT_CONCLUDED, step_on(DOCKET_HEARING, 9, 0)));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_suit_that_ended_unregistered_has_no_case),
        cmocka_unit_test(an_ended_case_is_not_tried_but_news_may_be_late),
        cmocka_unit_test(a_case_does_not_end_in_two_ways)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
