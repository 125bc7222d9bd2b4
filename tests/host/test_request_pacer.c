/* Requests wait only as long as the limit per second demands. */
#include "check.h"
#include "host/request_pacer.h"

static void a_request_over_the_limit_waits_for_the_oldest_to_expire(void **)
{
    struct request_pacer p = {0};
    assert_int_equal(request_pacer_reserve(&p, 2, 0), 0);
    assert_int_equal(request_pacer_reserve(&p, 2, 300), 0);
    assert_int_equal(request_pacer_reserve(&p, 2, 400), 600);
    assert_int_equal(request_pacer_reserve(&p, 2, 400), 900);
    assert_int_equal(request_pacer_reserve(&p, 2, 400), 1600);
    assert_int_equal(request_pacer_reserve(&p, 2, 5000), 0);
}

static void a_changed_limit_counts_the_earlier_requests(void **)
{
    struct request_pacer p = {0};
    for (int64_t ms = 0; ms < 3; ms++) assert_int_equal(request_pacer_reserve(&p, 3, ms), 0);
    assert_int_equal(request_pacer_reserve(&p, 4, 10), 0);
    assert_int_equal(request_pacer_reserve(&p, 2, 10), 992);
}

static void the_highest_limit_holds_for_many_seconds(void **)
{
    struct request_pacer p = {0};
    for (int i = 0; i < 3 * PACED_PER_SECOND_MAX; i++)
        assert_int_equal(request_pacer_reserve(&p, PACED_PER_SECOND_MAX, 7),
                         i / PACED_PER_SECOND_MAX * 1000);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_request_over_the_limit_waits_for_the_oldest_to_expire),
        cmocka_unit_test(a_changed_limit_counts_the_earlier_requests),
        cmocka_unit_test(the_highest_limit_holds_for_many_seconds),
    };
    RUN_TESTS(tests);
}
