/* Periods end on working days, and a year without its calendar says so. */
#include "base/beijing.h"
#include "litigation/working_day_calendar.h"

#include <stdio.h>

#include "check.h"

static struct date day(const char *text)
{
    struct date d = {0};
    assert_ok(date_decode(bytes_str(text), &d));
    return d;
}

/* "2026-12-28", with " ?" where it is provisional. */
static const char *text_of(struct working_day_date w)
{
    static char out[DATE_TEXT_SIZE + 2];
    char        date[DATE_TEXT_SIZE];
    (void)snprintf(out, sizeof out, "%s%s", date_encode(w.date, date),
                   w.is_provisional ? " ?" : "");
    return out;
}

static void a_period_ends_on_a_working_day(void **)
{
    static const struct {
        const char *from;
        int         days;
        const char *last;
    } cases[] = {
        {"2026-12-21", 7, "2026-12-28"}, /* seven days to accept: Monday to Monday */
        {"2026-12-19", 7, "2026-12-28"}, /* the last is a Saturday */
        {"2026-12-20", 7, "2026-12-28"}, /* a Sunday */
        {"2026-02-08", 7, "2026-02-24"}, /* the first day of Spring Festival: behind all of it */
        {"2026-02-07", 7, "2026-02-14"}, /* a Saturday that is worked */
        {"2026-09-13", 7, "2026-09-20"}, /* a Sunday that is worked */
        {"2025-09-24", 7, "2025-10-09"}, /* National Day with Mid-Autumn */
        {"2026-09-18", 7, "2026-09-28"},   {"2026-10-03", 7, "2026-10-10"},
        {"2026-12-24", 8, "2027-01-04"}, /* over the end of the year */
        {"2026-02-13", 15, "2026-02-28"},  {"2025-12-31", 1, "2026-01-04"},
        {"2026-12-21", 1, "2026-12-22"},   {"2026-12-25", 1, "2026-12-28"},
        {"2024-02-21", 8, "2024-02-29 ?"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        assert_string_equal(
            text_of(period_end_moved_to_working_day(day(cases[i].from), cases[i].days)),
            cases[i].last);
    assert_string_equal(text_of(first_working_day_on_or_after(day("2026-12-21"))), "2026-12-21");
    assert_string_equal(text_of(first_working_day_on_or_after(day("2026-12-26"))), "2026-12-28");
}

static void without_a_calendar_only_weekends_rest(void **)
{
    assert_true(holidays_are_known_for_year(2025) && holidays_are_known_for_year(2026));
    assert_false(holidays_are_known_for_year(2024) || holidays_are_known_for_year(2099));
    assert_string_equal(text_of(first_working_day_on_or_after(day("2099-10-01"))), "2099-10-01 ?");
    assert_string_equal(text_of(first_working_day_on_or_after(day("2099-10-03"))), "2099-10-05 ?");
    assert_string_equal(text_of(first_working_day_on_or_after(day("1969-12-27"))), "1969-12-29 ?");
}

/* What the rows say of themselves: in order, in their year, and worked days are weekend days. */
static void the_data_are_in_order(void **state)
{
    enum { YEAR, REST, WORKED };
    static const struct {
        int         what, year;
        const char *first, *last;
    } rows[] = {
#define REST_YEAR(year, announced, source) {YEAR, year, NULL, NULL},
#define REST_DAYS(first, last, name)       {REST, 0, first, last},
#define WORKED_DAY(day)                    {WORKED, 0, day, day},
#include "../../data/legal/rest-days.tbl"
    };
    int     year = 0;
    int64_t before = 0;
    (void)state;
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        if (rows[i].what == YEAR) {
            assert_true(rows[i].year > year);
            year = rows[i].year;
            continue;
        }
        const struct date first = day(rows[i].first), last = day(rows[i].last);
        const int64_t     weekday = (date_to_days(first) + 4) % 7;
        assert_true(first.year == year && last.year == year);
        assert_true(date_to_days(first) > before && date_to_days(last) >= date_to_days(first));
        if (rows[i].what == WORKED) assert_true(weekday == 0 || weekday == 6);
        before = date_to_days(last);
    }
}

static void a_day_begins_at_midnight_in_beijing(void **)
{
    static const struct {
        const char *time, *day;
    } cases[] = {{"2026-12-21T23:59:59.999+08:00", "2026-12-21"},
                 {"2026-12-21T16:00:00Z", "2026-12-22"},
                 {"1969-12-31T15:59:59Z", "1969-12-31"},
                 {"1969-12-31T16:00:00Z", "1970-01-01"},
                 {"1960-01-01T00:00:00+08:00", "1960-01-01"}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct time t;
        char        text[DATE_TEXT_SIZE];
        assert_ok(time_decode(bytes_str(cases[i].time), &t));
        assert_string_equal(date_encode(date_in_beijing(t), text), cases[i].day);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_period_ends_on_a_working_day),
        cmocka_unit_test(without_a_calendar_only_weekends_rest),
        cmocka_unit_test(the_data_are_in_order),
        cmocka_unit_test(a_day_begins_at_midnight_in_beijing),
    };
    RUN_TESTS(tests);
}
