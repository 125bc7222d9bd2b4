/* When a loan gets tallies, what they hold, and that nothing else notices them. */
#include "app/loan/loan_tally.h"

#include <sqlite3.h>
#include <unistd.h>

#include "app/earlier_fixture.h"
#include "app/litigation/lists/loan_screening_job.h"
#include "app/litigation/life_fixture.h"
#include "app/loan/find_unmatched_loan_records.h"
#include "app/loan/join_matters.h"
#include "app/log_fixture.h"
#include "app/record/intake_closed.h"
#include "app/record/read_record_field.h"
#include "app/record/retention.h"
#include "base/beijing.h"
#include "litigation/loan_chain.h"
#include "store/db/sql_query_helpers.h"
#include "store/evidence/joined_matter.h"
#include "store/evidence/search.h"
#include "store/litigation/pre_suit_screening_queue.h"
#include "store/litigation/newest_loan_record.h"
#include "store/loan_matters.h"

struct desk {
    struct installed_bank *b;
    json_t                *settings;
    struct fixture_log     log;
    int64_t                day;
};

static void set_time(struct desk *d, int64_t day, int minute)
{
    d->day = day;
    clock_shift_s(0);
    clock_shift_s(beijing_midnight(date_of_days(day)).s + minute * 60 - clock_now().s);
}

static void open_desk(void **state, const char *day, struct desk *d)
{
    *d = (struct desk){.b = *state, .settings = json_object()};
    fixture_log_init(&d->b->f, &d->log);
    d->b->f.bank.files_in_minute = 7 * 60;
    set_time(d, date_to_days(day_of_text(day)), 12 * 60);
}

static void desk_fini(struct desk *d)
{
    json_decref(d->settings);
    fixture_log_fini(&d->log);
    clock_shift_s(0);
}

static size_t count_due_looks(const struct desk *d)
{
    size_t n = 0;
    assert_ok(screening_queue_count_due(d->b->f.db, time_to_ms(clock_now()), &n));
    return n;
}

/* Does what the screening job does, and returns the number of new tallies. */
static size_t run_job(const struct desk *d)
{
    const struct litigation_context l = {
        .bank = &d->b->f.bank, .db = d->b->f.db, .settings = d->settings};
    struct loan_screening_run_result looks;
    struct loan_tally_result         tallies;
    size_t                           n = 0;
    do {
        assert_ok(
            screen_next_batch_of_loans(&l, screening_settings_hashes_of(d->settings), &looks));
        assert_ok(loan_tally_record_due(l.bank, l.db, &tallies));
        n += tallies.recorded;
    } while (tallies.has_more || count_due_looks(d) > 0);
    return n;
}

/* Runs the job on each day through `last`: just before files_in_by, at it, and at noon. */
static void live_through(struct desk *d, const char *last)
{
    while (d->day < date_to_days(day_of_text(last))) {
        set_time(d, d->day + 1, 7 * 60 - 1);
        assert_int_equal(run_job(d), 0);
        set_time(d, d->day, 7 * 60);
        (void)run_job(d);
        set_time(d, d->day, 12 * 60);
        assert_int_equal(run_job(d), 0);
    }
}

static enum gz_err add_tally(void *text, const struct record *r)
{
    if (strcmp(r->kind, LOAN_TALLY_KIND) != 0) return GZ_OK;
    const struct date day = date_in_beijing((struct time){.s = r->received_ms / 1000});
    return buf_addf(text, "%02d-%02d#%d ", day.month, day.day, (int)r->seq);
}

static void expect_tallies(struct test_loan x, const char *expected)
{
    DEFER(buf_fini) struct buf text = {0};
    assert_ok(search_by_loan(x.b->f.db, id_of_loan(x), 0, add_tally, &text));
    assert_ok(buf_add_byte(&text, 0));
    assert_string_equal((const char *)text.p, expected);
}

