/* Writes that are kept back and answers that were read ahead give what single statements give. */
#include "store/db/db_bulk.h"
#include "store/db/db_pool.h"
#include "store/store_fixture.h"

enum { MANY = 3000 }; /* more than a rehearsal has room for */

static struct matter matters[MANY];

static enum gz_err add_numbered(void *ctx, size_t i)
{
    const uint64_t *first = ctx;
    matters[i] = matter_n(*first + i);
    return matter_add(db, hash_n(*first + i).b, &matters[i]);
}

static enum gz_err read_by_reference_then_id(void *, size_t i)
{
    struct matter m;
    TRY(matter_get(db, hash_n(i).b, &m));
    return matter_get_id(db, m.id, &m);
}

static void many_rows_take_few_calls(void **)
{
    struct matter m;
    assert_ok(db_begin(db));
    add_matter(MANY + 1, &m);
    const int64_t before = server_count_calls(db);
    assert_ok(db_write_many(db, MANY, add_numbered, &(uint64_t){0}));
    assert_ok(db_read_ahead(db, 100, read_by_reference_then_id, NULL));
    for (size_t i = 0; i < 100; i++) assert_ok(read_by_reference_then_id(NULL, i));
    assert_int_equal(server_count_calls(db) - before, 3);
    assert_ok(db_read_ahead(db, MANY, read_by_reference_then_id, NULL));
    for (size_t i = 0; i < MANY; i++) {
        assert_ok(matter_get(db, hash_n(i).b, &m));
        assert_int_equal(m.id, i + 2);
        assert_int_equal(m.id, matters[i].id);
    }
    assert_ok(db_commit(db));
}

static enum gz_err advance_numbered(void *, size_t i)
{
    return matter_advance(db, &matters[i], i + 1, hash_n(i));
}

static void no_answer_outlives_a_write_or_its_transaction(void **)
{
    struct matter m;
    assert_ok(db_begin(db));
    assert_ok(db_write_many(db, 2, add_numbered, &(uint64_t){0}));
    assert_ok(db_read_ahead(db, 3, read_by_reference_then_id, NULL));
    assert_err(matter_get(db, hash_n(2).b, &m), GZ_MISSING);
    add_matter(2, &m);
    assert_ok(matter_get(db, hash_n(2).b, &m));

    assert_ok(db_read_ahead(db, 3, read_by_reference_then_id, NULL));
    assert_ok(db_write_many(db, 2, advance_numbered, NULL));
    assert_ok(matter_get(db, hash_n(1).b, &m));
    assert_int_equal(m.last_seq, 2);

    assert_ok(db_read_ahead(db, 3, read_by_reference_then_id, NULL));
    db_rollback(&db);
    assert_err(matter_get(db, hash_n(1).b, &m), GZ_MISSING);
}

static enum gz_err read_second(void *, size_t)
{
    struct matter m;
    return matter_get(db, hash_n(1).b, &m);
}

static void no_answer_outlives_a_read_of_many(void **)
{
    struct matter m;
    assert_err(db_read_many(db, 2, read_second, read_second, NULL), GZ_MISSING);
    assert_null(db->link->bulk);
    assert_ok(db_begin(db));
    add_matter(1, &m);
    assert_ok(db_commit(db));
    const int64_t before = server_count_calls(db);
    assert_ok(db_read_many(db, 50, read_second, read_second, NULL));
    assert_int_equal(server_count_calls(db) - before, 1);
}

static enum gz_err add_and_read_first(void *ctx, size_t i)
{
    TRY(add_numbered(ctx, i));
    return i == 2 ? read_by_reference_then_id(NULL, 0) : GZ_OK;
}

static void a_read_sees_what_was_kept_back(void **)
{
    assert_ok(db_begin(db));
    assert_ok(db_write_many(db, 5, add_and_read_first, &(uint64_t){0}));
    assert_int_equal(matters[4].id, 5);
    assert_ok(db_commit(db));
}

static void what_is_refused_is_told_at_the_end(void **)
{
    assert_ok(db_begin(db));
    assert_ok(db_write_many(db, 3, add_numbered, &(uint64_t){0}));
    matters[1].last_seq = 7; /* not what the row has */
    assert_err(db_write_many(db, 3, advance_numbered, NULL), GZ_CONFLICT);
    assert_err(db_write_many(db, 3, add_numbered, &(uint64_t){2}), GZ_CONFLICT);
    assert_err(db_commit(db), GZ_IO);
    assert_err(read_by_reference_then_id(NULL, 0), GZ_MISSING);
}

/* --- pipelined transactions ------------------------------------------------------------------- */

