/* When a suit's deliveries begin and end. tests/e2e/test_deliveries.py has a court take them. */
#include "app/litigation/filing/send_loan_records_to_court.h"

#include "app/litigation/entering_fixture.h"
#include "app/litigation/sued_fixture.h"
#include "app/litigation/settings_shelf.h"
#include "app/log_fixture.h"
#include "app/record/intake_closed.h"
#include "store/db/sql_query_helpers.h"
#include "store/litigation/progress_of_sending_records_to_court.h"

#define PENDING STATUS("accepted", "03-03", ENTRY("accepted", "03-04", ""))
#define TAKES   "{'takes_records':true}"

struct office {
    struct sued             sued;
    struct desk             desk;
    struct db              *db;
    struct fixture_log      log;
    struct settings_shelf  *shelf;
    struct litigation_pool *pool;
};

static void office_fini(struct office *o)
{
    litigation_pool_free(&o->pool);
    settings_shelf_close(&o->shelf);
    fixture_log_fini(&o->log);
    sued_fini(&o->sued);
}

static void set_rules(const struct office *o, const char *quoted)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    set_quoted(&feed.court_rules, quoted);
    assert_ok(db_begin(o->db));
    assert_ok(court_sync_state_set(o->db, &feed));
    assert_ok(db_commit(o->db));
}

static void open_office(void **state, struct office *o)
{
    DEFER(buf_fini) struct buf why = {0};
    *o = (struct office){.sued = draft_suit_saying(state, "{'notes':[{'no':'JJ-1'}]}")};
    const struct bank *bank = &o->sued.loan.b->f.bank;
    o->db = o->sued.loan.b->f.db;
    o->desk = (struct desk){
        .loan = o->sued.loan,
        .officer = {.name = "yu", .person = "于", .branch = "一支行", .role = ROLE_OFFICER},
        .today = "2025-12-01",
        .suit = "S"};
    add_filing(&o->sued, "S", "{" BOTH "}", PENDING);
    set_rules(o, TAKES);
    fixture_log_init(&o->sued.loan.b->f, &o->log);
    fixture_open_pool(&o->sued.loan.b->f);
    assert_ok(settings_shelf_open(bank, o->db, NULL, &o->shelf));
    assert_ok(litigation_pool_new(
        &(struct litigation_context){.bank = bank, .settings_store = o->shelf}, &o->pool, &why));
    while (!witness_clock_is_trusted(bank->clock)) (void)usleep(1000);
}

static void stop_sender(void *sender)
{
    ((struct loan_record_sender *)sender)->filing_sender.client.is_stopping = true;
}

/* Runs one pass, and interrupts it when a delivery has its tally. */
static bool begins_delivery(const struct office *o)
{
    struct loan_record_sender s = {
        .filing_sender = {.bank = &o->sued.loan.b->f.bank, .db = o->db, .litigation_pool = o->pool},
        .ctx = &s,
        .request_cosigning = stop_sender};
    bool              has_more;
    const enum gz_err e = loan_records_send_next_batch(&s, &has_more);
    assert_int_equal(e, s.filing_sender.client.is_stopping ? GZ_BUSY : GZ_OK);
    return s.filing_sender.client.is_stopping;
}

static void run_sql(const struct office *o, const char *sql, int64_t value)
{
    assert_ok(db_begin(o->db));
    assert_ok(DB_RUN(o->db, sql, value));
    assert_ok(db_commit(o->db));
}

static void a_court_whose_rules_do_not_ask_gets_nothing(void **state)
{
    DEFER(office_fini) struct office o;
    open_office(state, &o);
    set_rules(&o, "{'version':1}");
    assert_false(begins_delivery(&o));
    set_rules(&o, TAKES);
    assert_true(begins_delivery(&o));
}

static void an_end_on_paper_stops_the_deliveries_until_it_is_revoked(void **state)
{
    static const char *const         ends[] = {"decided", "withdrawn"};
    DEFER(office_fini) struct office o;
    open_office(state, &o);
    for (size_t i = 0; i < COUNT_OF(ends); i++) {
        desk_enter(&o.desk, ends[i], "2025-06-02", "");
        assert_false(begins_delivery(&o));
        DEFER(json_unref) json_t *said =
            JSON_OBJECT_OF(PUT("record", o.desk.record), PUT("reason", "登记有误"));
        assert_ok(
            desk_send(&o.desk, &o.desk.officer, revoke_manual_loan_event, said, (struct bytes){0}));
        assert_true(begins_delivery(&o));
    }
}

/* A restored court numbers the suit's status from 1 again, so its version may seem unchanged. */
static void a_suit_that_is_filed_again_is_delivered_again(void **state)
{
    DEFER(office_fini) struct office o;
    const int64_t                    now_s = clock_now().s;
    open_office(state, &o);
    assert_true(begins_delivery(&o));
    run_sql(&o, "UPDATE record_delivery SET delivered_id = tally_id, tally_id = 0, delivered_s = ?",
            now_s - 3600);
    assert_false(begins_delivery(&o));
    DEFER(filing_fini) struct filing f = {0};
    assert_ok(db_begin(o.db));
    assert_ok(filing_get(o.db, BYTES_LIT("S"), &f));
    f.context.sent_s = now_s - 1800;
    assert_ok(filing_update(o.db, &f));
    assert_ok(db_commit(o.db));
    assert_true(begins_delivery(&o));
}

static void a_suit_that_no_court_has_is_not_stuck(void **state)
{
    DEFER(office_fini) struct office o;
    char                             reference[FILING_REFERENCE_MAX + 1];
    open_office(state, &o);
    assert_true(begins_delivery(&o));
    run_sql(&o, "UPDATE record_delivery SET failing_s = ?", 1);
    assert_ok(find_suit_whose_records_fail_to_reach_court(o.db, 1, reference));
    run_sql(&o, "UPDATE filing SET state = ?", FILING_DROPPED);
    assert_err(find_suit_whose_records_fail_to_reach_court(o.db, 1, reference), GZ_MISSING);
}

/* The service stays closed in this process, so this test is the last. */
static void a_bank_that_accepts_no_more_repayments_vouches_for_nothing(void **state)
{
    DEFER(office_fini) struct office o;
    open_office(state, &o);
    intake_close((struct date){2026, 1, 5});
    assert_false(begins_delivery(&o));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_court_whose_rules_do_not_ask_gets_nothing),
        INSTALLED_TEST(an_end_on_paper_stops_the_deliveries_until_it_is_revoked),
        INSTALLED_TEST(a_suit_that_is_filed_again_is_delivered_again),
        INSTALLED_TEST(a_suit_that_no_court_has_is_not_stuck),
        INSTALLED_TEST(a_bank_that_accepts_no_more_repayments_vouches_for_nothing),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
