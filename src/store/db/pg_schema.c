#include "store/db/pg_schema.h"

#include "host/host.h"
#include "store/db/migration.h"
#include "store/db/pg_ddl_translation.h"
#include "store/db/pg_reconnecting_link.h"
#include "store/db/sql_query_helpers.h"

static const char foundation[] =
    "CREATE SCHEMA guzheng; CREATE SCHEMA business; CREATE SCHEMA identity;"
    "CREATE TABLE last_commit (who bigint PRIMARY KEY, n bigint NOT NULL);"
    "CREATE TABLE application AS SELECT %llu::bigint AS id%c";

/* PostgreSQL versions of SQLite's built-in functions, and the program's own SQL helper functions.
 * They are recreated with each migration step that runs on PostgreSQL. */
#define FUNCTION      "CREATE OR REPLACE FUNCTION guzheng."
#define RETURNS(type) " RETURNS " type " LANGUAGE sql IMMUTABLE RETURN "
// clang-format off
static const char functions[] =
    FUNCTION "max(bigint, bigint)" RETURNS("bigint") "int8larger($1, $2);"
    FUNCTION "min(bigint, bigint)" RETURNS("bigint") "int8smaller($1, $2);"
    FUNCTION "instr(text, text)" RETURNS("integer") "strpos($1, $2);"
    FUNCTION "instr(bytea, bytea)" RETURNS("integer") "position($2 IN $1);"
    FUNCTION "substr(text, integer, bigint)" RETURNS("text") "substr($1, $2, $3::integer);"
    "CREATE OR REPLACE AGGREGATE guzheng.sum(bigint) (sfunc = int8pl, stype = bigint);"
    FUNCTION "json_each(text, text) RETURNS TABLE (value text) LANGUAGE sql IMMUTABLE AS"
    " $$SELECT jsonb_path_query($1::jsonb, ($2 || '[*]')::jsonpath) #>> '{}'$$;"
    /* Returns a text's original length in bytes. A character that escapes an invalid byte
     * (pg_text_escape.h) counts as one byte. */
    FUNCTION "byte_length(text) RETURNS integer LANGUAGE plpgsql IMMUTABLE AS"
    " $$BEGIN RETURN CASE WHEN length($1) = octet_length($1) THEN length($1) ELSE"
    " octet_length(regexp_replace($1, '[\\U0010FF00-\\U0010FFFF]', '.', 'g')) END; END$$;"
    FUNCTION "note_commit(bigint, bigint) RETURNS void LANGUAGE plpgsql AS $$BEGIN INSERT INTO"
    " guzheng.last_commit VALUES ($1, $2) ON CONFLICT (who) DO UPDATE SET n = $2; END$$;";
// clang-format on

enum gz_err pg_schema_application_id(struct db *db, uint64_t *application_id)
{
    DEFER(pg_result_free) PGresult *schemas = NULL, *id = NULL;
    TRY(pg_link_run_sql(db->link, "SELECT 1 FROM pg_tables WHERE schemaname = 'guzheng'",
                        &schemas));
    if (PQntuples(schemas) > 0)
        TRY(pg_link_run_sql(db->link, "SELECT id FROM guzheng.application", &id));
    *application_id = (uint64_t)pg_result_first_int64(id);
    return GZ_OK;
}

enum gz_err pg_schema_run(struct db *db, struct bytes script)
{
    DEFER(buf_fini) struct buf sql = {0};
    const char                *schema = db->schema == &schema_identity ? "identity" : "business";
    assert(db->in_transaction);
    db->link->has_written = true;
    TRY(buf_add_all(&sql, functions, "SET LOCAL search_path = ", schema, ", guzheng, pg_catalog;"));
    TRY(pg_ddl_translate_script(script, schema, &sql));
    TRY(buf_addf(&sql, "SET LOCAL search_path = " PG_SEARCH_PATH "%c", 0));
    return pg_link_run_sql(db->link, (const char *)sql.p, NULL);
}

/* --- copying the initial schema from SQLite --------------------------------------------------- */

struct seed_row_writer {
    struct bytes table;
    struct buf  *script;
};

/* Appends an INSERT that copies one of the schema's initial rows from SQLite to PostgreSQL. Such
 * rows hold only numbers, so no quoting is needed. */
static int append_seed_row_insert(void *ctx, int n, char **values, char **)
{
    const struct seed_row_writer *r = ctx;
    enum gz_err                   e =
        buf_addf(r->script, "INSERT INTO %.*s VALUES (", (int)r->table.n, (const char *)r->table.p);
    for (int i = 0; i < n && e == GZ_OK; i++)
        e = buf_add_all(r->script, values[i], i + 1 < n ? ", " : ");");
    return e != GZ_OK;
}

