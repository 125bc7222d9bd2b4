/* A poll that finds nothing new reads as little in a large bank as in a small one, and every kind
 * of change shows at the next poll. The tests write on a connection of their own, as another
 * process would. */
#include "api/litigation/lists/today_dashboard_page.h"

#include "api/litigation/lists/filed_suits_page.h"
#include "api/litigation/lists/suit_draft_review_page.h"
#include "api/litigation/lists/dashboard_json.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/life_fixture.h"
#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "host/http_call.h"
#include "store/db/statement.h"
#include "store/litigation/todo_assignment.h"
#include "store/litigation/found_filing.h"
#include "store/litigation/hearing_goer.h"
#include "store/litigation/loan_history_cache.h"
#include "store/robot/robot_task.h"
#include "store/robot/robot_task_trace.h"
#include "store/robot/scanned_document.h"

enum { MARK_SIZE = 80, DAY_S = 24 * 3600 };

/* --- what the server's connections read ------------------------------------------------------- */

static struct reading {
    size_t  rows, steps; /* rows returned, and steps of SQLite's machine, which also count scans */
    json_t *statements;  /* their texts, as names */
} reading;

static int note_reading(unsigned event, void *, void *statement, void *)
{
    if (event == SQLITE_TRACE_ROW) reading.rows++;
    else reading.steps += (size_t)sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_VM_STEP, 1);
    if (reading.statements != NULL)
        json_object_set_new(reading.statements, sqlite3_sql(statement), json_true());
    return 0;
}

static int watch_connection(sqlite3 *c, char **, const void *)
{
    return sqlite3_trace_v2(c, SQLITE_TRACE_ROW | SQLITE_TRACE_PROFILE, note_reading, NULL);
}

/* --- the bank --------------------------------------------------------------------------------- */

struct office {
    struct installed_bank          *b;
    struct db                      *db;
    struct case_site                site;
    struct litigation_pages_context page;
    struct account                  officer, reviewer;
    struct time                     now;
    bool                            wants_import;
    int                             loans;
};

static bool wants_import(void *office)
{
    return ((const struct office *)office)->wants_import;
}

/* Commits what the expression writes. */
#define WRITE(o, call)                                                                             \
    do {                                                                                           \
        assert_ok(db_begin((o)->db));                                                              \
        assert_ok(call);                                                                           \
        assert_ok(db_commit((o)->db));                                                             \
    } while (0)

static void office_open(void **state, struct office *o)
{
    *o = (struct office){.b = *state,
                         .site = {.ctx = o, .wants_import = wants_import},
                         .officer = {.name = "yu",
                                     .person = "于敏",
                                     .branch = "云汀分行",
                                     .password = "x",
                                     .role = ROLE_OFFICER},
                         .reviewer = {.name = "feng",
                                      .person = "冯岚",
                                      .branch = "云汀分行",
                                      .password = "x",
                                      .role = ROLE_REVIEWER},
                         .now = beijing_midnight(day_of_text("2024-12-07"))};
    o->db = o->b->f.db;
    o->page = (struct litigation_pages_context){.bank = &o->b->f.bank, .site = &o->site};
    assert_int_equal(sqlite3_auto_extension((void (*)(void))watch_connection), SQLITE_OK);
    fixture_open_pool(&o->b->f);
    record_counts_cache_init(&o->page.record_counts);
    response_cache_init(&o->page.answers);
    assert_ok(suit_list_cache_new(o->page.bank, &o->page.board));
    assert_ok(deadline_cache_new(o->page.bank, &o->page.days));
    assert_ok(review_queue_new(o->page.board, &o->page.review_queue));
    WRITE(o, account_add(o->db, &o->officer));
    WRITE(o, account_add(o->db, &o->reviewer));
}

static void office_close(struct office *o)
{
    review_queue_free(&o->page.review_queue);
    deadline_cache_free(&o->page.days);
    suit_list_cache_free(&o->page.board);
    response_cache_fini(&o->page.answers);
    record_counts_cache_fini(&o->page.record_counts);
    (void)sqlite3_cancel_auto_extension((void (*)(void))watch_connection);
}

