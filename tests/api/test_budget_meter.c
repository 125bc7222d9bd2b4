/* Counting requests against budgets. Each test has its own hour, because the counts are global. */
#include "api/budget_meter.h"

#include <stdio.h>

#include "check.h"

static enum budget_verdict ask_once(enum budget_kind kind, const char *spender, int64_t now_s)
{
    DEFER(budget_meter_leave) struct budget_pass pass = {0};
    int64_t                                      wait_s;
    return budget_meter_enter(&(struct budget_request){kind, bytes_str(spender), 0, now_s}, &pass,
                              &wait_s);
}

static void a_budget_returns_with_the_next_period(void **state)
{
    const struct budget *b = budget_of(BUDGET_ARCHIVE);
    (void)state;
    for (int i = 0; i < b->requests; i++)
        assert_int_equal(ask_once(BUDGET_ARCHIVE, "a", 100000), BUDGET_GRANTED);
    assert_int_equal(ask_once(BUDGET_ARCHIVE, "a", 100000 + b->period_s - 1), BUDGET_TOO_OFTEN);
    assert_int_equal(ask_once(BUDGET_ARCHIVE, "b", 100000), BUDGET_GRANTED);
    assert_int_equal(ask_once(BUDGET_PAPER, "a", 100000), BUDGET_GRANTED);
    assert_int_equal(ask_once(BUDGET_ARCHIVE, "a", 100000 + b->period_s), BUDGET_GRANTED);
}

static void strangers_cannot_displace_a_persons_count(void **state)
{
    const struct budget *b = budget_of(BUDGET_STRANGER_READ);
    char                 address[32];
    (void)state;
    while (ask_once(BUDGET_SIGN_IN, "c", 200000) == BUDGET_GRANTED) continue;
    for (int minute = 0, n = 0; minute < 30; minute++) {
        int granted = 0;
        for (int i = 0; i < b->requests_of_all + 10; i++) {
            (void)snprintf(address, sizeof address, "%d", n++);
            granted +=
                ask_once(BUDGET_STRANGER_READ, address, 200000 + 60 * minute) == BUDGET_GRANTED;
        }
        assert_int_equal(granted, b->requests_of_all);
    }
    assert_int_equal(ask_once(BUDGET_SIGN_IN, "c", 201800), BUDGET_TOO_OFTEN);
}

static void memory_is_shared_and_given_back(void **state)
{
    struct budget_pass    held = {0}, second = {0};
    int64_t               wait_s;
    struct budget_request r = {BUDGET_UPLOAD, BYTES_LIT("d"), budget_of(BUDGET_UPLOAD)->held_bytes,
                               300000};
    (void)state;
    assert_int_equal(budget_meter_enter(&r, &held, &wait_s), BUDGET_GRANTED);
    r.spender = bytes_str("e");
    r.bytes = 1;
    assert_int_equal(budget_meter_enter(&r, &second, &wait_s), BUDGET_NO_MEMORY);
    budget_meter_leave(&held);
    assert_int_equal(budget_meter_enter(&r, &second, &wait_s), BUDGET_GRANTED);
    budget_meter_leave(&second);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_budget_returns_with_the_next_period),
                                       cmocka_unit_test(strangers_cannot_displace_a_persons_count),
                                       cmocka_unit_test(memory_is_shared_and_given_back)};
    RUN_TESTS(tests);
}
