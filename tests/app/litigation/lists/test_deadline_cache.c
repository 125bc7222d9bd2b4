/* From records, over the look at loans, to the last days of all loans: who is on the board, who
 * leaves it, and that nobody vanishes from it. */
#include "app/litigation/lists/deadline_cache.h"

#include <malloc.h>
#include <pthread.h>
#include <sqlite3.h>

#include "app/litigation/lists/cached_loan.h"
#include "app/litigation/lists/deadline_metrics.h"
#include "app/litigation/lists/loan_screening_job.h"
#include "app/litigation/plan_fixture.h"
#include "app/litigation/sued_fixture.h"
#include "app/log_fixture.h"
#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "host/alarm.h"
#include "metric_fixture.h"
#include "store/db/schema.h"
#include "store/evidence/matter.h"
#include "store/litigation/loan_change_feed.h"
#include "store/litigation/loan_history_cache.h"

struct desk {
    struct installed_bank *b;
    struct deadline_cache *board;
    json_t                *settings;
    struct fixture_log     log;
};

static void set_today(const char *day)
{
    clock_shift_s(0);
    clock_shift_s(beijing_midnight(day_of_text(day)).s + 12 * 3600 - clock_now().s);
}

static struct desk open_desk(void **state)
{
    struct desk d = {.b = *state, .settings = json_object()};
    fixture_log_init(&d.b->f, &d.log);
    fixture_open_pool(&d.b->f);
    assert_ok(deadline_cache_new(&d.b->f.bank, &d.board));
    return d;
}

static void desk_fini(struct desk *d)
{
    deadline_cache_free(&d->board);
    json_decref(d->settings);
    fixture_log_fini(&d->log);
    clock_shift_s(0);
}

static void look_at_all(const struct desk *d)
{
    const struct litigation_context l = {
        .bank = &d->b->f.bank, .db = d->b->f.db, .settings = d->settings};
    struct loan_screening_run_result r;
    do assert_ok(screen_next_batch_of_loans(&l, screening_settings_hashes_of(d->settings), &r));
    while (r.has_more || r.loans_due_n > 0);
}

