/* Counting requests against budgets. Each test has its own hour, because the counts are global. */
#include "api/rate_limiter.h"

#include <stdio.h>

#include "check.h"

static enum rate_limit_verdict ask_once(enum budget_kind kind, const char *spender, int64_t now_s)
{
    DEFER(rate_limiter_release_request) struct rate_limit_reservation pass = {0};
    int64_t                                                           wait_s;
    return rate_limiter_admit_request(
        &(struct rate_limit_request){kind, bytes_str(spender), 0, now_s}, &pass, &wait_s);
}

static void a_budget_returns_with_the_next_period(void **)
{
    const struct budget *b = budget_of(BUDGET_ARCHIVE);
    for (int i = 0; i < b->requests; i++)
        assert_int_equal(ask_once(BUDGET_ARCHIVE, "a", 100000), BUDGET_GRANTED);
    assert_int_equal(ask_once(BUDGET_ARCHIVE, "a", 100000 + b->period_s - 1), BUDGET_TOO_OFTEN);
    assert_int_equal(ask_once(BUDGET_ARCHIVE, "b", 100000), BUDGET_GRANTED);
    assert_int_equal(ask_once(BUDGET_PAPER, "a", 100000), BUDGET_GRANTED);
    assert_int_equal(ask_once(BUDGET_ARCHIVE, "a", 100000 + b->period_s), BUDGET_GRANTED);
}

static void strangers_cannot_displace_a_persons_count(void **)
{
    const struct budget *b = budget_of(BUDGET_STRANGER_READ);
    char                 address[32];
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

static void memory_is_shared_and_given_back(void **)
{
    struct rate_limit_reservation held = {0}, second = {0};
    int64_t                       wait_s;
    struct rate_limit_request     r = {BUDGET_UPLOAD, BYTES_LIT("d"),
                                       budget_of(BUDGET_UPLOAD)->held_bytes / 2, 300000};
    assert_int_equal(rate_limiter_admit_request(&r, &held, &wait_s), BUDGET_GRANTED);
    r.memory_bytes = 1;
    assert_int_equal(rate_limiter_admit_request(&r, &second, &wait_s), BUDGET_NO_MEMORY);
    r.caller_id = bytes_str("e");
    assert_int_equal(rate_limiter_admit_request(&r, &second, &wait_s), BUDGET_GRANTED);
    rate_limiter_release_request(&second);
    r.memory_bytes = held.bytes;
    assert_int_equal(rate_limiter_admit_request(&r, &second, &wait_s), BUDGET_NO_MEMORY);
    rate_limiter_release_request(&held);
    assert_int_equal(rate_limiter_admit_request(&r, &second, &wait_s), BUDGET_GRANTED);
    rate_limiter_release_request(&second);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_budget_returns_with_the_next_period),
                                       cmocka_unit_test(strangers_cannot_displace_a_persons_count),
                                       cmocka_unit_test(memory_is_shared_and_given_back)};
    RUN_TESTS(tests);
}