static int64_t add_loan(struct office *o)
{
    char no[16];
    (void)snprintf(no, sizeof no, "HT-%d", ++o->loans);
    record_contract((struct test_loan){o->b, no}, "2024-03-01", "2024-06-03", "一支行");
    return id_of_loan((struct test_loan){o->b, no});
}

static void set_hearing(struct office *o, int64_t loan, const char *day)
{
    DEFER(buf_fini) struct buf history = {0}, sealed = {0};
    assert_ok(buf_add_all(
        &history,
        "{\"contract_no\":\"HT\",\"events\":["
        "{\"event\":\"filed\",\"on\":\"2024-11-01\",\"suit\":\"S\",\"parties\":[\"B\"]},"
        "{\"event\":\"hearing\",\"on\":\"2024-11-01\",\"suit\":\"S\",\"until\":\"",
        day, "\"}]}"));
    assert_ok(loan_text_encrypt(o->page.bank, o->db, loan, CACHED_HISTORY_ABOUT,
                                buf_bytes(&history), &sealed));
    const struct cached_loan_history life = {.loan_id = loan,
                                             .encrypted_history = buf_bytes(&sealed)};
    WRITE(o, cached_history_put(o->db, &life));
}

static void set_goer(struct office *o, int64_t loan, int64_t account)
{
    const struct hearing_goer goer = {.account = account, .chosen_for = {2024, 12, 20}};
    WRITE(o, hearing_goer_put(o->db, loan, "S", &goer));
}

static void hand_hearing(struct office *o, int64_t loan, int64_t account)
{
    const struct todo_assignment h = {.loan_id = loan, .code = "hearing", .assignee_id = account};
    WRITE(o, todo_assignment_put(o->db, &h));
}

static struct suit add_draft(struct office *o, int64_t loan)
{
    struct suit s = {
        .matter_id = loan, .state = SUIT_DRAFTED, .version = 1, .drafted_by = o->officer.id};
    (void)snprintf(s.reference, sizeof s.reference, "S%lld", (long long)loan);
    assert_ok(buf_add_str(&s.encrypted_draft, "sealed"));
    WRITE(o, suit_add(o->db, &s));
    DEFER(json_unref) json_t *row = json_of_quoted("{'total':'5.00','review':{'version':1}}");
    DEFER(cached_list_entry_fini) struct cached_list_entry v = {
        .matter_id = loan, .suit_id = s.id, .source_version = 1};
    assert_ok(list_summary_encrypt(o->page.bank, o->db, row, NULL, &v));
    WRITE(o, list_cache_put(o->db, &v));
    return s;
}

static struct robot_task add_robot_task(struct office *o, int64_t loan, enum robot_task_state state)
{
    struct robot_task t = {
        .matter_id = loan, .script_name = "flow", .state = state, .created_ms = 1};
    assert_ok(buf_add_str(&t.encrypted_data, "sealed"));
    WRITE(o, robot_task_add(o->db, &t));
    return t;
}

/* Each loan has a row in every table that a build reads for its duties. */
static void add_busy_loans(struct office *o, int n)
{
    for (int i = 0; i < n; i++) {
        const int64_t                            loan = add_loan(o);
        DEFER(suit_fini) struct suit             s = add_draft(o, loan);
        DEFER(robot_task_fini) struct robot_task t = add_robot_task(o, loan, ROBOT_STOPPED);
        set_hearing(o, loan, "2024-12-20");
        set_goer(o, loan, o->reviewer.id);
        hand_hearing(o, loan, o->officer.id);
    }
}

/* --- a page that polls ------------------------------------------------------------------------ */

struct open_page {
    const struct page_route *route;
    const struct account    *who;
    const char              *duties; /* of the query */
    char                     mark[MARK_SIZE];
};