static void run_sql(const struct desk *d, const char *sql)
{
    sqlite3 *c = NULL;
    assert_int_equal(sqlite3_open(fixture_path(&d->b->f, "bank.sqlite"), &c), SQLITE_OK);
    assert_int_equal(sqlite3_exec(c, sql, NULL, NULL, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_close(c), SQLITE_OK);
}

static enum gz_err tell_loan(void *said, const struct loan_deadlines_view *loan)
{
    POOL_EACH(row, loan->todo_rows)
        TRY(buf_addf(said, "%s %s %s %s;", loan->history->contract_no, row->wording->api_name,
                     iso_date_text_of(row->last).text,
                     row->level == DEADLINE_QUIET ? "" : deadline_warning_level_name(row->level)));
    POOL_EACH(row, loan->calendar_rows)
        TRY(buf_addf(said, "ahead %s %s;", row->wording->api_name,
                     iso_date_text_of(row->last).text));
    return GZ_OK;
}

/* unit NULL: of all. */
static void assert_board(const struct desk *d, const char *unit, const char *day,
                         const char *expected)
{
    DEFER(buf_fini) struct buf said = {0};
    struct permission_request  who = {.act = ACT_SUIT_LIST};
    (void)snprintf(who.unit, sizeof who.unit, "%s", unit == NULL ? "" : unit);
    assert_ok(deadline_cache_each_loan(d->board, unit == NULL ? NULL : &who, day_of_text(day),
                                       tell_loan, &said));
    assert_ok(buf_add_byte(&said, 0));
    assert_string_equal((const char *)said.p, expected);
}

/* Its guarantor answers until 2024-12-03. */
static struct test_loan lend_guaranteed(const struct desk *d, const char *no, const char *unit)
{
    const struct test_loan x = {d->b, no};
    record_contract(x, "2024-03-01", "2024-06-03", unit);
    record_drawdown(x, "2024-03-01", "JJ-1", "2024-06-03");
    record_guarantor(x, "2024-03-01", ",'guarantee.mode':'连带责任保证','guarantee.months':'6'");
    return x;
}

static void rows_come_with_the_days_and_go_with_events(void **state)
{
    DEFER(desk_fini) struct desk d = open_desk(state);
    bool                         has_more = true;
    set_today("2024-11-02");
    const struct test_loan asked = lend_guaranteed(&d, "HT-1", "一支行");
    const struct test_loan repaid = lend_guaranteed(&d, "HT-2", "二支行");
    look_at_all(&d);
    assert_ok(deadline_cache_refresh(d.board, day_of_text("2024-11-02"), 60000, &has_more));
    assert_false(has_more);
    assert_board(&d, NULL, "2024-11-02", "");
    assert_board(&d, "一支行", "2024-11-03", "HT-1 guarantee 2024-12-03 yellow;");
    assert_board(&d, "二支行", "2024-12-01", "HT-2 guarantee 2024-12-03 red;");
    assert_board(&d, "三支行", "2024-12-01", "");
    record_notice(asked, "2024-11-01", "催收函", "已签收", ",'party.name':'周建'");
    look_at_all(&d);
    assert_board(&d, NULL, "2024-12-01", "HT-2 guarantee 2024-12-03 red;");
    record_repayment(repaid, "2024-11-01", "100000.00", "940.00", "");
    look_at_all(&d);
    assert_board(&d, NULL, "2024-12-01", "");
    assert_board(&d, NULL, "2027-10-30",
                 "HT-1 limitation 2027-06-03 red;HT-1 guarantor_limitation 2027-11-01 red;");
}

static void a_loan_gets_there_without_a_new_record_and_follows_the_settings(void **state)
{
    DEFER(desk_fini) struct desk d = open_desk(state);
    set_today("2024-06-03");
    (void)lend_guaranteed(&d, "HT-1", "一支行");
    look_at_all(&d);
    assert_board(&d, NULL, "2024-12-01", "");
    set_today("2024-06-04");
    look_at_all(&d);
    assert_board(&d, NULL, "2024-12-01", "HT-1 guarantee 2024-12-03 red;");
    json_object_set_new(d.settings, "matters",
                        json_of_quoted("[{'contract_no':'HT-1','defendants':[{'id_number':'" ZHOU
                                       "','guarantee':{'months':7}}]}]"));
    look_at_all(&d);
    assert_board(&d, NULL, "2024-12-10", "HT-1 guarantee 2025-01-03 yellow;");
}

static void a_contract_without_a_drawdown_counts_once_somebody_is_reminded(void **state)
{
    DEFER(desk_fini) struct desk d = open_desk(state);
    const struct test_loan       x = {d.b, "HT-1"};
    set_today("2024-11-02");
    record_contract(x, "2024-03-01", "2024-06-03", "一支行");
    look_at_all(&d);
    assert_board(&d, NULL, "2027-06-01", "");
    record_notice(x, "2024-06-10", "催收函", "未送达", "");
    look_at_all(&d);
    assert_board(&d, NULL, "2027-06-01", "HT-1 limitation 2027-06-03 red;");
}

static void loans_of_an_earlier_version_get_their_days(void **state)
{
    DEFER(desk_fini) struct desk d = open_desk(state);
    const struct test_loan       undrawn = {d.b, "HT-2"};
    set_today("2024-11-02");
    (void)lend_guaranteed(&d, "HT-1", "一支行");
    record_contract(undrawn, "2024-03-01", "2024-06-03", "一支行");
    record_notice(undrawn, "2024-06-10", "催收函", "未送达", "");
    look_at_all(&d);
    run_sql(&d, "DROP TABLE kept_life; DELETE FROM loan_look WHERE loan_id = 2;"
                "UPDATE look_feed SET terms = terms - 1"); /* the overviews' form of before */
    run_sql(&d, schema_kept_lives);
    assert_board(&d, NULL, "2027-06-01", "");
    look_at_all(&d);
    assert_board(&d, NULL, "2027-06-01",
                 "HT-1 guarantee 2024-12-03 yellow;HT-1 limitation 2027-06-03 red;"
                 "HT-2 limitation 2027-06-03 red;");
}

static void a_loan_that_cannot_be_read_stays_and_says_so(void **state)
{
    DEFER(desk_fini) struct desk d = open_desk(state);
    set_today("2024-11-02");
    const struct test_loan x = lend_guaranteed(&d, "HT-1", "一支行");
    look_at_all(&d);
    record_notice(x, "2024-06-10", "催收函", "未送达", "");
    run_sql(&d, "UPDATE record SET received_ms = 1 WHERE kind = 'loan.notice'");
    look_at_all(&d);
    assert_board(&d, NULL, "2024-11-10",
                 "HT-1 uncounted 2024-11-10 red;HT-1 guarantee 2024-12-03 yellow;");
    run_sql(&d, "UPDATE kept_life SET sealed = x'00', has_failed = 0, place = place + 1");
    assert_board(&d, NULL, "2024-11-10", " uncounted 2024-11-10 red;");
    run_sql(&d, "UPDATE matter SET last_seq = 99; UPDATE kept_life SET place = place + 1");
    assert_board(&d, NULL, "2024-11-10", " uncounted 2024-11-10 red;");
}

static void measure_days(const struct desk *d, const char *day, uint64_t *kinds)
{
    assert_ok(deadline_metrics_update(d->board, beijing_midnight(day_of_text(day)), kinds));
}

static void an_alarm_follows_the_nearest_day_of_its_kind(void **state)
{
    DEFER(desk_fini) struct desk d = open_desk(state);
    uint64_t                     kinds = 0;
    set_today("2024-11-02");
    const struct test_loan x = lend_guaranteed(&d, "HT-1", "一支行");
    look_at_all(&d);
    measure_days(&d, "2024-11-02", &kinds);
    assert_int_equal(alarm_cause_of(ALARM_RIGHT_NEAR), ALARM_NONE);
    measure_days(&d, "2024-12-03", &kinds);
    assert_true(metrics_have("deadline_seconds{kind=\"guarantee\"} 86400\n"));
    assert_int_equal(alarm_cause_of(ALARM_RIGHT_NEAR), ALARM_RED);
    record_notice(x, "2024-11-01", "催收函", "已签收", ",'party.name':'周建'");
    look_at_all(&d);
    measure_days(&d, "2024-12-03", &kinds);
    assert_false(metrics_have("deadline_seconds"));
    assert_int_equal(alarm_cause_of(ALARM_RIGHT_NEAR), ALARM_NONE);
}

static void lend_with_history(const struct desk *d, const char *history)
{
    DEFER(buf_fini) struct buf sealed = {0};
    struct db                 *db = d->b->f.db;
    const int64_t              id = id_of_loan(lend_guaranteed(d, "HT-1", "一支行"));
    assert_ok(loan_text_encrypt(&d->b->f.bank, db, id, CACHED_HISTORY_ABOUT, bytes_str(history),
                                &sealed));
    assert_ok(db_begin(db));
    assert_ok(cached_history_put(
        db, &(struct cached_loan_history){.loan_id = id, .encrypted_history = buf_bytes(&sealed)}));
    assert_ok(db_commit(db));
}

static void the_debt_of_a_second_suit_on_one_note_is_marked_as_repeated(void **state)
{
    static const char history[] =
        "{\"is_counted\":true,\"day\":\"2024-11-02\",\"suits\":{\"A\":{},\"B\":{},\"C\":{}},"
        "\"notes\":[{\"key\":\"N\",\"principal\":500},{\"key\":\"M\",\"principal\":700}],"
        "\"events\":["
        "{\"event\":\"filed\",\"on\":\"2024-10-08\",\"suit\":\"A\",\"notes\":[\"N\"]},"
        "{\"event\":\"filed\",\"on\":\"2024-10-09\",\"suit\":\"B\",\"notes\":[\"N\"]},"
        "{\"event\":\"filed\",\"on\":\"2024-10-10\",\"suit\":\"C\",\"notes\":[\"M\"]}]}";
    DEFER(desk_fini) struct desk d = open_desk(state);
    DEFER(json_unref) json_t    *all = NULL;
    set_today("2024-11-02");
    lend_with_history(&d, history);
    assert_ok(deadline_cache_debts_json(d.board, day_of_text("2024-11-02"), &all));
    const json_t *debts = json_object_iter_value(json_object_iter(all));
    assert_non_null(strstr(json_member_str(debts, "B"), "\"is_repeated\":true"));
    assert_null(strstr(json_member_str(debts, "A"), "is_repeated"));
    assert_null(strstr(json_member_str(debts, "C"), "is_repeated"));
    assert_non_null(strstr(json_member_str(debts, "C"), "\"is_separate\":true"));
    assert_non_null(strstr(json_member_str(debts, "A"), "\"is_separate\":false"));
}

/* Returns the bytes that the cache holds for an imported case with so many monthly balances. */
static int64_t bytes_held_after_months(int months)
{
    enum { LOANS = 50 }; /* so many that the blocks which malloc keeps at hand do not count */
    DEFER(buf_fini) struct buf history = {0};
    struct cached_loan        *loans[LOANS];
    const int64_t              today = date_to_days(day_of_text("2024-11-02"));
    assert_ok(buf_add_str(&history,
                          "{'day':'2024-11-02','is_counted':true,'events':[{'event':'filed',"
                          "'on':'2018-01-08','suit':'台账1-0002','parties':['B']}],"
                          "'suits':{'台账1-0002':{'is_entered':true,'judged':{'entries':[{}"));
    for (int m = 1; m <= months; m++)
        assert_ok(buf_addf(&history,
                           ",{'state':'counts','event':'balance','record':'B%d','day':'%s',"
                           "'principal':'1000.00','interest':'%d.00','runs':'不再计息',"
                           "'delay':'不计','delay_interest':'0.00'},"
                           "{'state':'counts','event':'balance_approved','about':'B%d'}",
                           m, iso_date_text_of(date_of_days(today - 30L * (months - m) - 1)).text,
                           m, m));
    assert_ok(buf_add_str(&history, "]}}}}"));
    for (size_t i = 0; i < history.n; i++)
        if (history.p[i] == '\'') history.p[i] = '"';
    const size_t before = mallinfo2().uordblks;
    for (size_t i = 0; i < LOANS; i++) {
        loans[i] = calloc(1, sizeof *loans[i]);
        assert_ok(cached_loan_calculate(loans[i], buf_bytes(&history), today, DAYS_HELD));
    }
    const int64_t held = (int64_t)mallinfo2().uordblks - (int64_t)before;
    assert_int_equal(money_fen(loans[0]->days[today % DAYS_HELD].owed.sum), 100000 + 100 * months);
    for (size_t i = 0; i < LOANS; i++) cached_loan_free(&loans[i]);
    return held / LOANS;
}

static void a_cached_case_does_not_grow_with_its_monthly_balances(void **)
{
    const int64_t young = bytes_held_after_months(1);
    assert_true(bytes_held_after_months(60) <= young + young / 5);
}

static void a_suit_s_days_are_kept_before_they_are_listed(void **state)
{
    static const char history[] =
        "{\"contract_no\":\"HT-1\",\"events\":["
        "{\"event\":\"filed\",\"on\":\"2024-11-01\",\"suit\":\"S\",\"parties\":[\"B\"]},"
        "{\"event\":\"hearing\",\"on\":\"2024-11-01\",\"suit\":\"S\",\"until\":\"2025-01-06\"}]}";
    DEFER(desk_fini) struct desk d = open_desk(state);
    set_today("2024-11-02");
    lend_with_history(&d, history);
    assert_board(&d, NULL, "2024-11-02", "ahead accept 2024-11-08;ahead hearing 2025-01-06;");
    assert_board(&d, "二支行", "2024-11-02", "");
    assert_board(&d, NULL, "2024-12-07", "HT-1 accept 2024-11-08 ;HT-1 hearing 2025-01-06 yellow;");
    uint64_t kinds = 0;
    measure_days(&d, "2024-11-08", &kinds);
    assert_true(metrics_have("filings_unanswered 0\n"));
    measure_days(&d, "2024-12-07", &kinds);
    assert_true(metrics_have("filings_unanswered 1\n"));
}

static void one_screening_lists_a_suit_and_its_deadlines_however_many_loans_wait(void **state)
{
    enum { MORE_THAN_A_BATCH = 101 };
    DEFER(desk_fini) struct desk                           d = open_desk(state);
    DEFER(cached_list_entry_fini) struct cached_list_entry before = {0}, after = {0};
    struct db                                             *db = d.b->f.db;
    struct loan_screening_run_result                       r;
    set_today("2025-03-05");
    DEFER(sued_fini) struct sued x = draft_suit_saying(state, "{}");
    for (int i = 0; i < MORE_THAN_A_BATCH; i++) {
        char contract_no[16];
        (void)snprintf(contract_no, sizeof contract_no, "OTHER-%d", i);
        record_contract((struct test_loan){d.b, contract_no}, "2024-03-01", "2024-06-03", "二支行");
    }
    look_at_all(&d);
    assert_ok(list_cache_get(db, x.suit.matter_id, x.suit.id, &before));
    add_filing(&x, "S", "{" BOTH "}", STATUS("received", "03-03", ENTRY("received", "03-03", "")));
    assert_ok(db_begin(db));
    for (int i = 1; i <= MORE_THAN_A_BATCH; i++)
        assert_ok(loan_mark_changed(db, x.suit.matter_id + i));
    assert_ok(db_commit(db));
    const struct litigation_context l = {.bank = &d.b->f.bank, .db = db, .settings = d.settings};
    assert_ok(screen_next_batch_of_loans(&l, screening_settings_hashes_of(d.settings), &r));
    assert_true(r.loans_due_n > 0);
    assert_ok(list_cache_get(db, x.suit.matter_id, x.suit.id, &after));
    assert_true(after.filing_version > before.filing_version && after.encrypted_entry.n > 0);
    assert_board(&d, "一支行", "2025-03-05", "ahead accept 2025-03-10;");
}

static void a_destroyed_loan_goes_at_once(void **state)
{
    DEFER(desk_fini) struct desk d = open_desk(state);
    set_today("2024-11-02");
    (void)lend_guaranteed(&d, "HT-1", "一支行");
    look_at_all(&d);
    assert_board(&d, NULL, "2024-12-01", "HT-1 guarantee 2024-12-03 red;");
    struct matter m;
    assert_ok(matter_get_id(d.b->f.db, id_of_loan((struct test_loan){d.b, "HT-1"}), &m));
    assert_ok(db_begin(d.b->f.db));
    m.wrapped_key_n = MATTER_ERASED_SIZE;
    assert_ok(matter_set_key(d.b->f.db, &m));
    assert_ok(db_commit(d.b->f.db));
    assert_board(&d, NULL, "2024-12-01", "");
    look_at_all(&d);
    assert_board(&d, NULL, "2024-12-01", "");
}

static enum gz_err add_unsued_cash(void *sum, const struct suit_report_figures_with_history *loan)
{
    POOL_EACH(r, loan->history->unsued_receipts)
        *(int64_t *)sum += payment_breakdown_total(r->parts);
    return GZ_OK;
}

static void a_loan_that_was_repaid_late_keeps_its_cash_and_has_no_deadline(void **state)
{
    DEFER(desk_fini) struct desk d = open_desk(state);
    int64_t                      sum = 0;
    set_today("2024-11-02");
    record_repayment(lend_guaranteed(&d, "HT-1", "一支行"), "2024-06-03", "100000.00", "940.00",
                     "");
    record_repayment(lend_guaranteed(&d, "HT-2", "一支行"), "2024-06-05", "100000.00", "970.28",
                     "");
    look_at_all(&d);
    assert_ok(deadline_cache_each_unsued(d.board, NULL, day_of_text("2024-11-02"), add_unsued_cash,
                                         &sum));
    assert_int_equal(sum, 10097028);
    assert_board(&d, NULL, "2024-12-01", "");
}

struct second_reader {
    struct deadline_cache *board;
    pthread_t              thread;
    size_t                 settlements_n;
    bool                   has_ended;
};

static enum gz_err count_settlement(void *n, const struct repayment_settlement *,
                                    const struct loan_branch *)
{
    ++*(size_t *)n;
    return GZ_OK;
}

static void *read_settlements(void *ctx)
{
    struct second_reader           *r = ctx;
    const struct permission_request who = {.act = ACT_SUIT_LIST, .unit = "一支行"};
    (void)!deadline_cache_each_settlement(r->board, &who, 0, count_settlement, &r->settlements_n);
    return NULL;
}

static enum gz_err wait_for_second_reader(void *ctx, const struct repayment_settlement *,
                                          const struct loan_branch *)
{
    enum { HANG_S = 20 };
    struct second_reader *r = ctx;
    assert_int_equal(pthread_create(&r->thread, NULL, read_settlements, r), 0);
    r->has_ended =
        pthread_timedjoin_np(r->thread, NULL, &(struct timespec){time(NULL) + HANG_S, 0}) == 0;
    return GZ_OK;
}

static void nobody_waits_while_the_settlements_are_visited(void **state)
{
    DEFER(desk_fini) struct desk    d = open_desk(state);
    const struct permission_request who = {.act = ACT_SUIT_LIST, .unit = "一支行"};
    struct second_reader            other = {.board = d.board};
    set_today("2024-11-02");
    lend_guaranteed(&d, "HT-1", "一支行");
    look_at_all(&d);
    store_old_plan(&(struct litigation_context){.bank = &d.b->f.bank, .db = d.b->f.db}, 1,
                   SETTLEMENT_AGREED, "2024-11-01", "2024-12-01", 100000);
    assert_ok(deadline_cache_each_settlement(d.board, &who, 0, wait_for_second_reader, &other));
    assert_true(other.has_ended);
    assert_int_equal(other.settlements_n, 1);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(rows_come_with_the_days_and_go_with_events),
        INSTALLED_TEST(a_loan_gets_there_without_a_new_record_and_follows_the_settings),
        INSTALLED_TEST(a_contract_without_a_drawdown_counts_once_somebody_is_reminded),
        INSTALLED_TEST(loans_of_an_earlier_version_get_their_days),
        INSTALLED_TEST(a_loan_that_cannot_be_read_stays_and_says_so),
        INSTALLED_TEST(an_alarm_follows_the_nearest_day_of_its_kind),
        INSTALLED_TEST(the_debt_of_a_second_suit_on_one_note_is_marked_as_repeated),
        cmocka_unit_test(a_cached_case_does_not_grow_with_its_monthly_balances),
        INSTALLED_TEST(a_suit_s_days_are_kept_before_they_are_listed),
        INSTALLED_TEST(one_screening_lists_a_suit_and_its_deadlines_however_many_loans_wait),
        INSTALLED_TEST(a_loan_that_was_repaid_late_keeps_its_cash_and_has_no_deadline),
        INSTALLED_TEST(a_destroyed_loan_goes_at_once),
        INSTALLED_TEST(nobody_waits_while_the_settlements_are_visited),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
