/* A platform's database from before it could take over what filers have: it opens whole, its
 * filings are as they were, and what happens next is newer than anything it has said. */
#include <sqlite3.h>
#include <sys/stat.h>

#include "folder_fixture.h"
#include "store/court/case_event_queue.h"
#include "store/court/case_system_suit_queue.h"
#include "store/court/follow_up_filing_queue.h"
#include "store/court/seen_case_event.h"
#include "store/court/filing_list_index.h"
#include "store/court/filing_status_uploaded_after_restore.h"
#include "store/court/lost_docket_entry.h"
#include "store/db/migration.h"
#include "store/db/sql_functions.h"

enum { OLD_STEPS = 15 };

static struct db *db;

static void run_sql(sqlite3 *c, const char *sql)
{
    char *why = NULL;
    if (sqlite3_exec(c, sql, NULL, NULL, &why) != SQLITE_OK) fail_msg("%s: %s", sql, why);
}

static const char rows[] =
    "INSERT INTO filer VALUES (1, 'ccb.sd', zeroblob(45), zeroblob(32));"
    "INSERT INTO upload VALUES (1, 1, zeroblob(32), 5, 5, zeroblob(32), '',"
    " '0123456789abcdef0123456789abcdef', 1000);"
    "INSERT INTO filed SELECT 1, 1, 'R1', zeroblob(32), 'first_instance', '鲁9902', NULL, 1, 3, 7,"
    " 1000, 0, '01a2130e-8d8d-7471-9915-000000000001', x'00', '{}',"
    " row_sum('filed', 1, 0, 'R1', 'first_instance', '鲁9902',"
    "  '01a2130e-8d8d-7471-9915-000000000001', zeroblob(32), 1, 3, 7, 1000, 0, '{}');";

/* A registered suit with a withdrawal that waits for the judge. */
static const char asked_rows[] =
    "INSERT INTO filed SELECT 2, 1, 'S1', zeroblob(32), 'first_instance', '鲁9904', NULL, 3, 3, 5,"
    " 1000, 0, '01a2130e-8d8d-7471-9915-000000000005', x'00', '{}',"
    " row_sum('filed', 1, 0, 'S1', 'first_instance', '鲁9904',"
    "  '01a2130e-8d8d-7471-9915-000000000005', zeroblob(32), 3, 3, 5, 1000, 0, '{}');"
    "INSERT INTO filed SELECT 3, 1, 'S1-W', zeroblob(32), 'withdrawal', '鲁9904', 2, 1, 3, 6,"
    " 1000, 0, '01a2130e-8d8d-7471-9915-000000000006', x'00', '{}',"
    " row_sum('filed', 1, 2, 'S1-W', 'withdrawal', '鲁9904',"
    "  '01a2130e-8d8d-7471-9915-000000000006', zeroblob(32), 1, 3, 6, 1000, 0, '{}');";

static void make_old(const char *path)
{
    char      sql[128];
    struct db old = {0};
    assert_int_equal(sqlite3_open(path, &old.c), SQLITE_OK);
    assert_ok(sql_functions_add(&old));
    run_sql(old.c, schema_court.set_application_id);
    run_sql(old.c, "CREATE TABLE migration (version INTEGER PRIMARY KEY, applied_ms INTEGER NOT"
                   " NULL) STRICT");
    for (unsigned i = 0; i < OLD_STEPS; i++) {
        run_sql(old.c, schema_court.steps[i]);
        (void)snprintf(sql, sizeof sql, "INSERT INTO migration VALUES (%u, 1)", i + 1);
        run_sql(old.c, sql);
    }
    run_sql(old.c, rows);
    run_sql(old.c, asked_rows);
    assert_int_equal(sqlite3_close(old.c), SQLITE_OK);
    assert_int_equal(chmod(path, DB_MODE), 0);
}

