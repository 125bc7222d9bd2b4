/* How long records took, and of how many that is said. */
#include "store/evidence/lag.h"

#include "store/store_fixture.h"

static void the_newest_are_counted_from_the_end(void **state)
{
    (void)state;
    int64_t at_ms = 7;
    assert_ok(lag_newest(db, 1, &at_ms));
    assert_int_equal(at_ms, 0);
    take_in_many(0, 5); /* received at 1000 … 1004 */
    assert_ok(lag_newest(db, 1, &at_ms));
    assert_int_equal(at_ms, 1004);
    assert_ok(lag_newest(db, 5, &at_ms));
    assert_int_equal(at_ms, 1000);
    assert_ok(lag_newest(db, 6, &at_ms));
    assert_int_equal(at_ms, 0);
}

static void a_later_count_adds_the_new_records(void **state)
{
    (void)state;
    struct received_records count = {0};
    assert_ok(lag_received(db, 1003, &count));
    assert_int_equal(count.n, 0);
    take_in_many(0, 2); /* received at 1000 and 1001 */
    assert_ok(lag_received(db, 1003, &count));
    assert_int_equal(count.n, 0);
    take_in_many(2, 5);
    for (int again = 0; again < 2; again++) {
        assert_ok(lag_received(db, 1003, &count));
        assert_int_equal(count.n, 4);
    }
}

static void expect_overdue(int64_t before_ms, uint64_t n, int64_t oldest_ms)
{
    uint64_t got = 99;
    int64_t  oldest = 99;
    assert_ok(lag_overdue(db, before_ms, &got, &oldest));
    assert_int_equal(got, n);
    assert_int_equal(oldest, oldest_ms);
}

static void publish(uint64_t size)
{
    assert_ok(db_begin(db));
    assert_ok(record_mark_published(db, size, 6000));
    assert_ok(db_commit(db));
}

static void what_is_not_published_is_overdue(void **state)
{
    (void)state;
    struct outbox_row                                      rows[4];
    DEFER(outbox_submission_fini) struct outbox_submission s = {.seq = 1, .count = 4};
    size_t                                                 n = 0;
    expect_overdue(INT64_MAX, 0, 0);
    take_in_many(0, 6); /* received at 1000 … 1005 */
    expect_overdue(1004, 4, 1000);
    assert_ok(buf_add_str(&s.wire, "signed"));
    assert_ok(db_begin(db));
    assert_ok(outbox_next(db, rows, COUNT_OF(rows), &n));
    assert_ok(outbox_store(db, &s, rows));
    assert_ok(outbox_answered(db, 1, 10, 4, 5000));
    assert_ok(db_commit(db));
    expect_overdue(INT64_MAX, 6, 1000);
    publish(12); /* two of the four */
    expect_overdue(INT64_MAX, 4, 1002);
    expect_overdue(1003, 1, 1002);
    publish(14);
    expect_overdue(INT64_MAX, 2, 1004);
}

static int64_t count_records_read(void)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    assert_ok(pg_link_run_sql(db->link,
                              "SELECT pg_stat_get_xact_tuples_returned('record'::regclass) +"
                              " pg_stat_get_xact_tuples_returned('record_received'::regclass)",
                              &r));
    return pg_result_first_int64(r);
}

static void postgresql_does_not_scan_all_records_for_the_overdue(void **state)
{
    (void)state;
    if (!tests_on_server()) skip();
    take_in_many(0, 6);
    assert_ok(db_begin(db));
    const int64_t before = count_records_read();
    expect_overdue(INT64_MAX, 6, 1000);
    assert_int_equal(count_records_read(), before);
    assert_ok(db_commit(db));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(the_newest_are_counted_from_the_end),
        STORE_TEST(a_later_count_adds_the_new_records),
        STORE_TEST(what_is_not_published_is_overdue),
        STORE_TEST(postgresql_does_not_scan_all_records_for_the_overdue),
    };
    RUN_TESTS(tests);
}