static struct permission_request permit_of(const struct account *who)
{
    struct permission_request p = account_build_permission_request(who, ACT_SUIT_LIST);
    p.head_branch = BYTES_LIT("示范银行云汀分行");
    return p;
}

/* Returns the status. The record figures are counted at every poll unless they are held. */
static int poll_page(struct office *o, struct open_page *page, struct buf *body)
{
    struct http_call http = {
        .head.query = {
            2, {{"since", page->mark}, {"duties", page->duties == NULL ? "all" : page->duties}}}};
    struct page_call          call = {.request = &(struct http_request){.internal = &http},
                                      .who = *page->who,
                                      .permit = permit_of(page->who),
                                      .now = o->now,
                                      .reply = &http.reply};
    DEFER(json_unref) json_t *answer = NULL;
    if (o->page.record_counts.until_ms != INT64_MAX) o->page.record_counts.until_ms = 0;
    assert_ok(page->route->handler(&o->page, &call, &answer));
    assert_ok(buf_add_byte(&http.reply.fields, 0));
    assert_int_equal(sscanf((const char *)http.reply.fields.p, "X-Mark: %79s", page->mark), 1);
    if (body != NULL) assert_ok(buf_add(body, buf_bytes(&http.reply.body)));
    buf_fini(&http.reply.body);
    buf_fini(&http.reply.fields);
    return http.reply.status;
}

/* The next poll brings an answer with this text, and the poll after it brings nothing. */
#define ASSERT_NEWS(o, page, text) assert_true(has_news(o, page, text))
static bool has_news(struct office *o, struct open_page *page, const char *text)
{
    DEFER(buf_fini) struct buf body = {0};
    const int                  status = poll_page(o, page, &body);
    assert_ok(buf_add_byte(&body, 0));
    if (status == 200 && strstr((const char *)body.p, text) != NULL)
        return poll_page(o, page, NULL) == 204;
    print_error("%d without %s: %s\n", status, text, (const char *)body.p);
    return false;
}

/* All pages share one count of the records for a time, so the count is no cost of a poll. */
static void hold_figures(struct office *o)
{
    o->page.record_counts.since_s = dashboard_recent_events_start_s(date_in_beijing(o->now));
    o->page.record_counts.until_ms = INT64_MAX;
}

/* --- the cost of an unchanged poll ------------------------------------------------------------ */

static struct reading read_by_unchanged_polls(struct office *o)
{
    struct open_page pages[] = {{.route = today_routes, .who = &o->officer},
                                {.route = today_routes, .who = &o->reviewer},
                                {.route = review_routes, .who = &o->reviewer},
                                {.route = filing_batch_routes, .who = &o->officer}};
    for (size_t i = 0; i < COUNT_OF(pages); i++)
        assert_int_equal(poll_page(o, &pages[i], NULL), 200);
    reading = (struct reading){0};
    for (size_t i = 0; i < COUNT_OF(pages); i++)
        assert_int_equal(poll_page(o, &pages[i], NULL), 204);
    return reading;
}

static void an_unchanged_poll_reads_the_same_in_a_bank_of_any_size(void **state)
{
    DEFER(office_close) struct office o;
    office_open(state, &o);
    hold_figures(&o);
    (void)strcpy(o.reviewer.branch, "一支行"); /* whose reach is looked up loan by loan */
    add_busy_loans(&o, 2);
    const struct reading few = read_by_unchanged_polls(&o);
    add_busy_loans(&o, 20);
    const struct reading many = read_by_unchanged_polls(&o);
    print_message("four polls: %zu rows, %zu steps\n", many.rows, many.steps);
    assert_in_range(few.rows, tests_on_server() ? 0 : 1, 10);
    assert_int_equal(many.rows, few.rows);
    assert_int_equal(many.steps, few.steps);
}

