/* When a robot may go to a court's site, how often, and when a task comes up again: at instants
 * that the test names, in the calendar of data/legal/rest-days.tbl. */
#include "app/robot/robot_worker_api.h"
#include "app/robot/robot_step_and_file_storage.h"

#include "app/bank_fixture.h"
#include "app/robot/robot_accounts_and_permissions.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "log/comeback.h"
#include "store/evidence/matter.h"
#include "store/litigation/filing.h"
#include "store/litigation/website_filing.h"
#include "store/litigation/suit_table.h"

#define SITE     "法院立案网站"
#define LEDGER   "信贷台账"
#define CONTRACT "L1"

static struct bank_fixture       f;
static struct robot_task_context office;
static struct flow_library      *flows;

static struct time time_of(const char *text)
{
    struct time t;
    assert_ok(time_decode(bytes_str(text), &t));
    return t;
}

static struct time seconds_after(struct time t, int64_t s)
{
    t.s += s;
    return t;
}

static void permit_site(int opens, int closes, bool is_every_day, uint64_t per_hour)
{
    struct robot_website_permission p = {.system = SITE,
                                         .permit_reference = "1号",
                                         .entered_by = "test",
                                         .from_minute = opens,
                                         .until_minute = closes,
                                         .is_every_day = is_every_day,
                                         .visits_per_hour = per_hour};
    assert_ok(robot_store_permit_for_court_website(&office, &p));
}

/* words: part of what people are told; NULL: the robot may go. */
static void assert_may(const char *flow, const char *when, const char *words)
{
    DEFER(buf_fini) struct buf why = {0};
    bool                       may;
    assert_ok(
        robot_may_start_script(&office, flow_library_find(flows, flow), time_of(when), &may, &why));
    assert_ok(buf_add_byte(&why, 0));
    if (may != (words == NULL) || (words != NULL && strstr((const char *)why.p, words) == NULL))
        fail_msg("%s at %s: %s", flow, when, (const char *)why.p);
}

/* --- permission ------------------------------------------------------------------------------- */

static void without_the_courts_word_nobody_goes(void **)
{
    assert_may("court-filing", "2026-12-21T10:00:00+08:00", "书面许可");
    assert_may("court-status", "2026-12-21T10:00:00+08:00", "书面许可");
    assert_may("loan-ledger", "2026-12-19T03:00:00+08:00", NULL); /* the bank's own, at any time */
}

static void rest_days_are_those_of_the_state(void **)
{
    permit_site(9 * 60, 17 * 60, false, 5);
    assert_may("court-filing", "2026-12-21T10:00:00+08:00", NULL);
    assert_may("court-filing", "2026-12-19T10:00:00+08:00", "工作日"); /* a Saturday */
    assert_may("court-filing", "2026-09-25T10:00:00+08:00", "工作日"); /* 中秋节, a Friday */
    assert_may("court-filing", "2026-09-20T10:00:00+08:00", NULL);     /* a Sunday that is worked */
    permit_site(9 * 60, 17 * 60, true, 5);
    assert_may("court-filing", "2026-09-25T10:00:00+08:00", NULL);
}

static void hours_are_those_of_beijing(void **)
{
    permit_site(0, 17 * 60, false, 5);
    assert_may("court-filing", "2026-12-20T15:59:59Z", "工作日"); /* Sunday's last second */
    assert_may("court-filing", "2026-12-20T16:00:00Z", NULL);     /* Monday there */
    permit_site(9 * 60, 17 * 60, false, 5);
    assert_may("court-filing", "2026-12-21T08:59:59+08:00", "09:00 至 17:00");
    assert_may("court-filing", "2026-12-21T09:00:00+08:00", NULL);
    assert_may("court-filing", "2026-12-21T17:00:00+08:00", "09:00 至 17:00");
}

/* A filing that begins at the last minute would go on when the robot may no longer be there. */
static void none_begins_that_could_not_be_over_in_time(void **)
{
    permit_site(9 * 60, 17 * 60, false, 5);
    assert_may("court-filing", "2026-12-21T16:39:59+08:00", NULL);
    assert_may("court-filing", "2026-12-21T16:40:00+08:00", "不再开始新任务");
    permit_site(0, 24 * 60, true, 5);
    assert_may("court-filing", "2026-12-21T23:59:59+08:00", NULL); /* it goes on after midnight */
}

