/* Later steps only add, so the program before them goes on until a newer one has served. A newer
 * program is played by a handle with another schema. */
#include "store/db/migration.h"
#include "store/store_fixture.h"

static const char adding[] =
    "CREATE TABLE remark (id INTEGER PRIMARY KEY, matter_id INTEGER REFERENCES matter (id),"
    " text TEXT NOT NULL DEFAULT 'a; b', sealed BLOB) STRICT;"
    "CREATE UNIQUE INDEX remark_matter ON remark (matter_id);"
    "INSERT INTO remark (matter_id) SELECT id FROM matter;"
    "ALTER TABLE record ADD COLUMN weight INTEGER NOT NULL DEFAULT 0;"
    "UPDATE record SET weight = max(seq, 5);"
    "CREATE TRIGGER remarked AFTER INSERT ON matter BEGIN"
    " INSERT INTO remark (matter_id) VALUES (NEW.id); END;";
static const char more[] = "CREATE INDEX remark_text ON remark (text)";

static const char *steps[256];

static struct schema schema_with(const char *first, const char *second)
{
    struct schema s = schema_bank;
    memcpy(steps, s.steps, s.steps_n * sizeof *steps);
    s.steps = steps;
    steps[s.steps_n++] = first;
    if (second != NULL) steps[s.steps_n++] = second;
    return s;
}

static enum gz_err start_newer(struct schema s)
{
    DEFER(db_close) struct db *newer = NULL;
    TRY(db_open_beside(db, &newer));
    newer->schema = &s;
    return migration_run(newer);
}

static void serve_newer(struct schema s)
{
    DEFER(db_close) struct db *newer = NULL;
    assert_ok(start_newer(s));
    assert_ok(db_open_beside(db, &newer));
    newer->schema = &s;
    assert_ok(migration_mark_served(newer));
}

static void a_higher_format_is_refused_without_a_step(void **)
{
    struct schema newer = schema_bank;
    newer.format++;
    assert_ok(start_newer(newer));
    assert_ok(migration_check(db));
    serve_newer(newer);
    assert_ok(migration_mark_served(db)); /* lowers nothing */
    assert_err(migration_check(db), GZ_CONFLICT);
}

static void only_the_program_that_served_last_takes_the_database_back(void **)
{
    serve_newer(schema_with(adding, NULL));
    assert_ok(start_newer(schema_with(adding, more)));
    assert_ok(start_newer(schema_with(adding, NULL)));
    assert_err(migration_check(db), GZ_CONFLICT);
}

static void the_older_program_goes_on_until_a_newer_one_has_served(void **)
{
    struct statement q = {0};
    assert_ok(migration_mark_served(db));
    take_in_many(0, 2);
    assert_ok(start_newer(schema_with(adding, NULL)));
    take_in_many(2, 2); /* by what it had prepared before */
    reopen();
    assert_ok(migration_mark_served(db));
    take_in_many(4, 2);
    assert_ok(
        statement_read(db, "SELECT sum(weight), (SELECT max(id) FROM remark) FROM record", &q));
    assert_ok(statement_row(&q));
    assert_int_equal(column_i64(&q, 0), 10);
    assert_int_equal(column_i64(&q, 1), 3);
    statement_end(&q);

    assert_ok(start_newer(schema_with(adding, more))); /* a second attempt */
    assert_ok(migration_check(db));
    serve_newer(schema_with(adding, more));
    assert_err(migration_check(db), GZ_CONFLICT);
}

static void a_step_that_would_break_the_older_one_does_not_run(void **)
{
    static const char *const breaking[] = {
        "DROP TABLE nonce",
        "ALTER TABLE robot DROP COLUMN seen_ms",
        "ALTER TABLE stray RENAME TO other",
        "ALTER TABLE stray ADD COLUMN n INTEGER NOT NULL",
        "ALTER TABLE stray ADD COLUMN n INTEGER; UPDATE stray SET n = 1, reason = 1",
        "CREATE UNIQUE INDEX one ON stray (loan_id)",
        "CREATE TRIGGER no BEFORE INSERT ON stray BEGIN SELECT RAISE(ABORT, 'no'); END",
        "INSERT INTO robot_visit (system, at_ms) VALUES ('', 1)",
        "DELETE FROM stray"};
    uint64_t version = 0;
    for (size_t i = 0; i < COUNT_OF(breaking); i++)
        assert_err(start_newer(schema_with(adding, breaking[i])), GZ_MALFORMED);
    assert_ok(migration_version(db, &version));
    assert_int_equal(version, schema_bank.steps_n);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORE_TEST(the_older_program_goes_on_until_a_newer_one_has_served),
        STORE_TEST(a_higher_format_is_refused_without_a_step),
        STORE_TEST(only_the_program_that_served_last_takes_the_database_back),
        STORE_TEST(a_step_that_would_break_the_older_one_does_not_run)};
    RUN_TESTS(tests);
}