static void the_progress_of_a_file_causes_no_build(void **state)
{
    DEFER(office_close) struct office o;
    office_open(state, &o);
    hold_figures(&o);
    add_busy_loans(&o, 2);
    struct open_page page = {.route = today_routes, .who = &o.officer};
    ASSERT_NEWS(&o, &page, "\"unseen\":0");
    reading = (struct reading){0};
    assert_int_equal(poll_page(&o, &page, NULL), 204);
    const size_t of_one_poll = reading.rows;
    suit_list_cache_set_unscreened_count(o.page.board, 7);
    ASSERT_NEWS(&o, &page, "尚余 7 笔");
    o.page.record_counts.cached_counts.not_yet_cosigned = 5;
    ASSERT_NEWS(&o, &page, "其余 5 条");
    assert_int_equal(reading.rows, 5 * of_one_poll);
}

static int note_table(void *tables, int action, const char *table, const char *, const char *,
                      const char *)
{
    if (action == SQLITE_READ) json_object_set_new(tables, table, json_true());
    return SQLITE_OK;
}

static int64_t counting_triggers_on(struct db *db, const char *table)
{
    static const char sql[] = "SELECT count(*) FROM sqlite_schema WHERE type = 'trigger'"
                              " AND tbl_name = ? AND sql LIKE '%INTO change_count%'";
    DEFER(statement_end) struct statement q = {0};
    assert_ok(statement_read(db, sql, &q));
    bind_text(&q, bytes_str(table));
    assert_ok(statement_row(&q));
    return column_i64(&q, 0);
}

/* The boards are up to date, so only a build runs statements that an unchanged poll does not run.
 */
static void every_table_that_a_build_reads_is_counted(void **state)
{
    DEFER(office_close) struct office o;
    DEFER(json_unref) json_t         *of_build = json_object(), *of_poll = json_object(),
                             *tables = json_object();
    const char   *name;
    const json_t *value;
    office_open(state, &o);
    if (tests_on_server()) return;
    hold_figures(&o);
    add_busy_loans(&o, 1);
    struct open_page first = {.route = today_routes, .who = &o.reviewer};
    struct open_page page = {.route = today_routes, .who = &o.officer};
    assert_int_equal(poll_page(&o, &first, NULL), 200);
    reading.statements = of_build;
    assert_int_equal(poll_page(&o, &page, NULL), 200);
    reading.statements = of_poll;
    assert_int_equal(poll_page(&o, &page, NULL), 204);
    reading.statements = NULL;
    (void)sqlite3_set_authorizer(o.db->c, note_table, tables);
    json_object_foreach(of_build, name, value) {
        sqlite3_stmt *s = NULL;
        if (json_object_get(of_poll, name) != NULL) continue;
        assert_int_equal(sqlite3_prepare_v2(o.db->c, name, -1, &s, NULL), SQLITE_OK);
        (void)sqlite3_finalize(s);
    }
    (void)sqlite3_set_authorizer(o.db->c, NULL, NULL);
    assert_non_null(json_object_get(tables, "duty_handover"));
    json_object_foreach(tables, name, value)
        if (counting_triggers_on(o.db, name) != 3) fail_msg("no trigger counts %s", name);
}

/* --- changes ---------------------------------------------------------------------------------- */