static void a_permission_that_cannot_be_is_refused(void **)
{
    static const struct robot_website_permission wrong[] = {
        {.system = SITE,
         .permit_reference = "1号",
         .from_minute = 540,
         .until_minute = 540,
         .visits_per_hour = 5},
        {.system = SITE,
         .permit_reference = "1号",
         .from_minute = 540,
         .until_minute = 1441,
         .visits_per_hour = 5},
        {.system = SITE, .permit_reference = "1号", .from_minute = 540, .until_minute = 1020},
        {.system = SITE, .from_minute = 540, .until_minute = 1020, .visits_per_hour = 5},
    };
    for (size_t i = 0; i < COUNT_OF(wrong); i++)
        assert_err(robot_store_permit_for_court_website(&office, &wrong[i]), GZ_MALFORMED);
}

/* Two copies of a bank would file one suit twice. */
static void a_copy_that_came_back_files_nothing(void **)
{
    char folder[] = "/tmp/guzheng-rules-XXXXXX", path[sizeof folder + 16];
    assert_non_null(mkdtemp(folder));
    permit_site(0, 24 * 60, true, 5);
    f.bank.folder = folder;
    assert_may("court-filing", "2026-12-21T10:00:00+08:00", NULL);
    assert_ok(comeback_note_log(folder, 7, clock_now().s));
    assert_may("court-filing", "2026-12-21T10:00:00+08:00", "旧副本");
    assert_may("loan-ledger", "2026-12-21T10:00:00+08:00", NULL);
    assert_ok(comeback_confirm_old_instance_stopped(folder, clock_now().s));
    assert_may("court-filing", "2026-12-21T10:00:00+08:00", NULL);
    f.bank.folder = NULL;
    (void)snprintf(path, sizeof path, "%s/comeback", folder);
    assert_int_equal(unlink(path), 0);
    assert_int_equal(rmdir(folder), 0);
}

/* --- work ------------------------------------------------------------------------------------- */

static void add_account(const char *system, const char *name)
{
    DEFER(json_unref) json_t *values = json_pack("{s:s}", "用户", name);
    assert_ok(robot_account_store(&office, bytes_str(system), bytes_str(name), values,
                                  BYTES_LIT("test"), time_of("2026-12-21T08:00:00+08:00")));
}

/* The task, which is the first of its round. */
static int64_t order_with(const char *flow, const json_t *parameters, struct time now)
{
    struct robot_task_request o = {.flows_n = 1, .flows = &flow, .parameters = parameters};
    int64_t                   round;
    o.contract_no = BYTES_LIT(CONTRACT);
    assert_ok(robot_find_loan_by_contract_no(&office, BYTES_LIT(CONTRACT), &o.matter_id));
    assert_ok(db_begin(f.db));
    assert_ok(robot_queue_requested_tasks(&office, &o, now, &round));
    assert_ok(db_commit(f.db));
    return round;
}

static void order_flow(const char *flow, struct time now)
{
    DEFER(json_unref) json_t *parameters = json_object();
    (void)order_with(flow, parameters, now);
}

static struct robot_lease last; /* that was given out */

/* The number of the task that this robot is given; 0: none. */
static int64_t lease_task(const char *robot, struct time now)
{
    DEFER(json_unref) json_t *answer = NULL;
    assert_ok(robot_worker_lease_task(&office, bytes_str(robot), bytes_str(robot), now, &answer));
    const json_t *task = json_object_get(answer, "task");
    if (task == NULL) return 0;
    last = (struct robot_lease){bytes_str(robot), json_integer_value(json_object_get(task, "id")),
                                json_integer_value(json_object_get(task, "lease"))};
    return last.task;
}

static void end_task(const char *robot, int64_t task, const char *outcome, int minutes,
                     struct time now)
{
    DEFER(json_unref) json_t *end = json_pack("{s:s, s:i}", "outcome", outcome, "minutes", minutes);
    const struct robot_lease  l = {bytes_str(robot), task, last.lease};
    assert_ok(robot_worker_finish_task_run(&office, &l, end, now));
}

static enum robot_task_state state_of(int64_t task)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    assert_ok(robot_task_get(f.db, task, &t));
    return t.state;
}