static int open_old(void **state)
{
    DEFER(buf_fini) struct buf why = {0};
    if (folder_set_up(state)) return 1;
    make_old(in_folder("court"));
    return db_open_court(in_folder("court"), &db, &why) != GZ_OK;
}

static int close_old(void **state)
{
    db_close(&db);
    return folder_tear_down(state);
}

static void filings_are_as_they_were(void **)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    assert_ok(filing_row_get_by_reference(db, 1, BYTES_LIT("R1"), &f));
    assert_int_equal(f.version, 3);
    assert_int_equal(f.change_number, 7);
}

static void a_place_is_never_given_twice(void **)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    assert_ok(filing_row_get_by_reference(db, 1, BYTES_LIT("R1"), &f));
    f.change_number = 1797816600000;
    for (uint64_t more = 0; more < 2; more++) {
        assert_ok(db_begin(db));
        assert_ok(filing_row_update(db, &f));
        assert_ok(db_commit(db));
        assert_int_equal(f.change_number, 1797816600000 + more);
    }
}

static enum gz_err keep_desk_row(void *ctx, const struct filing_list_row *r)
{
    *(struct filing_list_row *)ctx = *r;
    return GZ_OK;
}

static void an_old_filing_is_listed_at_its_court_alone(void **)
{
    const struct filing_state_range waiting = {COURT_RECEIVED, COURT_SUPPLEMENT_DUE};
    const struct filing_state_range later = {COURT_ACCEPTED, COURT_DEEMED_WITHDRAWN};
    struct filing_list_row          r = {0};

    DEFER(filing_list_index_free) struct filing_list_index *index = NULL;
    assert_ok(filing_list_index_new(&index));
    assert_ok(filing_list_index_each(index, db, BYTES_LIT("鲁9903"), waiting, keep_desk_row, &r));
    assert_ok(filing_list_index_each(index, db, BYTES_LIT("鲁9902"), later, keep_desk_row, &r));
    assert_int_equal(r.id, 0);
    assert_ok(filing_list_index_each(index, db, BYTES_LIT("鲁9902"), waiting, keep_desk_row, &r));
    assert_true(r.id == 1 && r.change_number == 7 && !r.is_approved && !r.is_follow_up &&
                !r.was_referred);
    assert_ok(db_begin(db));
    assert_ok(case_system_queue_put_suit(db, &(struct case_system_queued_suit){.filed_id = 1}));
    assert_ok(db_commit(db));
    assert_ok(filing_list_row_get(db, 1, &r));
    assert_true(r.is_approved);
}

static struct filing_list_row registered_at(struct filing_list_index *index, const char *court)
{
    const struct filing_state_range accepted = {COURT_ACCEPTED, COURT_ACCEPTED};
    struct filing_list_row          r = {0};
    assert_ok(filing_list_index_each(index, db, bytes_str(court), accepted, keep_desk_row, &r));
    return r;
}

static void move_filing(int64_t id, const char *court, enum court_filing_state to)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    assert_ok(db_begin(db));
    assert_ok(filing_row_get_by_id(db, id, &f));
    (void)snprintf(f.court, sizeof f.court, "%s", court);
    f.state = to;
    assert_ok(filing_row_update(db, &f));
    assert_ok(db_commit(db));
}

static void the_index_follows_a_request_and_a_transfer(void **)
{
    DEFER(filing_list_index_free) struct filing_list_index *index = NULL;
    assert_ok(filing_list_index_new(&index));
    assert_true(registered_at(index, "鲁9904").has_pending_follow_up);
    move_filing(3, "鲁9904", COURT_REFUSED);
    assert_false(registered_at(index, "鲁9904").has_pending_follow_up);
    move_filing(2, "鲁9903", COURT_ACCEPTED);
    assert_int_equal(registered_at(index, "鲁9904").id, 0);
    assert_int_equal(registered_at(index, "鲁9903").id, 2);
}

