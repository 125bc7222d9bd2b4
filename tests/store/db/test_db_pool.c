/* Sessions of a pool: what they see of one another, and when they hold a connection. */
#include <pthread.h>
#include <stdatomic.h>

#include "store/db/db_pool.h"
#include "store/db/db_bulk.h"
#include "store/db/pg_read_connections.h"
#include "store/db/pg_statement.h"
#include "store/db/statement.h"
#include "store/db/wal.h"
#include "store/store_fixture.h"

enum { MANY = 3 * DB_POOL_FIRST, ROUNDS = 40 };

static struct db_pool *pool;

static int set_up(void **state)
{
    DEFER(buf_fini) struct buf why = {0};
    struct db                 *writer = NULL;
    if (folder_set_up(state)) return 1;
    if (tests_on_server()) {
        on_server = server_make_bank();
        writer = server_open(&on_server, DB_OF_BANK);
    } else {
        assert_ok(open_code(in_folder("db"), &writer));
        assert_ok(db_join_identity(writer, in_folder("identity"), &why));
    }
    assert_ok(db_pool_open(&writer, &pool));
    assert_null(writer);
    assert_ok(db_session_open(pool, &db));
    return 0;
}

static int tear_down(void **state)
{
    db_close(&db);
    db_pool_close(&pool);
    return store_tear_down(state);
}

/* Leaves q in the middle of its rows, and so with a connection. */
static enum gz_err begin_reading(struct db *session, struct statement *q)
{
    TRY(statement_read(session, "SELECT count(*) FROM matter", q));
    return statement_row(q);
}

static int64_t count_matters(struct db *session)
{
    DEFER(statement_end) struct statement q = {0};
    return begin_reading(session, &q) == GZ_OK ? column_i64(&q, 0) : -1;
}

static enum gz_err commit_matter(struct db *session, uint64_t n)
{
    struct matter m = matter_n(n);
    DB_BEGIN(session);
    TRY(matter_add(session, hash_n(n).b, &m));
    return db_commit(session);
}

static void each_sees_of_others_what_is_committed(void **)
{
    DEFER(db_close) struct db *other = NULL;
    struct matter              m;
    assert_ok(db_session_open(pool, &other));
    assert_ok(db_begin_early(db));
    add_matter(0, &m);
    assert_int_equal(count_matters(db), 1);
    assert_int_equal(count_matters(other), 0);
    assert_ok(db_commit(db));
    assert_int_equal(count_matters(other), 1);
    assert_ok(db_sync(other));
    assert_ok(db_carry_wal(other));
    assert_sound();

    assert_ok(db_begin(db));
    add_matter(1, &m);
    db_close(&db); /* ends its transaction alone */
    assert_ok(commit_matter(other, 2));
    assert_int_equal(count_matters(other), 2);
}

static void who_waits_between_statements_holds_no_connection(void **)
{
    struct db       *sessions[MANY], *first = NULL;
    struct statement q = {0};
    for (size_t i = 0; i < MANY; i++) {
        assert_ok(db_session_open(pool, &sessions[i]));
        assert_ok(begin_reading(sessions[i], &q));
        if (first == NULL) first = q.db;
        assert_ptr_equal(q.db, first);
        statement_end(&q);
    }
    for (size_t i = 0; i < MANY; i++) db_close(&sessions[i]);
}

static void statements_of_one_session_share_a_connection(void **)
{
    DEFER(statement_end) struct statement outer = {0}, inner = {0}, person = {0}, wrong = {0};
    assert_ok(statement_read(db->identity, "SELECT count(*) FROM migration", &person));
    assert_ok(begin_reading(db, &outer));
    assert_ok(begin_reading(db, &inner));
    assert_ptr_equal(inner.db, outer.db);
    assert_ptr_equal(person.db, outer.db->identity);
    if (!tests_on_server()) /* which sees a text only when it runs */
        assert_err(statement_read(db, "SELECT nothing FROM nowhere", &wrong), GZ_IO);
    statement_end(&outer);
    statement_end(&person);
    assert_non_null(db->borrowed);
    statement_end(&inner);
    assert_null(db->borrowed);
}