static void the_rate_holds_for_all_robots_together(void **)
{
    const struct time now = time_of("2026-12-21T10:00:00+08:00");
    permit_site(9 * 60, 17 * 60, false, 2);
    add_account(SITE, "a");
    add_account(SITE, "b");
    add_account(SITE, "c");
    order_flow("court-filing", now);
    order_flow("court-filing", now);
    order_flow("court-status", now);
    assert_true(lease_task("r1", now) > 0);
    assert_true(lease_task("r2", seconds_after(now, 600)) > 0);
    assert_int_equal(lease_task("r3", seconds_after(now, 601)), 0);
    assert_may("court-status", "2026-12-21T10:30:00+08:00", "每小时 2 次");
    assert_int_equal(lease_task("r3", seconds_after(now, 3600)), 0);
    assert_true(lease_task("r3", seconds_after(now, 3601)) > 0); /* the first is an hour ago */
}

/* Else the looks at many filings would use up the hour. */
static void what_is_handed_in_goes_before_news(void **)
{
    const struct time now = time_of("2026-12-21T10:00:00+08:00");
    permit_site(9 * 60, 17 * 60, false, 3);
    add_account(SITE, "a");
    add_account(SITE, "b");
    for (int i = 0; i < 5; i++) order_flow("court-status", now);
    order_flow("court-supplement", seconds_after(now, 1));
    order_flow("court-filing", seconds_after(now, 2));
    static const char *const order_of_work[] = {"court-filing", "court-supplement", "court-status"};
    for (int i = 0; i < 3; i++) {
        DEFER(robot_task_fini) struct robot_task t = {0};
        const struct time                        then = seconds_after(now, 3 + i);
        assert_ok(robot_task_get(f.db, lease_task("r1", then), &t));
        assert_string_equal(t.script_name, order_of_work[i]);
        end_task("r1", t.id, "done", 0, then);
    }
}

static void what_the_site_puts_off_comes_up_then(void **)
{
    const struct time now = time_of("2026-12-21T10:00:00+08:00");
    add_account(LEDGER, "a");
    order_flow("loan-ledger", now);
    const int64_t task = lease_task("r1", now);
    end_task("r1", task, "later", 60, now);
    assert_int_equal(lease_task("r1", seconds_after(now, 3599)), 0);
    assert_int_equal(lease_task("r1", seconds_after(now, 3600)), task);
}

static void what_is_asked_for_tonight_waits_till_then(void **)
{
    static const struct account by = {0};
    const struct time           now = time_of("2026-12-21T21:30:15+08:00");
    DEFER(json_unref) json_t   *answer = NULL, *again = NULL, *third = NULL;
    DEFER(json_unref) json_t   *contracts = json_pack("[s]", CONTRACT);
    add_account(LEDGER, "a");
    for (size_t i = 0; i < 4; i++) {
        static const char *const             wrong[] = {"20", "24:00", "20:60", "2 :00"};
        const struct data_collection_request wish = {contracts, bytes_str(wrong[i])};
        assert_err(robot_queue_data_collection(&office, &by, &wish, now, &answer), GZ_MALFORMED);
    }
    assert_ok(robot_queue_data_collection(
        &office, &by, &(struct data_collection_request){contracts, BYTES_LIT("20:00")}, now,
        &answer));
    assert_int_equal(json_integer_value(json_object_get(answer, "asked")), 1);
    assert_string_equal(json_string_value(json_object_get(answer, "begins")), "明天 20:00 起执行");
    assert_int_equal(lease_task("r1", time_of("2026-12-22T19:59:59+08:00")),
                     0); /* it is past today's */
    assert_ok(robot_queue_data_collection(
        &office, &by, &(struct data_collection_request){contracts, BYTES_LIT("")}, now, &again));
    assert_int_equal(json_integer_value(json_object_get(again, "asked")), 1); /* sooner, then */
    assert_true(lease_task("r1", now) > 0);
    assert_ok(robot_queue_data_collection(
        &office, &by, &(struct data_collection_request){contracts, BYTES_LIT("")}, now, &third));
    assert_int_equal(json_array_size(json_object_get(third, "refused")), 1); /* once is enough */
}