static void a_failed_deferred_write_commits_nothing(void **)
{
    enum { INSERT, INSERT_THEN_READ, UPDATE, UPDATE_THEN_READ, FAULTS };
    struct matter m;
    for (int fault = INSERT; fault < FAULTS; fault++) {
        const bool reads = fault == INSERT_THEN_READ || fault == UPDATE_THEN_READ;
        assert_ok(db_begin_pipelined(db, DB_SYNCED_AT_COMMIT));
        assert_ok(db_write_many(db, 2, add_numbered, &(uint64_t){0}));
        matters[1].last_seq = 7; /* not what the row has */
        assert_ok(fault < UPDATE ? add_numbered(&(uint64_t){0}, 1)
                                 : db_write_many(db, 2, advance_numbered, NULL));
        if (reads) assert_err(matter_get_id(db, 1, &m), GZ_IO);
        assert_err(db_commit(db), reads ? GZ_IO : GZ_CONFLICT);
        assert_err(matter_next(db, 0, &m), GZ_MISSING);
        /* Its preparation was skipped with the rest of the pipeline. */
        if (reads) assert_err(matter_get_id(db, 1, &m), GZ_MISSING);
    }
}

static void more_writes_than_a_pipeline_holds_keep_their_ids(void **)
{
    struct matter m;
    assert_ok(db_begin_pipelined(db, DB_SYNCED_AT_COMMIT));
    for (size_t i = 0; i <= PG_QUEUE_MAX; i++) assert_ok(add_numbered(&(uint64_t){0}, i));
    assert_ok(db_commit(db));
    assert_ok(matter_get(db, hash_n(PG_QUEUE_MAX).b, &m));
    assert_int_equal(m.id, PG_QUEUE_MAX + 1);
    assert_int_equal(m.id, matters[PG_QUEUE_MAX].id);
}

static enum gz_err read_by_reference_and_id(void *, size_t i)
{
    struct matter m;
    (void)!matter_get(db, hash_n(i).b, &m);
    return matter_get_id(db, (int64_t)i + 1, &m);
}

static void a_new_row_outdates_only_the_answers_about_it(void **)
{
    struct matter m;
    assert_ok(db_begin_pipelined(db, DB_SYNCED_AT_COMMIT));
    assert_ok(db_read_ahead(db, 2, read_by_reference_and_id, NULL));
    add_matter(0, &m);
    const int64_t before = server_count_calls(db);
    assert_err(read_by_reference_and_id(NULL, 1), GZ_MISSING);
    assert_int_equal(server_count_calls(db), before);
    assert_ok(read_by_reference_then_id(NULL, 0));
}

/* --- kept reads ------------------------------------------------------------------------------- */

static void a_kept_read_ends_with_a_commit_or_its_request(void **)
{
    DEFER(db_pool_close) struct db_pool *pool = NULL;
    DEFER(db_close) struct db           *writer = server_open(&on_server, DB_OF_BANK), *page = NULL;
    struct matter                        m = matter_n(0);
    assert_ok(db_pool_open(&writer, &pool));
    assert_ok(db_session_open(pool, &writer));
    assert_ok(db_session_open(pool, &page));
    struct db    *keeper = db_keep_reads(page);
    const int64_t before = server_count_calls(page->borrowed);
    for (int i = 0; i < 3; i++) assert_err(matter_get_id(page, 1, &m), GZ_MISSING);
    assert_int_equal(server_count_calls(page->borrowed) - before, 1);
    assert_ok(db_begin(writer));
    assert_ok(matter_add(writer, hash_n(0).b, &m));
    assert_ok(db_commit(writer));
    assert_ok(matter_get_id(page, 1, &m));

    assert_err(matter_get_id(page, 2, &m), GZ_MISSING);
    assert_ok(db_begin(db)); /* as another process */
    add_matter(1, &m);
    assert_ok(db_commit(db));
    db_forget_reads(&keeper);
    assert_ok(matter_get_id(page, 2, &m));
}

int main(void)
{
    const struct CMUnitTest tests[] = {STORE_TEST(many_rows_take_few_calls),
                                       STORE_TEST(no_answer_outlives_a_write_or_its_transaction),
                                       STORE_TEST(no_answer_outlives_a_read_of_many),
                                       STORE_TEST(a_read_sees_what_was_kept_back),
                                       STORE_TEST(a_failed_deferred_write_commits_nothing),
                                       STORE_TEST(more_writes_than_a_pipeline_holds_keep_their_ids),
                                       STORE_TEST(a_new_row_outdates_only_the_answers_about_it),
                                       STORE_TEST(a_kept_read_ends_with_a_commit_or_its_request),
                                       STORE_TEST(what_is_refused_is_told_at_the_end)};
    RUN_TESTS(tests);
}
