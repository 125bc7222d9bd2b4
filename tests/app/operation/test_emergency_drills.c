/* Which reports of drills are recorded, and from when the age of each counts. */
#include "app/operation/emergency_drills.h"

#include "app/bank_fixture.h"
#include "base/beijing.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "metric_fixture.h"

enum { DAY_S = 24 * 3600, FIRST_START_S = 1800000000 };

static struct time time_of_day(int day)
{
    return (struct time){FIRST_START_S + (int64_t)day * DAY_S, 0};
}

/* It is handed in on day 400. */
static enum gz_err record_drill(struct bank_fixture *f, const char *name, int day, json_t *passed)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(buf_fini) struct buf text = {0};
    char                       at[TIME_TEXT_SIZE];
    DEFER(json_unref) json_t  *report =
        json_pack("{ss ss ss so}", "type", "guzheng/drill/v1", "name", name, "ended_at",
                  time_encode(time_of_day(day), BEIJING_MINUTES, at), "passed", passed);
    assert_ok(json_add_text(report, &text));
    const enum gz_err e =
        drill_store_report_as_evidence(&f->bank, f->db, buf_bytes(&text), time_of_day(400), &why);
    assert_true((e == GZ_OK) == (why.n == 0));
    return e;
}

/* Each time as a process that has just started. */
static void measure_on_day(struct bank_fixture *f, int day)
{
    struct file_backed_json kept;
    assert_ok(file_backed_json_open(f->folder, "drills.json", &kept));
    assert_ok(drills_update_time_since_pass_metric(f->db, &kept, time_of_day(day)));
    file_backed_json_close(&kept);
}

static bool is_overdue(const char *name)
{
    char line[128];
    (void)snprintf(line, sizeof line,
                   "alarm{code=\"drill_due\",level=\"orange\",subject=\"drill_age_seconds:%s\"",
                   name);
    return metrics_have(line);
}

static void only_a_drill_that_is_passed_makes_it_young(void **)
{
    struct bank_fixture f;
    fixture_init(&f);
    measure_on_day(&f, 0);
    measure_on_day(&f, 335);
    assert_true(metrics_have("drill_age_seconds{name=\"disk-full\"} 28944000\n"));
    assert_false(metrics_have("alarm{code=\"drill_due\""));
    measure_on_day(&f, 336);
    assert_true(metrics_have("alarm{code=\"drill_due\",level=\"yellow\""));

    assert_ok(record_drill(&f, "court-away", 399, json_true()));
    assert_ok(record_drill(&f, "court-away", 10, json_true())); /* an old one, brought late */
    assert_ok(record_drill(&f, "disk-full", 399, json_false()));
    assert_ok(record_drill(&f, "disk-full-2", 399, json_true()));
    measure_on_day(&f, 400);
    assert_true(metrics_have("drill_age_seconds{name=\"court-away\"} 86400\n"));
    assert_true(metrics_have("drill_age_seconds{name=\"disk-full\"} 34560000\n"));
    assert_true(is_overdue("disk-full"));
    assert_true(is_overdue("exit"));
    assert_false(is_overdue("court-away"));
    fixture_fini(&f);
}

static void what_is_no_new_report_is_refused(void **)
{
    struct bank_fixture f;
    fixture_init(&f);
    assert_ok(record_drill(&f, "key-stolen", 400, json_true()));
    assert_err(record_drill(&f, "key-stolen", 400, json_true()), GZ_CONFLICT);
    assert_err(record_drill(&f, "key-stolen", 401, json_true()), GZ_MALFORMED);
    assert_err(record_drill(&f, "key-stolen", 1, json_string("true")), GZ_MALFORMED);
    assert_err(record_drill(&f, "key-stolen:9", 1, json_true()), GZ_MALFORMED);
    assert_err(record_drill(&f, "", 1, json_true()), GZ_MALFORMED);
    fixture_fini(&f);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_drill_that_is_passed_makes_it_young),
        cmocka_unit_test(what_is_no_new_report_is_refused),
    };
    RUN_TESTS(tests);
}