static void the_robot_types_the_number_as_it_was_recorded(void **)
{
    static const struct account by = {0};
    const struct time           now = time_of("2026-12-21T10:00:00+08:00");
    DEFER(json_unref) json_t   *answer = NULL, *leased = NULL;
    DEFER(json_unref) json_t   *contracts = json_pack("[s]", "l１");
    add_account(LEDGER, "a");
    assert_ok(robot_queue_data_collection(
        &office, &by, &(struct data_collection_request){contracts, BYTES_LIT("")}, now, &answer));
    assert_ok(robot_worker_lease_task(&office, BYTES_LIT("r1"), BYTES_LIT("r1"), now, &leased));
    const json_t *parameters = json_object_get(json_object_get(leased, "task"), "parameters");
    assert_string_equal(json_string_value(json_object_get(parameters, "合同编号")), CONTRACT);
}

static void a_broken_browser_is_tried_again_but_not_for_ever(void **)
{
    struct time now = time_of("2026-12-21T10:00:00+08:00");
    add_account(LEDGER, "a");
    order_flow("loan-ledger", now);
    const int64_t task = lease_task("r1", now);
    for (int i = 1; i < ROBOT_TRIES_MAX; i++) {
        end_task("r1", task, "broken", 0, now);
        assert_int_equal(lease_task("r1", seconds_after(now, 29)), 0);
        now = seconds_after(now, 30);
        assert_int_equal(lease_task("r1", now), task);
    }
    end_task("r1", task, "broken", 0, now);
    assert_int_equal(state_of(task), ROBOT_STOPPED);
}

static void end_missing(unsigned line, struct time now)
{
    DEFER(json_unref) json_t *end =
        json_pack("{s:s, s:i}", "outcome", "missing", "line", (int)line);
    assert_ok(robot_worker_finish_task_run(&office, &last, end, now));
}

static void what_a_page_lacks_is_looked_for_twice(void **)
{
    const struct time  now = time_of("2026-12-21T10:00:00+08:00");
    const struct flow *flow = flow_library_find(flows, "loan-ledger");
    add_account(LEDGER, "a");
    order_flow("loan-ledger", now);
    const int64_t task = lease_task("r1", now);
    end_missing(flow->steps->line + 1, now);
    assert_int_equal(state_of(task), ROBOT_WAITING);
    assert_int_equal(lease_task("r1", seconds_after(now, 30)), task);
    end_missing(flow->steps->line + 1, seconds_after(now, 31));
    assert_int_equal(state_of(task), ROBOT_STOPPED);
}

/* Another try with a wrong password would lock the account. */
static void who_is_not_let_in_stops_at_once(void **)
{
    const struct time now = time_of("2026-12-21T10:00:00+08:00");
    add_account(LEDGER, "a");
    order_flow("loan-ledger", now);
    const int64_t task = lease_task("r1", now);
    end_missing(flow_library_find(flows, "loan-ledger")->login->line + 1, now);
    assert_int_equal(state_of(task), ROBOT_STOPPED);
}

static void a_silent_robots_work_goes_to_another(void **)
{
    const struct time now = time_of("2026-12-21T10:00:00+08:00");
    bool              goes_on;
    add_account(LEDGER, "a");
    order_flow("loan-ledger", now);
    const int64_t            task = lease_task("r1", now);
    const struct time        heard = seconds_after(now, 60);
    const struct robot_lease silent = last;
    assert_ok(robot_worker_heartbeat(&office, &silent, NULL, heard, &goes_on));
    assert_true(goes_on);
    assert_int_equal(lease_task("r2", seconds_after(heard, 90)), 0);
    assert_int_equal(lease_task("r2", seconds_after(heard, 91)), task);
    assert_ok(robot_worker_heartbeat(&office, &silent, NULL, seconds_after(heard, 92), &goes_on));
    assert_false(goes_on); /* it wakes up, and hears that another one has it */
}

/* What is collected any account can read; what was filed only the one that filed it. */
static void an_account_that_was_removed_is_done_without(void **)
{
    const struct time          now = time_of("2026-12-21T10:00:00+08:00");
    DEFER(buf_fini) struct buf any = {0}, own = {0};
    add_account(LEDGER, "a");
    order_flow("loan-ledger", now);
    const int64_t task = lease_task("r1", now);
    end_task("r1", task, "broken", 0, now);
    assert_ok(
        robot_account_delete(&office, BYTES_LIT(LEDGER), BYTES_LIT("a"), BYTES_LIT("test"), now));
    add_account(LEDGER, "b");
    assert_int_equal(lease_task("r1", seconds_after(now, 30)), task);

    const struct flow *flow = flow_library_find(flows, "loan-ledger");
    assert_ok(robot_explain_task_wait(&office, flow, BYTES_LIT(""), now, &any));
    assert_int_equal(any.n, 0);
    assert_ok(robot_explain_task_wait(&office, flow, BYTES_LIT("a"), now, &own));
    assert_true(own.n > 0);
}

