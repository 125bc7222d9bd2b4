/* The statement macros bind each argument by its type, in order. */
#include "store/db/sql_query_helpers.h"
#include "store/store_fixture.h"

static enum gz_err check_bound_values(void)
{
    static const char sql[] = "SELECT CAST(? AS BIGINT), CAST(? AS BIGINT), CAST(? AS TEXT),"
                              " CAST(? AS TEXT), ?";
    const bool        flag = true;
    DB_FIRST_ROW(q, db, sql, -7, flag, "甲", BYTES_LIT("乙"), BLOB(BYTES_LIT("a\0b")));
    assert_int_equal(column_i64(&q, 0), -7);
    assert_int_equal(column_i64(&q, 1), 1);
    assert_true(bytes_eq(column_bytes(&q, 2), BYTES_LIT("甲")));
    assert_true(bytes_eq(column_bytes(&q, 3), BYTES_LIT("乙")));
    assert_true(bytes_eq(column_bytes(&q, 4), BYTES_LIT("a\0b")));
    return GZ_OK;
}

static void arguments_are_bound_by_their_types(void **)
{
    assert_ok(check_bound_values());
}

static enum gz_err find_matter(uint64_t id)
{
    DB_FIRST_ROW(q, db, "SELECT id FROM matter WHERE id = ?", id);
    return GZ_OK;
}

/* Skips the id 2, and stops at the id 4. */
static enum gz_err sum_ids(uint64_t above, int64_t *sum)
{
    DB_QUERY(q, db, "SELECT id FROM matter WHERE id > ? ORDER BY id", above);
    DB_EACH_ROW(q) {
        if (column_i64(&q, 0) == 2) continue;
        if (column_i64(&q, 0) == 4) break;
        *sum += column_i64(&q, 0);
    }
    return GZ_OK;
}

static void queries_return_their_rows_or_their_error(void **)
{
    struct matter m;
    int64_t       sum = 0;
    assert_ok(db_begin(db));
    for (uint64_t n = 1; n <= 5; n++) add_matter(n, &m);
    assert_ok(db_commit(db));
    assert_ok(find_matter(5));
    assert_err(find_matter(6), GZ_MISSING);
    assert_ok(sum_ids(0, &sum));
    assert_int_equal(sum, 1 + 3);
    assert_err(sum_ids(UINT64_MAX, &sum), GZ_LIMIT);
}

static void a_change_counts_its_rows(void **)
{
    struct matter m;
    uint64_t      changed = 0;
    assert_ok(db_begin(db));
    for (uint64_t n = 1; n <= 3; n++) add_matter(n, &m);
    assert_ok(DB_CHANGE(&changed, db, "DELETE FROM matter WHERE id > ?", 1));
    assert_int_equal(changed, 2);
    assert_ok(DB_RUN(db, "DELETE FROM matter"));
    assert_err(find_matter(1), GZ_MISSING);
}

int main(void)
{
    const struct CMUnitTest tests[] = {STORE_TEST(arguments_are_bound_by_their_types),
                                       STORE_TEST(queries_return_their_rows_or_their_error),
                                       STORE_TEST(a_change_counts_its_rows)};
    RUN_TESTS(tests);
}
