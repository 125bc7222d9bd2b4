/* The database of a bank as an earlier program would have left it. */
#pragma once
#include <sqlite3.h>

#include "bank_fixture.h"
#include "store/db/schema.h"

static inline void earlier_run(sqlite3 *c, const char *sql)
{
    if (sqlite3_exec(c, sql, NULL, NULL, NULL) != SQLITE_OK) fail_msg("%s", sqlite3_errmsg(c));
}

static inline int earlier_note(void *ctx, int, char **values, char **)
{
    return buf_add_str(ctx, values[0]) != GZ_OK;
}

/* The steps of the migration call these on tables that are empty here. */
static inline void earlier_function(sqlite3_context *c, int, sqlite3_value **)
{
    sqlite3_result_null(c);
}

/* Closes the bank, makes its database anew by the first steps of the schema, copies into it what
 * these have room for, and opens the bank again, which migrates it. */
static inline void fixture_set_back(struct bank_fixture *f, size_t steps)
{
    static const char *const functions[] = {"row_sum", "row_sum_holds", "fingerprint_front"};
    static const char        copies[] =
        "SELECT printf('INSERT OR REPLACE INTO main.%s SELECT %s FROM today.%s;', t.name,"
        " (SELECT group_concat(c.name) FROM pragma_table_info(t.name, 'main') c), t.name)"
        " FROM main.sqlite_schema t WHERE t.type = 'table' AND t.name NOT LIKE '%_feed'"
        " AND t.name IN (SELECT name FROM today.sqlite_schema)";
    DEFER(buf_fini) struct buf sql = {0};
    sqlite3                   *c = NULL;
    fixture_close(f);
    assert_int_equal(sqlite3_open(fixture_path(f, "earlier.sqlite"), &c), SQLITE_OK);
    for (size_t i = 0; i < COUNT_OF(functions); i++)
        sqlite3_create_function(c, functions[i], -1, SQLITE_UTF8, NULL, earlier_function, NULL,
                                NULL);
    assert_ok(buf_addf(&sql, "ATTACH '%s' AS today; BEGIN;", fixture_path(f, "bank.sqlite")));
    earlier_run(c, "PRAGMA journal_mode = WAL; BEGIN");
    earlier_run(c, schema_bank.set_application_id);
    for (size_t i = 0; i < steps; i++) earlier_run(c, schema_bank.steps[i]);
    earlier_run(c, "CREATE TABLE migration (version INTEGER PRIMARY KEY, applied_ms INTEGER);"
                   "COMMIT");
    assert_ok(buf_add_byte(&sql, 0));
    earlier_run(c, (const char *)sql.p);
    sql.n = 0;
    assert_int_equal(sqlite3_exec(c, copies, earlier_note, &sql, NULL), SQLITE_OK);
    assert_ok(buf_addf(&sql, "DELETE FROM main.migration WHERE version > %zu; COMMIT%c", steps, 0));
    earlier_run(c, (const char *)sql.p);
    assert_int_equal(sqlite3_close(c), SQLITE_OK);
    assert_int_equal(chmod(fixture_path(f, "earlier.sqlite"), DB_MODE), 0);
    assert_int_equal(rename(fixture_path(f, "earlier.sqlite"), fixture_path(f, "bank.sqlite")), 0);
    (void)unlink(fixture_path(f, "bank.sqlite-wal"));
    (void)unlink(fixture_path(f, "bank.sqlite-shm"));
    fixture_open(f);
}