static void readers_that_stand_still_hold_up_nobody(void **)
{
    struct db       *sessions[MANY];
    struct statement q[MANY] = {0};
    for (size_t i = 0; i < MANY; i++) {
        assert_ok(db_session_open(pool, &sessions[i]));
        assert_ok(begin_reading(sessions[i], &q[i]));
    }
    assert_ok(commit_matter(db, 0));
    assert_int_equal(count_matters(db), 1);
    for (size_t i = 0; i < MANY; i++) {
        statement_end(&q[i]);
        db_close(&sessions[i]);
    }
}

static enum gz_err read_long(struct db *session)
{
    static const char sql[] = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n "
                              "WHERE i < 20000) SELECT count(*) FROM n";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(session, sql, &q));
    return statement_row(&q);
}

static void breaking_off_ends_one_session_alone(void **)
{
    DEFER(db_close) struct db *other = NULL;
    _Atomic bool               is_over = true;
    assert_ok(db_session_open(pool, &other));
    db_read_until(db, &is_over);
    assert_err(read_long(db), GZ_BUSY);
    assert_ok(read_long(other)); /* on the same connection */
    db_read_until(db, NULL);
    assert_ok(read_long(db));
}

/* It would read one database and write another. */
static void no_connection_goes_to_another_file(void **)
{
    DEFER(db_close) struct db *another = NULL, *beside = NULL;
    char                       path[512];
    (void)snprintf(path, sizeof path, "%s", in_folder("db"));
    assert_ok(open_code(in_folder("another"), &another));
    db_close(&another);
    assert_int_equal(rename(path, in_folder("moved")), 0);
    assert_err(db_open_beside(db->writer, &beside), GZ_IO);
    assert_int_not_equal(access(path, F_OK), 0);
    assert_int_equal(rename(in_folder("another"), path), 0);
    assert_err(db_open_beside(db->writer, &beside), GZ_IO);
}

static enum gz_err call_once(uint64_t n)
{
    DB_SESSION(own, pool);
    const int64_t before = count_matters(own);
    TRY(commit_matter(own, n));
    return before >= 0 && count_matters(own) > before ? GZ_OK : GZ_MISMATCH;
}

static void *call_often(void *ctx)
{
    _Atomic uint64_t *next = ctx;
    for (uint64_t n; (n = (*next)++) < ROUNDS;)
        if (call_once(n) != GZ_OK) return ctx;
    return NULL;
}

static void threads_read_what_they_have_written(void **)
{
    pthread_t        threads[MANY];
    _Atomic uint64_t next = 0;
    void            *failed = NULL;
    for (size_t i = 0; i < MANY; i++)
        assert_int_equal(pthread_create(&threads[i], NULL, call_often, (void *)&next), 0);
    for (size_t i = 0; i < MANY; i++) {
        assert_int_equal(pthread_join(threads[i], &failed), 0);
        assert_null(failed);
    }
    assert_int_equal(count_matters(db), ROUNDS);
}

/* --- the limit on a server -------------------------------------------------------------------- */

static int64_t count_server_sessions(void)
{
    DEFER(pg_result_free) PGresult *r = NULL;
    assert_ok(pg_link_run_sql(db->writer->link,
                              "SELECT count(*) FROM pg_stat_activity WHERE datname ="
                              " current_database() AND backend_type = 'client backend'",
                              &r));
    return pg_result_first_int64(r);
}