/* A PostgreSQL database can be set back under a running process, which then goes on reading. */
static void the_index_follows_a_database_that_is_set_back(void **)
{
    DEFER(filing_list_index_free) struct filing_list_index *index = NULL;
    assert_ok(filing_list_index_new(&index));
    move_filing(2, "鲁9903", COURT_ACCEPTED);
    assert_int_equal(registered_at(index, "鲁9903").id, 2);
    run_sql(db->c, "UPDATE filed SET court = '鲁9904', place = 5 WHERE id = 2");
    assert_int_equal(registered_at(index, "鲁9903").id, 0);
    assert_int_equal(registered_at(index, "鲁9904").id, 2);
}

static void a_file_is_of_the_filings_that_name_it(void **)
{
    const struct hash sm3 = {0};
    struct upload     u;
    assert_err(upload_find_in_filing(db, 1, &sm3, &u), GZ_MISSING);
    assert_ok(db_begin(db));
    assert_ok(upload_link_to_filing(db, 1, 1));
    assert_ok(db_commit(db));
    assert_ok(upload_find_in_filing(db, 1, &sm3, &u));
    assert_err(upload_find_in_filing(db, 2, &sm3, &u), GZ_MISSING);
}

/* It is a file that no filing names, until the line comes. */
static void a_held_status_goes_with_its_upload(void **)
{
    struct upload u;
    assert_ok(db_begin(db));
    assert_ok(link_reuploaded_status_to_filing(db, 1, BYTES_LIT("R2"), 1));
    assert_ok(db_commit(db));
    assert_ok(find_reuploaded_status_of_filing(db, 1, BYTES_LIT("R2"), &u));
    assert_int_equal(u.id, 1);
    assert_err(find_reuploaded_status_of_filing(db, 2, BYTES_LIT("R2"), &u), GZ_MISSING);
    assert_ok(db_begin(db));
    assert_ok(upload_delete_one_expired(db, 2000, &u));
    assert_ok(db_commit(db));
    assert_err(find_reuploaded_status_of_filing(db, 1, BYTES_LIT("R2"), &u), GZ_MISSING);
}

static enum gz_err add_told(const char *text)
{
    DEFER(lost_docket_entry_fini) struct lost_docket_entry t = {.filed_id = 1};
    t.sm3 = hash_of(SUITE_GM, bytes_str(text));
    TRY(buf_add_str(&t.reported_json, text));
    TRY(db_begin(db));
    const enum gz_err e = lost_docket_entry_add(db, &t);
    TRY(db_commit(db));
    return e;
}

static void a_told_step_is_asked_about_once(void **)
{
    DEFER(lost_docket_entry_fini) struct lost_docket_entry t = {0};
    assert_ok(add_told("a"));
    assert_ok(add_told("a"));
    assert_ok(lost_docket_entry_next_pending(db, 1, 0, &t));
    assert_err(lost_docket_entry_next_pending(db, 1, t.id, &t), GZ_MISSING);
    assert_ok(db_begin(db));
    assert_ok(lost_docket_entry_set_state(db, t.id, LOST_ENTRY_REJECTED));
    assert_ok(db_commit(db));
    assert_ok(add_told("a"));
    assert_err(lost_docket_entry_next_pending(db, 1, 0, &t), GZ_MISSING);
}

static void keep_number(uint64_t seq, const char *receipt_id, const char *court)
{
    const struct new_case_system_event e = {.seq = seq,
                                            .receipt_id = bytes_str(receipt_id),
                                            .event = BYTES_LIT("{}"),
                                            .case_number = BYTES_LIT("1"),
                                            .court = bytes_str(court)};
    assert_ok(db_begin(db));
    assert_ok(case_event_enqueue(db, &e));
    assert_ok(db_commit(db));
}