static void a_robot_gets_its_own_papers_alone(void **)
{
    const struct time                        now = time_of("2026-12-21T10:00:00+08:00");
    DEFER(buf_fini) struct buf               name = {0}, content = {0};
    DEFER(robot_task_fini) struct robot_task t = {0};
    int64_t                                  paper, picture;
    add_account(LEDGER, "a");
    order_flow("loan-ledger", now);
    assert_ok(robot_task_get(f.db, lease_task("r1", now), &t));
    const struct bytes pdf = BYTES_LIT("%PDF-");
    assert_ok(db_begin(f.db));
    assert_ok(
        robot_file_store(&office, &t, ROBOT_UPLOAD, BYTES_LIT("起诉状.pdf"), pdf, now, &paper));
    assert_ok(
        robot_file_store(&office, &t, ROBOT_SCREENSHOT, BYTES_LIT("读取"), pdf, now, &picture));
    assert_ok(db_commit(f.db));
    assert_err(robot_worker_fetch_document(&office, &last, picture, &name, &content), GZ_MISSING);
    assert_ok(robot_worker_fetch_document(&office, &last, paper, &name, &content));
    assert_true(bytes_eq(buf_bytes(&content), pdf));
    last.lease--;
    assert_err(robot_worker_fetch_document(&office, &last, paper, &name, &content), GZ_CONFLICT);
}

/* A robot's configuration was copied to another machine. */
static void of_two_with_one_name_one_goes_on(void **)
{
    const struct time         now = time_of("2026-12-21T10:00:00+08:00");
    DEFER(json_unref) json_t *saved = json_object();
    add_account(LEDGER, "a");
    order_flow("loan-ledger", now);
    const int64_t            task = lease_task("r1", now);
    const struct robot_lease first = last;
    assert_int_equal(lease_task("r1", seconds_after(now, 1)), task);
    assert_err(robot_worker_save_resume_point(&office, &first, saved, seconds_after(now, 2)),
               GZ_CONFLICT);
    assert_ok(robot_worker_save_resume_point(&office, &last, saved, seconds_after(now, 2)));
}

/* Else every robot would come to a halt before it. */
static void a_destroyed_loans_task_is_given_up(void **)
{
    const struct time now = time_of("2026-12-21T10:00:00+08:00");
    struct matter     m;
    add_account(LEDGER, "a");
    DEFER(json_unref) json_t *none = json_object();
    const int64_t             task = order_with("loan-ledger", none, now);
    assert_ok(robot_find_loan_by_contract_no(&office, BYTES_LIT(CONTRACT), &m.id));
    assert_ok(matter_get_id(f.db, m.id, &m));
    m.wrapped_key[0] = 0;
    m.wrapped_key_n = MATTER_ERASED_SIZE;
    assert_ok(db_begin(f.db));
    assert_ok(matter_set_key(f.db, &m));
    assert_ok(db_commit(f.db));
    assert_int_equal(lease_task("r1", now), 0);
    assert_int_equal(state_of(task), ROBOT_CANCELLED);
}

/* --- suits that look alike -------------------------------------------------------------------- */

static int64_t file_on_site(const char *reference, const char *amount, struct time now)
{
    struct account a = {.role = ROLE_OFFICER, .person = "x", .branch = "x", .password = "x"};
    struct suit    s = {.state = SUIT_DRAFTED, .version = 1, .drafted_ms = 5};
    struct filing  filing = {.kind = "first_instance", .context = {.state = FILING_SENT}};
    struct website_filing_row on_site = {.website = SITE, .task_state = ROBOT_WAITING};
    DEFER(json_unref) json_t *application =
        json_pack("{s:{s:[s], s:s}}", "申请", "被告名单", "甲", "标的额", amount);
    on_site.task_id = order_with("court-filing", application, now);
    (void)snprintf(a.name, sizeof a.name, "%s", reference);
    (void)snprintf(s.reference, sizeof s.reference, "%s", reference);
    (void)snprintf(filing.reference, sizeof filing.reference, "%s", reference);
    assert_ok(db_begin(f.db));
    assert_ok(robot_find_loan_by_contract_no(&office, BYTES_LIT(CONTRACT), &s.matter_id));
    assert_ok(account_add(f.db, &a));
    s.drafted_by = filing.filed_by = a.id;
    assert_ok(suit_add(f.db, &s));
    filing.matter_id = s.matter_id;
    filing.suit_id = s.id;
    assert_ok(filing_add(f.db, &filing));
    on_site.filing_id = filing.id;
    assert_ok(website_filing_put(f.db, &on_site));
    assert_ok(db_commit(f.db));
    return on_site.task_id;
}