/* The loan has two records, and is in default from 2026-07-02. */
static struct test_loan add_defaulted_loan(const struct desk *d, const char *no)
{
    const struct test_loan x = {d->b, no};
    record_contract(x, "2026-01-05", "2026-07-01", "一支行");
    record_drawdown(x, "2026-01-05", "JJ-1", "2026-07-01");
    return x;
}

static void run_sql(const struct desk *d, const char *sql)
{
    sqlite3 *c = NULL;
    assert_int_equal(sqlite3_open(fixture_path(&d->b->f, "bank.sqlite"), &c), SQLITE_OK);
    earlier_run(c, sql);
    assert_int_equal(sqlite3_close(c), SQLITE_OK);
}

/* The fixture's peer tells the real time, so only that time is trusted. */
static void use_real_time(const struct installed_bank *b)
{
    clock_shift_s(0);
    while (!loan_tally_is_allowed(&b->f.bank)) (void)usleep(1000);
}

static void tally_now(struct test_loan x, struct record *out)
{
    char id[ENTRY_ID_SIZE + 1];
    use_real_time(x.b);
    assert_ok(loan_tally_record(&x.b->f.bank, x.b->f.db, id_of_loan(x), id));
    assert_ok(record_get(x.b->f.db, bytes_str(id), out));
}

/* --- the schedule ----------------------------------------------------------------------------- */

static void tallies_begin_with_the_default_and_follow_five_quiet_days(void **state)
{
    DEFER(desk_fini) struct desk     d;
    DEFER(record_fini) struct record delivered = {0};
    open_desk(state, "2026-06-29", &d);
    const struct test_loan x = add_defaulted_loan(&d, "HT-1");
    for (int i = 0; i < 18; i++) record_guarantor(x, "2026-01-05", "");
    live_through(&d, "2026-07-10");
    record_notice(x, "2026-07-10", "催收函", "已签收", "");
    live_through(&d, "2026-08-10");
    record_repayment(x, "2026-08-10", "50000.00", "0.00", "");
    live_through(&d, "2026-08-24");
    expect_tallies(x, "07-02#21 07-07#22 07-15#24 07-20#25 07-25#26 07-30#27 08-04#28 08-09#29 "
                      "08-15#31 08-20#32 ");
    tally_now(x, &delivered);
    assert_int_equal(delivered.seq, 33);
}

static void tallies_end_with_payment_sale_or_write_off_and_may_begin_again(void **state)
{
    DEFER(desk_fini) struct desk d;
    open_desk(state, "2026-06-30", &d);
    const struct test_loan paid = add_defaulted_loan(&d, "HT-1"),
                           sold = add_defaulted_loan(&d, "HT-2"),
                           lost = add_defaulted_loan(&d, "HT-3"),
                           sound = add_defaulted_loan(&d, "HT-4");
    record_repayment(sound, "2026-06-30", "100000.00", "1760.00", "");
    live_through(&d, "2026-07-03");
    record_repayment(paid, "2026-07-03", "100000.00", "1900.00", "");
    record_on(sold, "2026-07-03", "loan.status", "'status':'债权转让'");
    record_on(lost, "2026-07-03", "loan.status", "'status':'核销'");
    live_through(&d, "2026-07-20");
    record_on(sold, "2026-07-20", "loan.status", "'status':'债权转回'");
    live_through(&d, "2026-07-28");
    expect_tallies(paid, "07-02#3 ");
    expect_tallies(sold, "07-02#3 07-25#6 ");
    expect_tallies(lost, "07-02#3 ");
    expect_tallies(sound, "");
}

static void one_tally_catches_up_after_downtime(void **state)
{
    DEFER(desk_fini) struct desk d;
    open_desk(state, "2026-06-30", &d);
    const struct test_loan x = add_defaulted_loan(&d, "HT-1");
    assert_int_equal(run_job(&d), 0);
    set_time(&d, d.day + 2, 15 * 60);
    assert_int_equal(run_job(&d), 1);
    set_time(&d, d.day + 30, 15 * 60);
    assert_int_equal(run_job(&d), 1);
    json_object_set_new(d.settings, "matters", json_array()); /* Screens the loan again. */
    live_through(&d, "2026-08-08");
    expect_tallies(x, "07-02#3 08-01#4 08-06#5 ");
}

