/* Filings that only the court knows wait for a person until he has decided; what a court has lost
 * is kept; a time that the store has lost has an end. */
#include "store/litigation/found_filing.h"

#include "store/evidence/data_gap_after_restore.h"
#include "store/store_fixture.h"

static void put(const char *reference, enum state_of_filing_known_only_to_court state,
                int64_t found_ms)
{
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court f = {
        .state = state, .found_ms = found_ms};
    (void)snprintf(f.reference, sizeof f.reference, "%s", reference);
    assert_ok(buf_add_str(&f.status_json, "{}"));
    assert_ok(filing_known_only_to_court_put(db, &f));
}

static enum gz_err join_reference(void *ctx, const struct filing_known_only_to_court *f)
{
    return buf_addf(ctx, "%s ", f->reference);
}

static void who_decides_is_asked_until_he_has(void **)
{
    DEFER(buf_fini) struct buf                                               waiting = {0};
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court next = {0};
    uint64_t                                                                 open, foreign, taken;
    assert_ok(db_begin(db));
    put("b", FOUND_UNREAD, 1);
    put("a", FOUND_HOMELESS, 2);
    put("c", FOUND_FOREIGN, 3);
    put("d", FOUND_TAKEN, 4);
    put("e", FOUND_NOTED, 5);
    assert_ok(db_commit(db));
    assert_ok(filings_known_only_to_court_list_unresolved(db, join_reference, &waiting));
    assert_true(bytes_eq(buf_bytes(&waiting), BYTES_LIT("a c ")));
    assert_ok(found_filing_count(db, &open, &foreign, &taken));
    assert_true(open == 2 && foreign == 1 && taken == 1);

    assert_ok(filing_known_only_to_court_next_to_check(db, 10, &next));
    assert_string_equal(next.reference, "b");
    next.next_check_ms = 11;
    assert_ok(db_begin(db));
    assert_ok(filing_known_only_to_court_put(db, &next));
    put("a", FOUND_NOTED, 2);
    put("c", FOUND_NOTED, 3);
    assert_ok(db_commit(db));
    assert_err(filing_known_only_to_court_next_to_check(db, 10, &next), GZ_MISSING);
    assert_ok(filing_known_only_to_court_next_to_check(db, 11, &next));
    assert_ok(db_begin(db));
    assert_ok(filings_known_only_to_court_recheck_soon(db));
    assert_ok(db_commit(db));
    assert_ok(
        filing_known_only_to_court_next_to_check(db, 0, &next)); /* and none that was decided */
    assert_string_equal(next.reference, "b");
    assert_sound();
}

static void one_that_was_put_off_lets_others_go_before_it(void **)
{
    DEFER(filing_known_only_to_court_fini) struct filing_known_only_to_court next = {0};
    assert_ok(db_begin(db));
    put("a", FOUND_UNREAD, 1);
    put("b", FOUND_UNREAD, 2);
    assert_ok(filing_known_only_to_court_next_to_check(db, 10, &next));
    assert_string_equal(next.reference, "a");
    next.next_check_ms = 5;
    assert_ok(filing_known_only_to_court_put(db, &next));
    assert_ok(db_commit(db));
    assert_ok(filing_known_only_to_court_next_to_check(db, 10, &next));
    assert_string_equal(next.reference, "b");
}

static bool covers(int64_t at_ms)
{
    bool is = false;
    assert_ok(is_time_in_period_lost_in_db_restore(db, at_ms, 10, &is));
    return is;
}

static void a_lost_time_has_a_begin_and_an_end(void **)
{
    struct period_lost_in_db_restore first = {.start_ms = 100, .detected_ms = 200}, last = {0};
    struct period_lost_in_db_restore second = {
        .start_ms = 500, .detected_ms = 600, .lost_records = 4};
    uint64_t lost;
    int64_t  since_ms;
    assert_err(period_lost_in_db_restore_get_newest(db, &last), GZ_MISSING);
    assert_ok(db_begin(db));
    assert_ok(period_lost_in_db_restore_add(db, &first));
    assert_ok(period_lost_in_db_restore_add(db, &second));
    assert_ok(mark_court_filings_reread_after_db_restore(
        db, 300)); /* that list says nothing of the second */
    assert_ok(db_commit(db));
    assert_true(!covers(99) && covers(100) && covers(210) && !covers(211) && covers(600));
    assert_ok(period_lost_in_db_restore_get_newest(db, &last));
    assert_true(last.id == second.id && last.filings_reread_ms == 0);
    assert_ok(lost_time_sum(db, &lost, &since_ms));
    assert_true(lost == 4 && since_ms == 500);
}

int main(void)
{
    const struct CMUnitTest tests[] = {STORE_TEST(who_decides_is_asked_until_he_has),
                                       STORE_TEST(one_that_was_put_off_lets_others_go_before_it),
                                       STORE_TEST(a_lost_time_has_a_begin_and_an_end)};
    RUN_TESTS(tests);
}