static void changes_of_deadlines_and_people_show_at_the_next_poll(void **state)
{
    DEFER(office_close) struct office o;
    office_open(state, &o);
    struct open_page page = {.route = today_routes, .who = &o.officer};
    ASSERT_NEWS(&o, &page, "\"duties\":[]");
    const int64_t loan = add_loan(&o);
    ASSERT_NEWS(&o, &page, "收到业务记录");
    set_hearing(&o, loan, "2024-12-20");
    ASSERT_NEWS(&o, &page, "hearing.20241220");
    set_hearing(&o, loan, "2024-12-23");
    ASSERT_NEWS(&o, &page, "hearing.20241223");
    hand_hearing(&o, loan, o.officer.id);
    ASSERT_NEWS(&o, &page, "\"owner\":\"于敏\"");
    hand_hearing(&o, loan, o.reviewer.id);
    ASSERT_NEWS(&o, &page, "\"owner\":\"冯岚\"");
    set_goer(&o, loan, o.officer.id);
    ASSERT_NEWS(&o, &page, "于敏出庭");
    set_goer(&o, loan, o.reviewer.id);
    ASSERT_NEWS(&o, &page, "冯岚出庭");
    o.reviewer.is_disabled = true;
    WRITE(&o, account_update(o.db, &o.reviewer));
    ASSERT_NEWS(&o, &page, "未指定出庭人员");
    o.now.s += DAY_S;
    ASSERT_NEWS(&o, &page, "\"today\":\"2024-12-08\"");
    record_on((struct test_loan){o.b, "HT-1"}, "2024-12-01", "loan.notice",
              "'notice_no':'N','notice_kind':'催收函','channel':'信函','amount':'1.00',"
              "'delivery':'未送达'");
    ASSERT_NEWS(&o, &page, "\"2 条\"");
}

static void changes_of_suits_show_at_the_next_poll(void **state)
{
    DEFER(office_close) struct office o;
    office_open(state, &o);
    const int64_t    loan = add_loan(&o);
    struct open_page today = {.route = today_routes, .who = &o.reviewer};
    struct open_page reviews = {.route = review_routes, .who = &o.reviewer};
    struct open_page filings = {.route = filing_batch_routes, .who = &o.officer};
    ASSERT_NEWS(&o, &today, "\"reviews\":0");
    ASSERT_NEWS(&o, &reviews, "\"close\":{\"rows\":[]");
    ASSERT_NEWS(&o, &filings, "\"cases\":[]");
    DEFER(suit_fini) struct suit s = add_draft(&o, loan);
    ASSERT_NEWS(&o, &today, "\"reviews\":1");
    ASSERT_NEWS(&o, &reviews, s.reference);
    s.state = SUIT_APPROVED;
    WRITE(&o, suit_update(o.db, &s));
    ASSERT_NEWS(&o, &today, "\"reviews\":0");
    ASSERT_NEWS(&o, &reviews, "\"close\":{\"rows\":[]");
    ASSERT_NEWS(&o, &filings, s.reference);
    (void)strcpy(o.officer.branch, "二支行");
    ASSERT_NEWS(&o, &filings, "\"cases\":[]");
}

static void changes_of_robots_and_restores_show_at_the_next_poll(void **state)
{
    DEFER(office_close) struct office o;
    office_open(state, &o);
    const int64_t                            loan = add_loan(&o);
    struct open_page                         page = {.route = today_routes, .who = &o.officer};
    DEFER(robot_task_fini) struct robot_task task = add_robot_task(&o, loan, ROBOT_RUNNING);
    ASSERT_NEWS(&o, &page, "\"duties\":[]");
    struct robot_question_to_staff question = {
        .task_id = task.id, .at_ms = 1, .text = BYTES_LIT("?")};
    WRITE(&o, robot_question_add(o.db, &question));
    ASSERT_NEWS(&o, &page, "robot_asks");
    task.state = ROBOT_STOPPED;
    WRITE(&o, robot_task_update(o.db, &task));
    ASSERT_NEWS(&o, &page, "robot_stopped");
    DEFER(scanned_document_row_fini) struct scanned_document_row scan = {.matter_id = loan,
                                                                         .state = SCANNED_OPEN};
    assert_ok(buf_add_str(&scan.encrypted_data, "sealed"));
    WRITE(&o, scanned_document_add(o.db, &scan, BYTES_LIT("file")));
    ASSERT_NEWS(&o, &page, "\"scans\"");
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court found = {
        .reference = "F", .state = FOUND_FOREIGN};
    assert_ok(buf_add_str(&found.status_json, "{}"));
    WRITE(&o, filing_known_only_to_court_put(o.db, &found));
    ASSERT_NEWS(&o, &page, "\"found\"");
    o.wants_import = true;
    ASSERT_NEWS(&o, &page, "set_back");
}

