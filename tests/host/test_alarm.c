/* The alarms of a process: subjects, a neighbour's, metrics, and the files in its folder. The state
 * is the process's, so each test has codes of its own. */
#include "host/alarm.h"

#include <errno.h>

#include "folder_fixture.h"
#include "host/alarm_persistence.h"
#include "host/metric_registry.h"

/* Its level is ALARM_NONE where it does not stand. */
static struct alarm find_standing(enum alarm_code code, const char *subject)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    assert_ok(alarm_list_init(&list));
    for (size_t i = 0; i < list.n; i++)
        if (list.alarms[i].code == code && strcmp(list.alarms[i].subject, subject) == 0)
            return list.alarms[i];
    return (struct alarm){0};
}

static bool metrics_have(const char *line)
{
    DEFER(buf_fini) struct buf text = {0};
    assert_ok(metric_write_all_prometheus(&text));
    return contains(buf_bytes(&text), bytes_str(line));
}

static void each_subject_has_its_own_cause(void **)
{
    alarm_raise_only_for_subjects(ALARM_COURT_AWAY, (const char *const[]){"court.a", "court.b"}, 2);
    alarm_raise_only_for_subjects(ALARM_COURT_AWAY, (const char *const[]){"court.b"}, 1);
    alarm_pulse(ALARM_COSIGN_LATE, "a \"b\"\n", "test", "refused");
    alarm_end_resolved_alarms(ALARM_QUIET_MS);
    assert_true(metrics_have(
        "guzheng_alarm{code=\"court_away\",level=\"orange\",subject=\"court.a\"} 1\n"));
    assert_true(metrics_have("subject=\"a__b__\"} 1\n"));
    alarm_end_resolved_alarms(0);
    assert_false(metrics_have("court.a") || metrics_have("cosign_late"));
    assert_int_equal(find_standing(ALARM_COURT_AWAY, "court.b").cause, ALARM_ORANGE);
    assert_int_equal(alarm_get_transition_counts(ALARM_COURT_AWAY).ended, 1);
}

static void too_many_subjects_share_one(void **)
{
    for (int i = 0; i < 3 * ALARM_SUBJECTS_MAX; i++) {
        char subject[16];
        (void)snprintf(subject, sizeof subject, "file-%d", i);
        alarm_raise(ALARM_INTAKE_FAILS, subject, "test", "failed");
    }
    assert_int_equal(alarm_get_transition_counts(ALARM_INTAKE_FAILS).raised,
                     ALARM_SUBJECTS_MAX + 1);
    alarm_clear(ALARM_INTAKE_FAILS, NULL);
    alarm_end_resolved_alarms(0);
    assert_false(metrics_have("intake_fails"));
}

static void a_neighbours_alarm_ends_when_it_ends_there(void **)
{
    struct alarm theirs = {
        .code = ALARM_KEY_MISUSED, .subject = "node", .level = ALARM_RED, .cause = ALARM_RED};
    alarm_import_from_chain_node_process(&(struct alarm_list){1, &theirs});
    alarm_clear(ALARM_KEY_MISUSED, NULL);
    assert_ok(alarm_mark_acknowledged(ALARM_KEY_MISUSED, "node", "周宁"));
    alarm_end_resolved_alarms(0);
    assert_int_equal(find_standing(ALARM_KEY_MISUSED, "node").cause, ALARM_RED);
    alarm_import_from_chain_node_process(&(struct alarm_list){0, &theirs});
    alarm_end_resolved_alarms(0);
    assert_false(metrics_have("key_misused"));
}

static void a_metric_over_its_threshold_is_an_alarm(void **)
{
    metric_set(METRIC_EXPIRES, "licence", -5);
    metric_set(METRIC_FUND, "", -5);
    for (int i = 0; i < 250; i++) metric_add(METRIC_HTTP_SECONDS, "bank", "GET /a", 20);
    for (int i = 0; i < 50; i++) metric_add(METRIC_HTTP_SECONDS, "bank", "GET /b", 1500);
    metric_check_thresholds();
    assert_int_equal(find_standing(ALARM_EXPIRING, "expires_seconds:licence").level, ALARM_RED);
    assert_int_equal(find_standing(ALARM_PAGE_SLOW, "http_seconds:bank").level, ALARM_YELLOW);
    assert_true(metrics_have("\nguzheng_fund_yuan -0.05\n"));
    assert_true(metrics_have("_bucket{side=\"bank\",route=\"GET /b\",le=\"1.000\"} 0\n"));
    assert_true(metrics_have("_sum{side=\"bank\",route=\"GET /b\"} 75.000\n"));
    metric_unset(METRIC_EXPIRES, "licence");
    alarm_end_resolved_alarms(0);
    assert_false(metrics_have("expir"));
}

static void a_note_that_is_not_kept_ends_nothing(void **)
{
    struct alarm_operator_note note = {ALARM_FILING_WRONG, NULL, "周宁", "登录密码：Abc12345"};
    assert_ok(alarm_persistence_start(folder));
    assert_false(exists(in_folder("alarms.json")));
    file_fault_set(FILE_FAULT_WRITE, 0, ENOSPC);
    alarm_raise(ALARM_FILING_WRONG, "", "test", "refused");
    assert_int_equal(alarm_acknowledge_with_note(&note), GZ_MALFORMED);
    note.text = "已向法院核实";
    assert_int_equal(alarm_acknowledge_with_note(&note), GZ_IO);
    file_fault_set(FILE_FAULT_NONE, 0, 0);
    alarm_persistence_retry_save();
    assert_true(file_contains(in_folder("alarms.json"), BYTES_LIT("filing_wrong")));
    assert_ok(alarm_acknowledge_with_note(&note));
    assert_false(file_contains(in_folder("alarms.json"), BYTES_LIT("filing_wrong")));
    assert_true(file_contains(in_folder("alarm-notes.jsonl"), bytes_str(note.text)));
    assert_int_equal(alarm_acknowledge_with_note(&note), GZ_MISSING);
}

static void a_damaged_file_is_itself_an_alarm(void **)
{
    assert_ok(file_create(in_folder("alarms.json"), BYTES_LIT("[{\"code\":"), 0600));
    assert_ok(alarm_persistence_start(folder));
    assert_int_equal(find_standing(ALARM_EVIDENCE_NOT_KEPT, "alarms.json").level, ALARM_RED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        FOLDER_TEST(each_subject_has_its_own_cause),
        FOLDER_TEST(too_many_subjects_share_one),
        FOLDER_TEST(a_neighbours_alarm_ends_when_it_ends_there),
        FOLDER_TEST(a_metric_over_its_threshold_is_an_alarm),
        FOLDER_TEST(a_note_that_is_not_kept_ends_nothing),
        FOLDER_TEST(a_damaged_file_is_itself_an_alarm),
    };
    RUN_TESTS(tests);
}
