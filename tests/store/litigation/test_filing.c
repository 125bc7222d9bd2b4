/* Filings: what is stored comes back, files are known by their content, tasks by their code. */
#include "store/litigation/filing.h"

#include "store/litigation/bank_sync_state_with_court.h"
#include "store/litigation/files_attached_to_filing.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/website_filing.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"
#include "store/robot/robot_task.h"
#include "store/store_fixture.h"

/* In a transaction, as all that writes. */
static struct filing add_one(const char *reference, int64_t due_s)
{
    struct filing  f = {.kind = "first_instance",
                        .context = {.state = FILING_READY},
                        .due_s = due_s,
                        .line = hash_n(1)};
    struct account a = {.role = ROLE_OFFICER, .person = "x", .branch = "x", .password = "x"};
    struct suit    s = {.state = SUIT_DRAFTED, .version = 1, .drafted_ms = 5};
    struct matter  m;
    (void)snprintf(a.name, sizeof a.name, "%s", reference);
    (void)snprintf(s.reference, sizeof s.reference, "%s", reference);
    (void)snprintf(f.reference, sizeof f.reference, "%s", reference);
    add_matter((uint64_t)reference[0], &m);
    assert_ok(account_add(db, &a));
    s.matter_id = f.matter_id = m.id;
    s.drafted_by = f.filed_by = a.id;
    assert_ok(suit_add(db, &s));
    f.suit_id = s.id;
    assert_ok(buf_add_str(&f.sealed, "sealed"));
    assert_ok(filing_add(db, &f));
    return f;
}

static void what_a_robot_files_is_not_due_here(void **)
{
    int64_t ids[4], at_s;
    size_t  n;
    assert_ok(db_begin(db));
    DEFER(filing_fini) struct filing f = add_one("s", 7);
    const struct website_filing_row  s = {.filing_id = f.id, .website = "site", .task_id = 1};
    assert_ok(website_filing_put(db, &s));
    assert_ok(db_commit(db));
    assert_ok(filing_list_due_ids(db, 8, ids, 4, &n));
    assert_int_equal(n, 0);
    assert_err(filing_next_due_time(db, &at_s), GZ_MISSING);
}

static enum gz_err join_receipt(void *ctx, const char *receipt)
{
    return buf_addf(ctx, "%s ", receipt);
}

/* A robot that has just handed in one suit may get the next at once, over the same amount. */
static void receipts_of_other_suits_are_known(void **)
{
    DEFER(buf_fini) struct buf all = {0};
    struct robot_task          t = {.script_name = "court-filing", .state = ROBOT_DONE};
    assert_ok(db_begin(db));
    DEFER(filing_fini) struct filing f = add_one("r", 7), g = add_one("q", 7);
    struct website_filing_row        s = {.filing_id = f.id, .website = "甲", .task_id = 99};
    (void)snprintf(s.receipt_number, sizeof s.receipt_number, "S-1");
    assert_ok(website_filing_put(db, &s));
    t.matter_id = g.matter_id;
    assert_ok(robot_task_add(db, &t));
    s = (struct website_filing_row){.filing_id = g.id, .website = "甲", .task_id = t.id};
    assert_ok(website_filing_put(db, &s));
    struct filter_for_other_filings_on_same_website any = {.website = BYTES_LIT("甲")}, own = any,
                                                    elsewhere = any;
    own.task_id = t.id;
    elsewhere.website = BYTES_LIT("乙");
    assert_err(list_website_receipts_of_other_filings(db, &any, join_receipt, &all), GZ_BUSY);
    assert_ok(list_website_receipts_of_other_filings(db, &own, join_receipt, &all));
    assert_ok(list_website_receipts_of_other_filings(db, &elsewhere, join_receipt, &all));
    assert_ok(db_commit(db));
    assert_true(bytes_eq(buf_bytes(&all), BYTES_LIT("S-1 ")));
}

static void a_filing_comes_back_whole(void **)
{
    DEFER(filing_fini) struct filing found = {0};
    int64_t                          ids[4], at_s = 0;
    size_t                           n;
    assert_ok(db_begin(db));
    DEFER(filing_fini) struct filing first = add_one("b", 7);
    DEFER(filing_fini) struct filing later = add_one("a", 9);
    assert_ok(db_commit(db));
    assert_ok(filing_list_due_ids(db, 8, ids, 4, &n));
    assert_true(n == 1 && ids[0] == first.id);
    assert_ok(filing_list_due_ids(db, 9, ids, 1, &n)); /* no more than there is room for */
    assert_true(n == 1 && ids[0] == first.id);
    assert_ok(filing_next_due_time(db, &at_s));
    assert_int_equal(at_s, 7);

    first.context = (struct filing_delivery_state){
        .state = FILING_UNKNOWN, .in_flight_until_s = 907, .sent_s = 7, .retry_count = 3};
    first.due_s = 0;
    assert_ok(buf_add_str(&first.status, "{}"));
    assert_ok(db_begin(db));
    assert_ok(filing_update(db, &first));
    assert_ok(db_commit(db));
    assert_ok(filing_get(db, BYTES_LIT("b"), &found));
    assert_memory_equal(&found.context, &first.context, sizeof found.context);
    assert_true(found.status.n == 2 && found.sealed.n == 6 && found.receipt.n == 0);
    assert_err(filing_get(db, BYTES_LIT("c"), &found), GZ_MISSING);
    assert_sound();
}