/* Else a case would end before it begins. */
static void events_of_a_filing_wait_for_those_before_them(void **)
{
    static const char receipt_id[] = "01a29f78-531a-75c1-9da2-8c9570756057";
    bool              waits = true;
    assert_ok(case_event_is_queued_for_receipt_id(db, bytes_str(receipt_id), &waits));
    assert_false(waits);
    keep_number(7, receipt_id, "鲁9902");
    assert_ok(case_event_is_queued_for_receipt_id(db, bytes_str(receipt_id), &waits));
    assert_true(waits);
    assert_ok(db_begin(db));
    assert_ok(case_event_dequeue(db, 7));
    assert_ok(db_commit(db));
    assert_ok(case_event_is_queued_for_receipt_id(db, bytes_str(receipt_id), &waits));
    assert_false(waits);
}

/* Its last day is over, and only a person can tell whether it has a case. */
static void a_suit_that_may_have_a_case_waits_for_a_person(void **)
{
    DEFER(filing_row_fini) struct filing_row f = {0}, found = {0}, none = {0};
    assert_ok(filing_row_get_by_reference(db, 1, BYTES_LIT("R1"), &f));
    f.review_deadline_day = 5;
    assert_ok(db_begin(db));
    assert_ok(filing_row_update(db, &f));
    assert_ok(db_commit(db));
    keep_number(1, "01a2130e-8d8d-7471-9915-000000000002", "鲁9902"); /* of a later suit */
    keep_number(2, "01a2130e-8d8d-7471-9915-000000000000", "鲁9903");
    assert_ok(filing_row_find_past_review_deadline(db, 5, &found));
    keep_number(3, "01a2130e-8d8d-7471-9915-000000000000", "鲁9902");
    assert_err(filing_row_find_past_review_deadline(db, 5, &none), GZ_MISSING);
}

static void an_old_request_stays_with_the_desk(void **)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    struct queued_follow_up_filing           due;
    assert_ok(filing_row_oldest_pending_follow_up(db, 2, BYTES_LIT("withdrawal"), &f));
    assert_string_equal(f.reference, "S1-W");
    assert_err(follow_up_queue_next_due(db, INT64_MAX, &due), GZ_MISSING);
    assert_ok(db_begin(db));
    assert_ok(
        follow_up_queue_put(db, &(struct queued_follow_up_filing){.filed_id = f.id, .next_ms = 9}));
    assert_ok(db_commit(db));
    assert_err(follow_up_queue_next_due(db, 8, &due), GZ_MISSING);
    assert_ok(follow_up_queue_next_due(db, 9, &due));
    assert_int_equal(due.filed_id, f.id);
}

static void an_old_suit_has_each_new_event_once(void **)
{
    const struct seen_case_event event = {.filed_id = 2};
    bool                         is_first = false, is_second = true;
    assert_ok(db_begin(db));
    assert_ok(seen_case_event_add(db, &event, &is_first));
    assert_ok(seen_case_event_add(db, &event, &is_second));
    assert_ok(db_commit(db));
    assert_true(is_first && !is_second);
}

#define OLD_TEST(name) cmocka_unit_test_setup_teardown(name, open_old, close_old)

int main(void)
{
    const struct CMUnitTest tests[] = {OLD_TEST(filings_are_as_they_were),
                                       OLD_TEST(a_place_is_never_given_twice),
                                       OLD_TEST(an_old_filing_is_listed_at_its_court_alone),
                                       OLD_TEST(the_index_follows_a_request_and_a_transfer),
                                       OLD_TEST(the_index_follows_a_database_that_is_set_back),
                                       OLD_TEST(a_file_is_of_the_filings_that_name_it),
                                       OLD_TEST(a_held_status_goes_with_its_upload),
                                       OLD_TEST(a_told_step_is_asked_about_once),
                                       OLD_TEST(an_old_request_stays_with_the_desk),
                                       OLD_TEST(an_old_suit_has_each_new_event_once),
                                       OLD_TEST(events_of_a_filing_wait_for_those_before_them),
                                       OLD_TEST(a_suit_that_may_have_a_case_waits_for_a_person)};
    RUN_TESTS(tests);
}
