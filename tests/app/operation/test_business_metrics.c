/* From what the database holds to indicators and their alarms. */
#include "app/operation/business_metrics.h"

#include "base/beijing.h"
#include "metric_fixture.h"
#include "store/litigation/filing.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"
#include "store/robot/robot_task.h"
#include "store/store_fixture.h"

enum { DAY_S = 24 * 3600, SENT_MAX = 200 };

static void send_to_log(uint64_t seq, uint64_t index, uint32_t count)
{
    DEFER(outbox_submission_fini) struct outbox_submission s = {.seq = seq, .count = count};
    struct outbox_row                                      rows[SENT_MAX];
    size_t                                                 n = 0;
    assert_ok(buf_add_str(&s.wire, "signed"));
    assert_ok(db_begin(db));
    assert_ok(outbox_next(db, rows, count, &n));
    assert_ok(outbox_store(db, &s, rows));
    assert_ok(outbox_answered(db, seq, index, count, 1500));
    assert_ok(db_commit(db));
}

static void publish_log(uint64_t size, int64_t at_ms)
{
    assert_ok(db_begin(db));
    assert_ok(record_mark_published(db, size, at_ms));
    assert_ok(db_commit(db));
}

static void measure_at(int64_t now_s, uint64_t *seen)
{
    assert_ok(update_chain_publishing_delay_metrics(db, (struct time){now_s, 0}, seen));
}

static void each_record_counts_once_and_the_oldest_that_waits_is_known(void **)
{
    uint64_t seen = UINT64_MAX;
    take_in_many(0, 153); /* received from second 1 on */
    send_to_log(1, 0, 1);
    publish_log(1, 900 * 1000); /* before the start, and so not counted */
    measure_at(300, &seen);
    assert_true(metrics_have("unpublished_oldest_seconds 298\n"));
    assert_false(metrics_have("alarm{code=\"publish_slow\""));

    send_to_log(2, 1, 2);
    send_to_log(3, 10, 150); /* behind the entries of another member */
    publish_log(3, 1800);
    measure_at(303, &seen);
    measure_at(303, &seen);
    assert_true(metrics_have("publish_seconds_count 2\n"));
    assert_true(metrics_have("alarm{code=\"publish_slow\",level=\"orange\",subject=\"unpub"));

    publish_log(160, 70 * 1000);
    measure_at(304, &seen);
    assert_true(metrics_have("unpublished_oldest_seconds 0\n"));
    assert_true(metrics_have("publish_seconds_bucket{le=\"60.000\"} 2\n"));
    assert_true(metrics_have("publish_seconds_count 152\n"));
    assert_true(metrics_have("alarm{code=\"publish_slow\",level=\"red\",subject=\"publish_s"));
}

static void add_ended_tasks(int64_t matter_id, enum robot_task_state state, int64_t at_s, int n)
{
    assert_ok(db_begin(db));
    for (int i = 0; i < n; i++) {
        DEFER(robot_task_fini) struct robot_task t = {.matter_id = matter_id,
                                                      .script_name = "ledger",
                                                      .state = state,
                                                      .ended_ms = at_s * 1000};
        assert_ok(buf_add_str(&t.encrypted_data, "sealed"));
        assert_ok(robot_task_add(db, &t));
    }
    assert_ok(db_commit(db));
}

static void a_handful_of_tasks_is_not_judged(void **)
{
    const struct time now = {100LL * DAY_S, 0};
    struct matter     m;
    assert_ok(db_begin(db));
    add_matter(1, &m);
    assert_ok(db_commit(db));
    add_ended_tasks(m.id, ROBOT_STOPPED, now.s - DAY_S - 1, 20);
    add_ended_tasks(m.id, ROBOT_CANCELLED, now.s, 20);
    add_ended_tasks(m.id, ROBOT_STOPPED, now.s, 2);
    add_ended_tasks(m.id, ROBOT_DONE, now.s, 7);
    assert_ok(update_usage_metrics(db, now));
    assert_false(metrics_have("robot_failures_ratio"));
    add_ended_tasks(m.id, ROBOT_DONE, now.s, 1);
    assert_ok(update_usage_metrics(db, now));
    assert_true(metrics_have("robot_failures_ratio 0.200000\n"));
    assert_true(metrics_have("alarm{code=\"robots_fail\",level=\"yellow\""));
}

/* With an account of the same name, which is disabled where the filing was given up. */
static void add_sent_filing(const char *name, const char *kind, enum filing_state state,
                            int64_t sent_s)
{
    DEFER(filing_fini) struct filing f = {.context = {.state = state, .sent_s = sent_s}};
    struct account a = {.role = ROLE_OFFICER, .person = "x", .branch = "x", .password = "x"};
    struct suit    s = {.state = SUIT_DRAFTED, .version = 1, .drafted_ms = 5};
    struct matter  m;
    a.is_disabled = state == FILING_DROPPED;
    (void)snprintf(a.name, sizeof a.name, "%s", name);
    (void)snprintf(s.reference, sizeof s.reference, "%s", name);
    (void)snprintf(f.reference, sizeof f.reference, "%s", name);
    (void)snprintf(f.kind, sizeof f.kind, "%s", kind);
    assert_ok(db_begin(db));
    add_matter((uint64_t)name[0], &m);
    assert_ok(account_add(db, &a));
    s.matter_id = f.matter_id = m.id;
    s.drafted_by = f.filed_by = a.id;
    assert_ok(suit_add(db, &s));
    f.suit_id = s.id;
    assert_ok(buf_add_str(&f.sealed, "sealed"));
    assert_ok(filing_add(db, &f));
    assert_ok(db_commit(db));
}

static void a_year_has_the_suits_that_a_court_received_in_it(void **)
{
    const struct time new_year = beijing_midnight((struct date){2027, 1, 1});
    add_sent_filing("a", "first_instance", FILING_FILED, new_year.s - 1);
    add_sent_filing("b", "first_instance", FILING_FILED, new_year.s);
    add_sent_filing("c", "first_instance", FILING_DROPPED, new_year.s);
    add_sent_filing("d", "withdrawal", FILING_FILED, new_year.s);
    assert_ok(update_usage_metrics(db, time_add_s(new_year, 60)));
    assert_true(metrics_have("suits_year 1\n"));
    assert_true(metrics_have("users 3\n"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(each_record_counts_once_and_the_oldest_that_waits_is_known),
        STORE_TEST(a_handful_of_tasks_is_not_judged),
        STORE_TEST(a_year_has_the_suits_that_a_court_received_in_it),
    };
    RUN_TESTS(tests);
}