static void files_are_known_by_their_content(void **)
{
    DEFER(filing_file_fini) struct filing_file next = {0};
    assert_ok(db_begin(db));
    DEFER(filing_fini) struct filing f = add_one("a", 1);
    struct filing_file               paper = {.filing_id = f.id, .sm3 = hash_n(1), .size = 5};
    struct filing_file               original = {
        .filing_id = f.id,
        .sm3 = hash_n(2),
        .size = 9,
        .evidence_number = "01a2988c-ae74-7a5b-8226-300073065bd1",
    };
    assert_ok(buf_add_str(&paper.encrypted_content, "paper"));
    assert_ok(filing_file_add(db, &paper));
    assert_ok(filing_file_add(db, &paper)); /* named twice by the line */
    assert_ok(filing_file_add(db, &original));
    assert_ok(filing_file_next_to_upload(db, f.id, 100, 0, &next));
    assert_true(hash_eq(next.sm3, paper.sm3) && next.encrypted_content.n == 5);
    const int64_t first_id = next.id;
    assert_ok(filing_file_next_to_upload(db, f.id, 100, first_id, &next));
    assert_string_equal(next.evidence_number, original.evidence_number);
    assert_err(filing_file_next_to_upload(db, f.id, 100, next.id, &next), GZ_MISSING);
    assert_ok(filing_file_set_uploaded(db, first_id, 100));
    assert_ok(filing_file_next_to_upload(db, f.id, 100, 0, &next));
    assert_string_equal(next.evidence_number, original.evidence_number);
    assert_ok(filing_file_set_uploaded(db, next.id, 100));
    assert_err(filing_file_next_to_upload(db, f.id, 100, 0, &next), GZ_MISSING);
    assert_ok(filing_file_next_to_upload(db, f.id, 101, 0,
                                         &next)); /* the court keeps them for some days */
    assert_ok(filing_file_mark_all_not_uploaded(db, f.id));
    assert_ok(filing_file_next_to_upload(db, f.id, 1, 0, &next));
    assert_ok(db_commit(db));
    filing_file_fini(&paper);
}

static enum gz_err count_todo(void *ctx, const struct filing_todo *)
{
    ++*(size_t *)ctx;
    return GZ_OK;
}

static void a_task_told_twice_is_one(void **)
{
    size_t n = 0;
    assert_ok(db_begin(db));
    DEFER(filing_fini) struct filing f = add_one("a", 1);
    const struct filing_todo         fee = {f.id, FILING_TASK_FEE, 1, BYTES_LIT("")};
    const struct filing_todo         refused = {f.id, FILING_TASK_REFUSED, 2, BYTES_LIT("")};
    assert_ok(filing_todo_put(db, &fee));
    assert_ok(filing_todo_put(db, &fee));
    assert_ok(filing_todo_put(db, &refused));
    assert_ok(filing_todo_list(db, f.id, count_todo, &n));
    assert_int_equal(n, 2);
    assert_ok(filing_todo_remove_auto_closing_tasks(db, f.id)); /* a ruling waits for a person */
    assert_err(filing_todo_mark_done(db, f.id, FILING_TASK_FEE), GZ_MISSING);
    assert_ok(filing_todo_mark_done(db, f.id, FILING_TASK_REFUSED));
    assert_ok(db_commit(db));
}

static void the_feed_begins_empty(void **)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    assert_ok(court_sync_state_get(db, &feed));
    assert_true(feed.next_cursor[0] == 0 && feed.full_read_ms == 0 && feed.court_rules.n == 0);
    (void)snprintf(feed.next_cursor, sizeof feed.next_cursor, "41");
    assert_ok(db_begin(db));
    assert_ok(court_sync_state_set(db, &feed));
    assert_ok(court_sync_state_set(db, &feed));
    assert_ok(db_commit(db));
    feed.next_cursor[0] = 0;
    assert_ok(court_sync_state_get(db, &feed));
    assert_string_equal(feed.next_cursor, "41");
}

int main(void)
{
    const struct CMUnitTest tests[] = {STORE_TEST(what_a_robot_files_is_not_due_here),
                                       STORE_TEST(receipts_of_other_suits_are_known),
                                       STORE_TEST(a_filing_comes_back_whole),
                                       STORE_TEST(files_are_known_by_their_content),
                                       STORE_TEST(a_task_told_twice_is_one),
                                       STORE_TEST(the_feed_begins_empty)};
    RUN_TESTS(tests);
}