static enum gz_err append_table_seed_rows(struct db *sqlite_db, struct bytes table,
                                          struct buf *script)
{
    DEFER(buf_fini) struct buf sql = {0};
    struct seed_row_writer     rows = {table, script};
    TRY(buf_addf(&sql, "SELECT * FROM %.*s%c", (int)table.n, (const char *)table.p, 0));
    return db_error(sqlite_db, sqlite3_exec(sqlite_db->c, (const char *)sql.p,
                                            append_seed_row_insert, &rows, NULL));
}

static enum gz_err dump_sqlite_schema(struct db *sqlite_db, struct buf *script)
{
    static const char sql[] = "SELECT sql, name, type = 'table' FROM sqlite_schema"
                              " WHERE sql IS NOT NULL ORDER BY 3 DESC, rowid";
    enum gz_err       e;
    DB_QUERY(q, sqlite_db, sql);
    while ((e = statement_row(&q)) == GZ_OK) {
        TRY(buf_add(script, column_bytes(&q, 0)));
        TRY(buf_add_byte(script, ';'));
        if (column_i64(&q, 2)) TRY(append_table_seed_rows(sqlite_db, column_bytes(&q, 1), script));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err create_tables_from_sqlite_schema(struct db *db)
{
    struct schema              early = *db->schema;
    DEFER(db_close) struct db *model = NULL;
    DEFER(buf_fini) struct buf script = {0};
    early.steps_n = early.early_n;
    TRY(db_open_in_memory(&early, &model));
    TRY(dump_sqlite_schema(model, &script));
    return pg_schema_run(db, buf_bytes(&script));
}

enum gz_err pg_schema_create_tables(struct db *db)
{
    DEFER(buf_fini) struct buf sql = {0};
    TRY(buf_addf(&sql, foundation, (unsigned long long)db->schema->application_id, 0));
    TRY(pg_link_run_sql(db->link, (const char *)sql.p, NULL));
    TRY(create_tables_from_sqlite_schema(db));
    return create_tables_from_sqlite_schema(db->identity);
}

/* --- checking the database's integrity -------------------------------------------------------- */

/* A query that returns, for each table, SQL scripts that count its damaged or orphaned rows. The
 * scripts call record_send, so that values stored out of line (TOAST) are read too. */
static const char checks[] =
    "SELECT t.oid::regclass, 'SET LOCAL enable_seqscan = on; SET LOCAL enable_hashjoin = on;' || q"
    " FROM pg_class t, LATERAL ("
    "  SELECT format('SELECT count(*) FROM %s t WHERE record_send(t) IS NULL', t.oid::regclass)"
    "  UNION ALL SELECT format('SELECT count(t.%2$I) FROM %1$s t WHERE NOT EXISTS"
    "   (SELECT FROM %3$s p WHERE p.%4$I = t.%2$I)',"
    "   conrelid::regclass, a.attname, confrelid::regclass, b.attname) FROM pg_constraint"
    "  JOIN pg_attribute a ON (a.attrelid, a.attnum) = (conrelid, conkey[1])"
    "  JOIN pg_attribute b ON (b.attrelid, b.attnum) = (confrelid, confkey[1])"
    "  WHERE conrelid = t.oid) c (q)"
    " WHERE relkind = 'r' AND relnamespace::regnamespace::text IN ('business', 'identity')";

static enum gz_err run_integrity_checks(struct pg_link *link, struct buf *why)
{
    DEFER(pg_result_free) PGresult *list = NULL;
    const size_t                    before = why->n;
    TRY(pg_link_run_sql(link, checks, &list));
    for (int i = 0; i < PQntuples(list); i++) {
        DEFER(pg_result_free) PGresult *count = NULL;
        const char                     *table = PQgetvalue(list, i, 0);
        const enum gz_err               e = pg_link_run_sql(link, PQgetvalue(list, i, 1), &count);
        TRY(e == GZ_CORRUPT ? buf_addf(why, "database: %s cannot be read whole\n", table) : e);
        if (pg_result_first_int64(count) > 0)
            TRY(buf_addf(why, "database: a row of %s belongs to none\n", table));
        progress_note();
    }
    return why->n == before ? GZ_OK : GZ_CORRUPT;
}

enum gz_err pg_schema_check(struct db *db, struct buf *why)
{
    struct db *connection = NULL;
    TRY(db_borrow(db, &connection));
    const bool was_patient = connection->link->is_patient;
    connection->link->is_patient = true;
    const enum gz_err e = run_integrity_checks(connection->link, why);
    connection->link->is_patient = was_patient;
    db_give_back(db);
    return e;
}