static void nobody_gets_the_answer_of_another_person_permit_or_query(void **state)
{
    DEFER(office_close) struct office o;
    office_open(state, &o);
    add_busy_loans(&o, 1);
    struct account colleague = o.officer;
    (void)strcpy(colleague.name, "he");
    WRITE(&o, account_add(o.db, &colleague));
    struct open_page page = {.route = today_routes, .who = &o.officer};
    ASSERT_NEWS(&o, &page, "\"own\":2"); /* the hearing, and asking the court */
    page.who = &colleague;
    ASSERT_NEWS(&o, &page, "\"own\":0");
    page.duties = "none";
    ASSERT_NEWS(&o, &page, "robot_stopped");
    page.duties = "all";
    ASSERT_NEWS(&o, &page, "hearing.20241220");
    (void)strcpy(colleague.branch, "二支行");
    ASSERT_NEWS(&o, &page, "\"duties\":[]");
}

static size_t rows_of_first_poll(struct office *o, const struct account *who, const char *text)
{
    struct open_page page = {.route = today_routes, .who = who};
    reading = (struct reading){0};
    assert_true(has_news(o, &page, text));
    return reading.rows;
}

static void colleagues_without_duties_share_one_build(void **state)
{
    DEFER(office_close) struct office o;
    office_open(state, &o);
    hold_figures(&o);
    add_busy_loans(&o, 1);
    struct account he = o.officer, she = o.officer;
    (void)strcpy(he.name, "he");
    (void)strcpy(she.name, "she");
    WRITE(&o, account_add(o.db, &he));
    WRITE(&o, account_add(o.db, &she));
    (void)rows_of_first_poll(&o, &he, "\"own\":0");
    const size_t without_build = rows_of_first_poll(&o, &he, "\"own\":0");
    assert_int_equal(rows_of_first_poll(&o, &she, "\"own\":0"), without_build);
    hand_hearing(&o, id_of_loan((struct test_loan){o.b, "HT-1"}), she.id);
    (void)rows_of_first_poll(&o, &he, "\"own\":0");
    (void)rows_of_first_poll(&o, &she, "\"own\":1");
    (void)rows_of_first_poll(&o, &o.officer, "\"own\":1");
}

static void only_polls_wait_while_builds_exceed_their_share(void **state)
{
    DEFER(office_close) struct office o;
    office_open(state, &o);
    hold_figures(&o);
    const int64_t    loan = add_loan(&o);
    struct open_page page = {.route = today_routes, .who = &o.officer};
    ASSERT_NEWS(&o, &page, "\"duties\":[]");
    set_hearing(&o, loan, "2024-12-20");
    o.page.answers.build_debt_until_ms = INT64_MAX / 2;
    assert_int_equal(poll_page(&o, &page, NULL), 204);
    page.mark[0] = 0;
    ASSERT_NEWS(&o, &page, "hearing.20241220");
    o.page.answers.build_debt_until_ms = INT64_MAX / 2;
    (void)strcpy(o.officer.branch, "二支行");
    ASSERT_NEWS(&o, &page, "\"duties\":[]");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(an_unchanged_poll_reads_the_same_in_a_bank_of_any_size),
        INSTALLED_TEST(the_progress_of_a_file_causes_no_build),
        INSTALLED_TEST(every_table_that_a_build_reads_is_counted),
        INSTALLED_TEST(changes_of_deadlines_and_people_show_at_the_next_poll),
        INSTALLED_TEST(changes_of_suits_show_at_the_next_poll),
        INSTALLED_TEST(changes_of_robots_and_restores_show_at_the_next_poll),
        INSTALLED_TEST(nobody_gets_the_answer_of_another_person_permit_or_query),
        INSTALLED_TEST(colleagues_without_duties_share_one_build),
        INSTALLED_TEST(only_polls_wait_while_builds_exceed_their_share),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
