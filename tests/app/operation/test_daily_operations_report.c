/* Which day's report is due when, and what a day's tally makes of several processes. */
#include "app/operation/daily_operations_report.h"

#include "app/bank_fixture.h"
#include "app/operation/daily_metric_totals.h"
#include "host/json_ref.h"
#include "host/metric_registry.h"
#include "store/operation/metric_queries.h"

/* "2027-03-01T00:10:00" */
static struct time time_in_beijing(const char *when)
{
    char        text[TIME_TEXT_SIZE];
    struct time t;
    (void)snprintf(text, sizeof text, "%s+08:00", when);
    assert_ok(time_decode(bytes_str(text), &t));
    return t;
}

static int count_reports_made(struct daily_report_state *d, struct db *db, const char *when)
{
    int         n = 0;
    enum gz_err e;
    while ((e = daily_report_store_next_as_evidence(d, db, time_in_beijing(when))) == GZ_OK) n++;
    assert_err(e, GZ_MISSING);
    return n;
}

static void each_day_has_one_report_from_ten_past_midnight_on(void **)
{
    struct bank_fixture       f;
    struct daily_report_state d = {.bank = &f.bank};
    struct date               last;
    fixture_init(&f);
    f.bank.folder = f.folder;
    assert_ok(daily_report_load_saved_metrics(&d));
    assert_ok(daily_report_sample_metrics(&d, time_in_beijing("2027-02-27T23:59:00")));
    assert_int_equal(count_reports_made(&d, f.db, "2027-02-27T23:59:00"), 0);
    assert_int_equal(count_reports_made(&d, f.db, "2027-02-28T00:09:59"), 0);
    assert_int_equal(count_reports_made(&d, f.db, "2027-02-28T00:10:00"), 1);
    daily_report_state_fini(&d); /* as in a crash: its file still has that day */

    assert_ok(daily_report_load_saved_metrics(&d));
    assert_int_equal(count_reports_made(&d, f.db, "2027-02-28T12:00:00"), 0);
    assert_int_equal(count_reports_made(&d, f.db, "2027-03-03T00:05:00"), 2);
    assert_ok(last_daily_report_date(f.db, (struct date){2030, 1, 1}, &last));
    assert_true(last.month == 3 && last.day == 1);
    assert_int_equal(count_reports_made(&d, f.db, "2027-03-01T12:00:00"), 0); /* a clock set back */
    assert_int_equal(json_object_size(d.days.object), 0);
    daily_report_state_fini(&d);
    fixture_fini(&f);
}

static void a_day_has_what_happened_on_it(void **)
{
    DEFER(json_unref) json_t *day = json_object();
    metric_add(METRIC_SIGN_IN_FAILURES, "bank", "", 5);
    DEFER(json_unref) json_t *yesterday = take_metrics_and_alarms_sample();
    metric_add(METRIC_SIGN_IN_FAILURES, "bank", "", 2);
    metric_set(METRIC_USERS, "", 9);
    DEFER(json_unref) json_t *morning = take_metrics_and_alarms_sample();
    metric_set(METRIC_USERS, "", 8);
    DEFER(json_unref) json_t *evening = take_metrics_and_alarms_sample();
    assert_ok(daily_metric_totals_add_sample(day, yesterday, morning));
    assert_ok(daily_metric_totals_add_sample(day, morning, evening));
    DEFER(json_unref) json_t *wanted = json_pack(
        "{s:{s:i, s:i}, s:{s:i, s:i, s:i, s:i}}", "sign_in_failures_total:bank", "decimals", 0,
        "growth", 2, "users", "decimals", 0, "last", 8, "least", 8, "most", 9);
    assert_true(json_equal(json_object_get(day, "indicators"), wanted));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_day_has_one_report_from_ten_past_midnight_on),
        cmocka_unit_test(a_day_has_what_happened_on_it),
    };
    RUN_TESTS(tests);
}
