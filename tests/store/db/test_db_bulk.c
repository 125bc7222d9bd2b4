/* Writes that are kept back and answers that were read ahead give what single statements give. */
#include "store/db/db_bulk.h"
#include "store/store_fixture.h"

enum { MANY = 3000 }; /* more than a rehearsal has room for */

static struct matter matters[MANY];

static enum gz_err add_numbered(void *ctx, size_t i)
{
    const uint64_t *first = ctx;
    matters[i] = matter_n(*first + i);
    return matter_add(db, hash_n(*first + i).b, &matters[i]);
}

static enum gz_err read_by_reference_then_id(void *ctx, size_t i)
{
    struct matter m;
    (void)ctx;
    TRY(matter_get(db, hash_n(i).b, &m));
    return matter_get_id(db, m.id, &m);
}

static void many_rows_take_few_calls(void **state)
{
    struct matter m;
    (void)state;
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

static enum gz_err advance_numbered(void *ctx, size_t i)
{
    (void)ctx;
    return matter_advance(db, &matters[i], i + 1, hash_n(i));
}

static void no_answer_outlives_a_write_or_its_transaction(void **state)
{
    struct matter m;
    (void)state;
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

static enum gz_err read_second(void *ctx, size_t i)
{
    struct matter m;
    (void)ctx, (void)i;
    return matter_get(db, hash_n(1).b, &m);
}

static void no_answer_outlives_a_read_of_many(void **state)
{
    struct matter m;
    (void)state;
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

static void a_read_sees_what_was_kept_back(void **state)
{
    (void)state;
    assert_ok(db_begin(db));
    assert_ok(db_write_many(db, 5, add_and_read_first, &(uint64_t){0}));
    assert_int_equal(matters[4].id, 5);
    assert_ok(db_commit(db));
}

static void what_is_refused_is_told_at_the_end(void **state)
{
    (void)state;
    assert_ok(db_begin(db));
    assert_ok(db_write_many(db, 3, add_numbered, &(uint64_t){0}));
    matters[1].last_seq = 7; /* not what the row has */
    assert_err(db_write_many(db, 3, advance_numbered, NULL), GZ_CONFLICT);
    assert_err(db_write_many(db, 3, add_numbered, &(uint64_t){2}), GZ_CONFLICT);
    assert_err(db_commit(db), GZ_IO);
    assert_err(read_by_reference_then_id(NULL, 0), GZ_MISSING);
}

int main(void)
{
    const struct CMUnitTest tests[] = {STORE_TEST(many_rows_take_few_calls),
                                       STORE_TEST(no_answer_outlives_a_write_or_its_transaction),
                                       STORE_TEST(no_answer_outlives_a_read_of_many),
                                       STORE_TEST(a_read_sees_what_was_kept_back),
                                       STORE_TEST(what_is_refused_is_told_at_the_end)};
    RUN_TESTS(tests);
}
