/* Thresholds at their edges, and what a window remembers. */
#include "compliance/metric_alarm_thresholds.h"

#include "check.h"

enum { DAY_S = 24 * 3600, START_MS = 1000 * 1000 };
#define GIB (UINT64_C(1) << 30)

static void gauges_at_their_thresholds(void **)
{
    assert_int_equal(metric_alarm_level_of(METRIC_UNPUBLISHED_OLDEST, 300), ALARM_NONE);
    assert_int_equal(metric_alarm_level_of(METRIC_UNPUBLISHED_OLDEST, 301), ALARM_ORANGE);
    assert_int_equal(metric_alarm_level_of(METRIC_UNPUBLISHED_OLDEST, 3601), ALARM_RED);
    assert_int_equal(metric_alarm_level_of(METRIC_EXPIRES, (int64_t)181 * DAY_S), ALARM_NONE);
    assert_int_equal(metric_alarm_level_of(METRIC_EXPIRES, (int64_t)180 * DAY_S), ALARM_YELLOW);
    assert_int_equal(metric_alarm_level_of(METRIC_EXPIRES, -1), ALARM_RED);
    assert_int_equal(metric_alarm_level_of(METRIC_USERS, INT64_MAX), ALARM_NONE);
}

static void a_disk_is_full_by_share_and_by_size(void **)
{
    assert_int_equal(metric_disk_space_alarm_level(100 * GIB, 10000 * GIB), ALARM_NONE);
    assert_int_equal(metric_disk_space_alarm_level(1 * GIB, 2 * GIB), ALARM_NONE);
    assert_int_equal(metric_disk_space_alarm_level(49 * GIB, 10000 * GIB), ALARM_YELLOW);
    assert_int_equal(metric_disk_space_alarm_level(4 * GIB, 40 * GIB), ALARM_ORANGE);
    assert_int_equal(metric_disk_space_alarm_level(5 * GIB, 200 * GIB), ALARM_ORANGE);
    assert_int_equal(metric_disk_space_alarm_level(5 * GIB - 1, 200 * GIB), ALARM_RED);
    assert_int_equal(metric_disk_space_alarm_level(0, 0), ALARM_NONE);
}

static void observe_times(struct metric_window *w, enum metric m, uint64_t value, unsigned times)
{
    while (times-- > 0) metric_window_add(w, m, value, START_MS);
}

static void a_percentile_forgives_one_in_a_hundred(void **)
{
    const enum metric    m = METRIC_PUBLISH_SECONDS;
    struct metric_window w = {0};
    observe_times(&w, m, 61000, 1);
    assert_int_equal(metric_window_alarm_level(&w, m, START_MS), ALARM_NONE);
    observe_times(&w, m, 5000, 99);
    assert_int_equal(metric_window_alarm_level(&w, m, START_MS), ALARM_NONE);
    observe_times(&w, m, 5001, 1);
    assert_int_equal(metric_window_alarm_level(&w, m, START_MS), ALARM_ORANGE);
    observe_times(&w, m, 61000, 1);
    assert_int_equal(metric_window_alarm_level(&w, m, START_MS + 295 * 1000), ALARM_RED);
    assert_int_equal(metric_window_alarm_level(&w, m, START_MS + 300 * 1000), ALARM_NONE);
}

static void counts_and_shares_within_their_window(void **)
{
    struct metric_window failures = {0}, errors = {0};
    observe_times(&failures, METRIC_SIGN_IN_FAILURES, 1, 20);
    assert_int_equal(metric_window_alarm_level(&failures, METRIC_SIGN_IN_FAILURES, START_MS),
                     ALARM_ORANGE);
    metric_window_add(&failures, METRIC_SIGN_IN_FAILURES, 1, START_MS + 600 * 1000);
    assert_int_equal(metric_window_value(&failures, METRIC_SIGN_IN_FAILURES, START_MS + 600 * 1000),
                     1);
    observe_times(&errors, METRIC_HTTP_ERRORS, 1, 10);
    assert_int_equal(metric_window_alarm_level(&errors, METRIC_HTTP_ERRORS, START_MS), ALARM_NONE);
    observe_times(&errors, METRIC_HTTP_ERRORS, 0, 190);
    assert_int_equal(metric_window_value(&errors, METRIC_HTTP_ERRORS, START_MS), 50000);
    assert_int_equal(metric_window_alarm_level(&errors, METRIC_HTTP_ERRORS, START_MS),
                     ALARM_ORANGE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(gauges_at_their_thresholds),
        cmocka_unit_test(a_disk_is_full_by_share_and_by_size),
        cmocka_unit_test(a_percentile_forgives_one_in_a_hundred),
        cmocka_unit_test(counts_and_shares_within_their_window),
    };
    RUN_TESTS(tests);
}