static void an_upgrade_is_tallied_at_once_and_an_import_on_the_next_morning(void **state)
{
    DEFER(desk_fini) struct desk d;
    open_desk(state, "2026-07-10", &d);
    const struct test_loan old = add_defaulted_loan(&d, "HT-1");
    assert_int_equal(run_job(&d), 0);
    run_sql(&d, "DELETE FROM tally_plan;"
                "UPDATE look_feed SET terms = terms - 1"); /* as the last release left it */
    set_time(&d, date_to_days(day_of_text("2026-10-01")), 15 * 60);
    assert_int_equal(run_job(&d), 1);
    live_through(&d, "2026-10-02");
    const struct test_loan imported = add_defaulted_loan(&d, "HT-2");
    assert_int_equal(run_job(&d), 0);
    set_time(&d, d.day + 1, 2 * 60);
    const struct test_loan at_night = add_defaulted_loan(&d, "HT-3");
    set_time(&d, d.day, 7 * 60);
    assert_int_equal(run_job(&d), 1);
    live_through(&d, "2026-10-04");
    expect_tallies(at_night, "10-04#3 ");
    expect_tallies(old, "10-01#3 ");
    expect_tallies(imported, "10-03#3 ");
}

static void a_destroyed_or_damaged_loan_does_not_block_the_others(void **state)
{
    DEFER(desk_fini) struct desk d;
    struct loan_tally_result     r;
    char                         id[ENTRY_ID_SIZE + 1];
    open_desk(state, "2026-06-30", &d);
    const int64_t gone = id_of_loan(add_defaulted_loan(&d, "HT-1"));
    (void)add_defaulted_loan(&d, "HT-2");
    const struct test_loan x = add_defaulted_loan(&d, "HT-3");
    live_through(&d, "2026-07-02");
    assert_ok(db_begin(d.b->f.db));
    assert_ok(matter_set_key(d.b->f.db,
                             &(struct matter){.id = gone, .wrapped_key_n = MATTER_ERASED_SIZE}));
    assert_ok(db_commit(d.b->f.db));
    run_sql(&d, "UPDATE record SET received_ms = 1 WHERE matter_id = 2 AND seq = 1;"
                "UPDATE loan_look SET due_ms = 9000000000000");
    set_time(&d, d.day + 7, 7 * 60);
    do assert_ok(loan_tally_record_due(&d.b->f.bank, d.b->f.db, &r));
    while (r.has_more);
    expect_tallies(x, "07-02#3 07-09#4 ");
    assert_err(loan_tally_record(&d.b->f.bank, d.b->f.db, gone, id), GZ_BUSY);
    use_real_time(d.b);
    assert_err(loan_tally_record(&d.b->f.bank, d.b->f.db, gone, id), GZ_ERASED);
}

/* A missed tally cannot be made up for when the record is repaired. */
static void tallies_go_on_while_a_record_is_damaged(void **state)
{
    DEFER(desk_fini) struct desk d;
    open_desk(state, "2026-06-30", &d);
    const struct test_loan x = add_defaulted_loan(&d, "HT-1");
    live_through(&d, "2026-07-02");
    record_guarantor(x, "2026-01-05", "");
    run_sql(&d, "UPDATE record SET received_ms = received_ms + 1 WHERE seq = 4");
    live_through(&d, "2026-07-10");
    run_sql(&d, "UPDATE record SET received_ms = received_ms - 1 WHERE seq = 4");
    expect_tallies(x, "07-02#3 07-07#5 ");
}

/* The service stays closed in this process, so this test is the last. */
static void tallies_end_when_the_bank_accepts_no_more_records(void **state)
{
    DEFER(desk_fini) struct desk d;
    open_desk(state, "2026-06-30", &d);
    const struct test_loan x = add_defaulted_loan(&d, "HT-1");
    live_through(&d, "2026-07-02");
    intake_close((struct date){2026, 1, 5});
    live_through(&d, "2026-07-10");
    expect_tallies(x, "07-02#3 ");
}