/* The first was handed in and the browser crashed: its receipt would be taken for the other's. */
static void of_two_alike_the_second_waits_for_the_firsts_number(void **)
{
    const struct time         now = time_of("2026-12-21T10:00:00+08:00");
    DEFER(json_unref) json_t *saved = json_pack("{s:{s:b}}", "begun", "提交立案申请", true);
    DEFER(json_unref) json_t *answer = NULL;
    permit_site(0, 24 * 60, true, 100);
    add_account(SITE, "a");
    const int64_t first = file_on_site("s1", "1.00", now);
    assert_int_equal(lease_task("r1", now), first);
    assert_ok(robot_worker_save_resume_point(&office, &last, saved, now));
    end_task("r1", first, "broken", 0, now);
    const int64_t alike = file_on_site("s2", "1.00", now), other = file_on_site("s3", "2.00", now);
    assert_int_equal(lease_task("r1", seconds_after(now, 1)), 0);
    assert_int_equal(lease_task("r1", seconds_after(now, 2)), other); /* it holds up no others */
    end_task("r1", other, "done", 0, seconds_after(now, 3));
    DEFER(robot_task_fini) struct robot_task t = {0};
    assert_ok(robot_task_get(f.db, alike, &t));
    assert_ok(robot_task_decrypt(&office, &t, &answer));
    assert_non_null(strstr(json_string_value(json_object_get(answer, "why")), CONTRACT));
}

/* ---------------------------------------------------------------------------------------------- */

static int set_up(void **)
{
    DEFER(buf_fini) struct buf why = {0};
    struct fixture_result      r;
    fixture_init(&f);
    fixture_write(&f, "batch/contract_1.txt",
                  "event|contract|name|amount|file\nE1|" CONTRACT "|甲|1.00|\n");
    assert_ok(fixture_submit(&f, "batch", &r));
    assert_int_equal(r.counts.accepted, 1);
    assert_ok(flow_library_open("/nowhere", &flows, &why)); /* the program's own */
    office = (struct robot_task_context){.bank = &f.bank, .db = f.db, .scripts = flows};
    return 0;
}

static int tear_down(void **)
{
    flow_library_close(&flows);
    fixture_fini(&f);
    return 0;
}
#define RULE_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        RULE_TEST(without_the_courts_word_nobody_goes),
        RULE_TEST(rest_days_are_those_of_the_state),
        RULE_TEST(hours_are_those_of_beijing),
        RULE_TEST(none_begins_that_could_not_be_over_in_time),
        RULE_TEST(a_permission_that_cannot_be_is_refused),
        RULE_TEST(a_copy_that_came_back_files_nothing),
        RULE_TEST(the_rate_holds_for_all_robots_together),
        RULE_TEST(what_is_handed_in_goes_before_news),
        RULE_TEST(what_the_site_puts_off_comes_up_then),
        RULE_TEST(what_is_asked_for_tonight_waits_till_then),
        RULE_TEST(the_robot_types_the_number_as_it_was_recorded),
        RULE_TEST(a_broken_browser_is_tried_again_but_not_for_ever),
        RULE_TEST(what_a_page_lacks_is_looked_for_twice),
        RULE_TEST(who_is_not_let_in_stops_at_once),
        RULE_TEST(a_silent_robots_work_goes_to_another),
        RULE_TEST(an_account_that_was_removed_is_done_without),
        RULE_TEST(a_robot_gets_its_own_papers_alone),
        RULE_TEST(of_two_with_one_name_one_goes_on),
        RULE_TEST(a_destroyed_loans_task_is_given_up),
        RULE_TEST(of_two_alike_the_second_waits_for_the_firsts_number),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
