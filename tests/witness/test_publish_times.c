#include "witness/publish_times.h"

#include "check.h"

enum { HOUR = 500000, NOW_S = HOUR * 3600 };

static void it_measures_from_taken_to_cosigned(void **)
{
    struct publish_times p = {0};
    publish_times_taken(&p, 100, 0); /* was there already */
    publish_times_taken(&p, 101, 1000);
    publish_times_taken(&p, 104, 1500);
    publish_times_cosigned(&p, 100, 1600, NOW_S);
    assert_int_equal(get_cosigning_delay_stats_of_hour(&p, HOUR).entries, 0);
    publish_times_cosigned(&p, 104, 2000, NOW_S);
    const struct hourly_cosigning_delay_stats h = get_cosigning_delay_stats_of_hour(&p, HOUR);
    assert_int_equal(h.entries, 4);
    assert_int_equal(h.total_ms, 1000 + 3 * 500);
    assert_int_equal(h.worst_ms, 1000);
    publish_times_cosigned(&p, 104, 9000, NOW_S); /* later cosignatures of the same */
    assert_int_equal(get_cosigning_delay_stats_of_hour(&p, HOUR).worst_ms, 1000);
}

static void a_day_later_an_hour_begins_anew(void **)
{
    struct publish_times p = {0};
    publish_times_taken(&p, 1, 0);
    publish_times_taken(&p, 2, 0);
    publish_times_cosigned(&p, 2, 700, NOW_S);
    assert_int_equal(get_cosigning_delay_stats_of_hour(&p, HOUR + PUBLISH_HOURS).entries, 0);
    publish_times_taken(&p, 3, 1000);
    publish_times_cosigned(&p, 3, 1100, NOW_S + PUBLISH_HOURS * 3600);
    assert_int_equal(get_cosigning_delay_stats_of_hour(&p, HOUR + PUBLISH_HOURS).worst_ms, 100);
    assert_int_equal(get_cosigning_delay_stats_of_hour(&p, HOUR).entries, 0);
}

static void what_waits_beyond_its_room_is_left_out(void **)
{
    struct publish_times p = {0};
    for (uint64_t size = 1; size <= PUBLISH_WAITING_MAX + 10; size++)
        publish_times_taken(&p, size, (int64_t)size);
    publish_times_cosigned(&p, UINT64_MAX, 5000, NOW_S);
    assert_int_equal(get_cosigning_delay_stats_of_hour(&p, HOUR).entries, PUBLISH_WAITING_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(it_measures_from_taken_to_cosigned),
                                       cmocka_unit_test(a_day_later_an_hour_begins_anew),
                                       cmocka_unit_test(what_waits_beyond_its_room_is_left_out)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