/* --- one tally -------------------------------------------------------------------------------- */

static void expect_field(const struct desk *d, const struct record *r, const char *field,
                         struct bytes expected)
{
    DEFER(buf_fini) struct buf text = {0};
    assert_ok(record_read_field_value(&d->b->f.bank, d->b->f.db, r->id, field, &text));
    assert_true(bytes_eq(buf_bytes(&text), expected));
}

static uint64_t news_behind(struct test_loan x, uint64_t seq)
{
    struct newest_loan_record news;
    assert_ok(newest_record_that_can_affect_suit(x.b->f.db, id_of_loan(x), seq, &news));
    return news.seq;
}

static void a_tally_names_the_end_of_each_joined_matter(void **state)
{
    enum { STEPS_BEFORE_JOINS = 20 };
    DEFER(desk_fini) struct desk     d;
    DEFER(record_fini) struct record tally = {0};
    DEFER(buf_fini) struct buf       expected = {0};
    struct matter                    joined;
    struct catalog                  *installed = ((struct installed_bank *)*state)->f.catalog;
    open_desk(state, "2026-06-30", &d);
    const struct test_loan x = add_defaulted_loan(&d, "HT-1");
    run_sql(&d, "DELETE FROM loan_name");
    for (int i = 0; i < 3; i++)
        record_repayment((struct test_loan){d.b, "ht 1"}, "2026-06-30", "1.00", "0.00", "");
    d.b->f.catalog = NULL;
    fixture_set_back(&d.b->f, STEPS_BEFORE_JOINS);
    catalog_close(&d.b->f.catalog);
    d.b->f.bank.catalog = d.b->f.catalog = installed;
    tally_now(x, &tally);
    assert_true(tally.matter_id == 1 && tally.seq == 3);
    assert_ok(matter_get_id(d.b->f.db, 2, &joined));
    struct tally_line line = {.seq = 3, .fingerprint = joined.last_fingerprint};
    memcpy(line.group_id, joined.handle, sizeof line.group_id);
    assert_ok(tally_line_append(&line, &expected));
    expect_field(&d, &tally, "matters", buf_bytes(&expected));
    expect_field(&d, &tally, "contract_no", BYTES_LIT("HT-1"));
    assert_true(news_behind(x, 4) == 5 && news_behind(x, 5) == 0);
    record_repayment(x, "2026-06-30", "1.00", "0.00", "");
    assert_int_equal(news_behind(x, 5), 7);
}

static void a_busy_head_postpones_no_tally_of_a_joined_matter(void **state)
{
    DEFER(desk_fini) struct desk d;
    open_desk(state, "2026-06-30", &d);
    const struct test_loan x = add_defaulted_loan(&d, "HT-1");
    record_repayment((struct test_loan){d.b, "HT-2"}, "2026-06-30", "1.00", "0.00", "");
    assert_ok(db_begin(d.b->f.db));
    assert_ok(merge_duplicate_loans(d.b->f.db, 1, 2));
    assert_ok(db_commit(d.b->f.db));
    live_through(&d, "2026-07-06");
    record_notice(x, "2026-07-06", "催收函", "已签收", "");
    live_through(&d, "2026-07-08");
    expect_tallies(x, "07-02#3 07-07#5 ");
}

static void no_source_may_send_a_tally(void **state)
{
    DEFER(desk_fini) struct desk     d;
    DEFER(record_fini) struct record tally = {0};
    open_desk(state, "2026-06-30", &d);
    const struct test_loan x = add_defaulted_loan(&d, "HT-1");
    assert_string_equal(
        take(d.b, "T1", LOAN_TALLY_KIND, "HT-1", "'occurred_at':'2026-06-30 10:00:00'", ""),
        "source");
    expect_tallies(x, "");
    tally_now(x, &tally);
    expect_field(&d, &tally, "matters", BYTES_LIT(""));
}