/* Reads a cursor to its end, and asks a second session for something slow after each part. */
static enum gz_err read_within_reading(void)
{
    enum { ROWS = 3 * PG_FETCH_ROWS };
    DB_SESSION(outer, pool);
    DB_SESSION(inner, pool);
    DEFER(db_forget_reads) struct db     *keeper = db_keep_reads(outer);
    DEFER(statement_end) struct statement rows = {0};
    TRY(statement_read_long(outer, "SELECT generate_series(1, ?)", &rows));
    bind_i64(&rows, ROWS);
    for (int64_t i = 1; i <= ROWS; i++) {
        DEFER(statement_end) struct statement slow = {0};
        TRY(statement_row(&rows));
        if (column_i64(&rows, 0) != i) return GZ_MISMATCH;
        if (i % PG_FETCH_ROWS != 1) continue;
        TRY(statement_read(inner, "SELECT 1 FROM pg_sleep(0.3)", &slow));
        TRY(statement_row(&slow));
    }
    return keeper != NULL && statement_row(&rows) == GZ_MISSING ? GZ_OK : GZ_MISMATCH;
}

static void *read_nested_in_thread(void *failure)
{
    return read_within_reading() == GZ_OK ? NULL : failure;
}

static void nested_readers_share_a_fixed_number_of_connections(void **state)
{
    pthread_t threads[3 * PG_READ_CONNECTIONS_MAX];
    void     *failed = NULL;
    for (size_t i = 0; i < COUNT_OF(threads); i++)
        assert_int_equal(pthread_create(&threads[i], NULL, read_nested_in_thread, state), 0);
    for (size_t i = 0; i < COUNT_OF(threads); i++) {
        assert_int_equal(pthread_join(threads[i], &failed), 0);
        assert_null(failed);
    }
    assert_int_equal(count_server_sessions(), 1 + PG_READ_CONNECTIONS_MAX);
}

static void all_statements_stay_prepared_up_to_the_limit(void **)
{
    static char texts[DB_STATEMENTS_MAX + 1][16];
    size_t      kept = 0;
    for (size_t i = 0; i < 2 * COUNT_OF(texts); i++) {
        DEFER(statement_end) struct statement q = {0};
        const size_t                          n = i % COUNT_OF(texts);
        (void)snprintf(texts[n], sizeof texts[n], "SELECT %zu", n);
        assert_ok(statement_read(db, texts[n], &q));
        assert_ok(statement_row(&q));
        assert_int_equal(column_u64(&q, 0), n);
        kept += q.kept != NULL;
    }
    assert_int_equal(kept, 2 * (DB_STATEMENTS_MAX - 1)); /* opening it took one place */
}

#define POOL_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static int64_t cache_kib(struct db *session)
{
    DEFER(statement_end) struct statement q = {0};
    assert_ok(statement_read(session, "PRAGMA cache_size", &q));
    assert_ok(statement_row(&q));
    return -column_i64(&q, 0);
}

static void only_the_writer_has_a_large_cache(void **)
{
    assert_int_equal(cache_kib(db), 1024);
    assert_int_equal(cache_kib(db->identity), 1024);
    assert_ok(db_begin(db));
    assert_int_equal(cache_kib(db), 16384);
    assert_ok(db_commit(db));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        POOL_TEST(each_sees_of_others_what_is_committed),
        POOL_TEST(who_waits_between_statements_holds_no_connection),
        POOL_TEST(statements_of_one_session_share_a_connection),
        POOL_TEST(readers_that_stand_still_hold_up_nobody),
        POOL_TEST(breaking_off_ends_one_session_alone),
        POOL_TEST(threads_read_what_they_have_written),
    };
    const struct CMUnitTest of_sqlite[] = {
        POOL_TEST(no_connection_goes_to_another_file),
        POOL_TEST(only_the_writer_has_a_large_cache),
        POOL_TEST(all_statements_stay_prepared_up_to_the_limit),
    };
    const struct CMUnitTest of_server[] = {
        POOL_TEST(nested_readers_share_a_fixed_number_of_connections),
    };
    (void)store_set_up;
    if (tests_on_server() && cmocka_run_group_tests(of_server, NULL, NULL) != 0) return 1;
    if (!tests_on_server() && cmocka_run_group_tests(of_sqlite, NULL, NULL) != 0) return 1;
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
