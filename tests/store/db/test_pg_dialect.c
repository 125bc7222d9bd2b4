/* Every text of SQL in the built program (GUZHENG) that SQLite prepares, PostgreSQL prepares too.
 */
#include "host/file.h"
#include "server_fixture.h"
#include "store/db/pg_statement.h"
#include "store/db/schema.h"
#include "store/db/sql_tokenizer.h"

static void assert_translated(const char *sql, const char *schema, const char *expected)
{
    DEFER(buf_fini) struct buf out = {0};
    assert_ok(pg_translate_sql_statement(bytes_str(sql), schema, &out));
    assert_ok(buf_add_byte(&out, 0));
    assert_string_equal(out.p, expected);
}

static void words_change_and_quoted_texts_do_not(void **)
{
    assert_translated("SELECT ?, ?3, ?, ?1, x'00ff', 'IS NOT ? it''s TEXT', text", NULL,
                      "SELECT $1, $3, $4, $1, '\\x00ff'::bytea, 'IS NOT ? it''s TEXT', text");
    assert_translated("SELECT a IS NOT b, a IS NOT NULL FROM t", "s",
                      "SELECT a IS DISTINCT FROM b, a IS NOT NULL FROM s.t");
    assert_translated("INSERT OR REPLACE INTO t (a, b) VALUES (?, ?)", NULL,
                      "INSERT INTO t (a, b) VALUES ($1, $2) ON CONFLICT ON CONSTRAINT t_pkey"
                      " DO UPDATE SET a = excluded.a, b = excluded.b");
}

/* -1: it is no statement on today's tables, or asks SQLite about itself. */
static int count_parameters(struct db *model, const char *sql)
{
    const struct bytes text = bytes_str(sql);
    sqlite3_stmt      *s = NULL;
    if (!sql_begins_with(text, "SELECT") && !sql_begins_with(text, "INSERT") &&
        !sql_begins_with(text, "WITH") && !sql_begins_with(text, "UPDATE") &&
        !sql_begins_with(text, "DELETE"))
        return -1;
    if (strstr(sql, "sqlite_") != NULL || strstr(sql, "pragma_") != NULL ||
        sql_has_phrase(text, ";") || sqlite3_prepare_v2(model->c, sql, -1, &s, NULL) != SQLITE_OK)
        return -1;
    const int n = sqlite3_bind_parameter_count(s);
    (void)sqlite3_finalize(s);
    return n;
}

/* The program says the types when it binds. Here the server guesses them, and where it cannot, each
 * choice of numbers among the first parameters is tried. */
static bool is_prepared(struct db *db, const char *sql, int n)
{
    DEFER(buf_fini) struct buf text = {0};
    const char                *schema = db->schema == &schema_identity ? "identity" : NULL;
    assert_in_range(n, 0, PG_PARAMETERS_MAX);
    assert_ok(pg_translate_sql_statement(bytes_str(sql), schema, &text));
    assert_ok(buf_add_byte(&text, 0));
    for (unsigned choice = 0; choice < 256; choice++) {
        Oid types[PG_PARAMETERS_MAX];
        for (int i = 0; i < n; i++) types[i] = choice >> i & 1 ? PG_INT8 : 0;
        DEFER(pg_result_free) PGresult *r =
            PQprepare(pg_link_raw_connection(db), "", (char *)text.p, n, types);
        if (PQresultStatus(r) == PGRES_COMMAND_OK) return true;
    }
    print_error("%s", PQerrorMessage(pg_link_raw_connection(db)));
    return false;
}

/* It must mean the same when a newer program has added a column. */
static bool names_its_columns(struct bytes sql)
{
    if (sql_has_phrase(sql, "SELECT *") || sql_has_phrase(sql, ". *")) return false;
    (void)sql_take_until_phrase(&sql, "INTO");
    return sql_next_token(&sql).n == 0 || sql_begins_with(sql, "(");
}

static bool replaces_as_an_update_would(struct db *model, struct bytes sql)
{
    static const char others[] = "SELECT 1 FROM sqlite_schema WHERE tbl_name = ?"
                                 " AND (type = 'trigger' OR instr(sql, 'UNIQUE') > 0)";
    DEFER(statement_end) struct statement q = {0};
    if (!sql_take_phrase(&sql, "INSERT OR REPLACE INTO")) return true;
    assert_ok(statement_read(model, others, &q));
    bind_text(&q, sql_next_token(&sql));
    return statement_row(&q) == GZ_MISSING;
}

static void assert_all_prepared(struct db *db, const struct buf *program, size_t least)
{
    DEFER(db_close) struct db *model = NULL;
    size_t                     found = 0, refused = 0;
    assert_ok(db_open_in_memory(db->schema, &model));
    for (size_t at = 0; at < program->n; at += strlen((char *)program->p + at) + 1) {
        const char *sql = (char *)program->p + at;
        const int   n = strchr(sql, ' ') == NULL ? -1 : count_parameters(model, sql);
        found += n >= 0;
        if (n < 0 || (is_prepared(db, sql, n) && names_its_columns(bytes_str(sql)) &&
                      replaces_as_an_update_would(model, bytes_str(sql))))
            continue;
        print_error("not for both engines: %s\n", sql);
        refused++;
    }
    print_message("%zu texts\n", found);
    assert_int_equal(refused, 0);
    assert_true(found >= least);
}

static void every_text_of_the_program_is_prepared(void **)
{
    const struct test_database of_bank = server_make_bank(), of_court = server_make_empty();
    DEFER(buf_fini) struct buf program = {0};
    DEFER(db_close) struct db *bank = server_open(&of_bank, DB_OF_BANK);
    DEFER(db_close) struct db *court = server_open(&of_court, DB_OF_COURT);
    assert_ok(file_read(getenv("GUZHENG"), INT32_MAX, &program));
    assert_ok(buf_add_byte(&program, 0));
    assert_all_prepared(bank, &program, 350);
    assert_all_prepared(bank->identity, &program, 15);
    assert_all_prepared(court, &program, 200);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(words_change_and_quoted_texts_do_not),
                                       cmocka_unit_test(every_text_of_the_program_is_prepared)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