static uint64_t count_of(const struct desk *d, const char *sql)
{
    uint64_t n = 0;
    assert_ok(DB_VALUE(&n, d->b->f.db, sql, 1));
    return n;
}

static void a_tally_is_no_news_of_its_loan(void **state)
{
    static const char                turn[] = "SELECT turn FROM loan_look WHERE loan_id = ?";
    DEFER(desk_fini) struct desk     d;
    DEFER(record_fini) struct record tally = {0};
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    struct retention                         before, after;
    struct newest_loan_record                newest;
    const char                              *why;
    open_desk(state, "2026-06-20", &d);
    const struct test_loan x = add_defaulted_loan(&d, "HT-1");
    live_through(&d, "2026-06-22");
    const uint64_t turns = count_of(&d, turn);
    assert_ok(retention_of_loan(&d.b->f.bank, d.b->f.db, 1, &before));
    tally_now(x, &tally);
    set_time(&d, d.day, 13 * 60);
    assert_int_equal(run_job(&d), 0);
    assert_int_equal(count_of(&d, turn), turns);
    assert_int_equal(count_of(&d, "SELECT " LOAN_REVISION("?1")), 2);
    assert_ok(retention_of_loan(&d.b->f.bank, d.b->f.db, 1, &after));
    assert_true(after.until_ms == before.until_ms && after.records == 3);
    assert_ok(newest_loan_record_received_by_time(d.b->f.db, 1, INT64_MAX, &newest));
    assert_true(newest.seq == 2 && news_behind(x, 2) == 0);
    record_repayment(x, "2026-06-22", "1.00", "0.00", "");
    assert_ok(loan_facts_read_with_unpublished_records(&d.b->f.bank, d.b->f.db, true,
                                                       BYTES_LIT("HT-1"), &f, &why));
    assert_true(f.rows.records_n == 3 && f.rows.unpublished == 3);
    assert_true(loan_facts_newest_record_seq(&f) == 4 && news_behind(x, 2) == 4);
}

static void a_tally_of_a_loan_without_a_contract_is_not_unmatched(void **state)
{
    DEFER(desk_fini) struct desk     d;
    DEFER(record_fini) struct record tally = {0};
    open_desk(state, "2026-06-30", &d);
    const struct test_loan x = {d.b, "HT-1"};
    record_drawdown(x, "2026-01-05", "JJ-1", "2026-07-01");
    tally_now(x, &tally);
    expect_field(&d, &tally, "contract_no", BYTES_LIT("HT-1"));
    for (bool did = true; did;)
        assert_ok(unmatched_records_check_next_batch(&d.b->f.bank, d.b->f.db, INT64_MAX, &did));
    assert_int_equal(count_of(&d, "SELECT count(*) FROM stray WHERE loan_id = ?"), 1);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(tallies_begin_with_the_default_and_follow_five_quiet_days),
        INSTALLED_TEST(tallies_end_with_payment_sale_or_write_off_and_may_begin_again),
        INSTALLED_TEST(one_tally_catches_up_after_downtime),
        INSTALLED_TEST(an_upgrade_is_tallied_at_once_and_an_import_on_the_next_morning),
        INSTALLED_TEST(a_destroyed_or_damaged_loan_does_not_block_the_others),
        INSTALLED_TEST(tallies_go_on_while_a_record_is_damaged),
        INSTALLED_TEST(a_tally_names_the_end_of_each_joined_matter),
        INSTALLED_TEST(a_busy_head_postpones_no_tally_of_a_joined_matter),
        INSTALLED_TEST(no_source_may_send_a_tally),
        INSTALLED_TEST(a_tally_is_no_news_of_its_loan),
        INSTALLED_TEST(a_tally_of_a_loan_without_a_contract_is_not_unmatched),
        INSTALLED_TEST(tallies_end_when_the_bank_accepts_no_more_records),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
