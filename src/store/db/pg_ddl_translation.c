#include "store/db/pg_ddl_translation.h"

#include <stdio.h>

#include "store/db/pg_sql_translation.h"
#include "store/db/sql_tokenizer.h"

enum { NAME_SIZE = 64 };

struct ddl_translation {
    const char *schema;
    char        table[NAME_SIZE];
    struct buf *out;
    struct buf *sql_before;   /* SQL to run before the current statement. */
    struct buf *sql_after;    /* SQL to run after the current statement. */
    struct buf *foreign_keys; /* Foreign keys, added at the end of the script. */
};

static void take_sql_identifier(struct bytes *rest, char out[NAME_SIZE])
{
    const struct bytes name = sql_take_identifier(rest);
    (void)snprintf(out, NAME_SIZE, "%.*s", (int)name.n, (const char *)name.p);
}

/* --- Translating table definitions to PostgreSQL ---------------------------------------------- */

/* Makes a column default to its maximum plus one, which is how SQLite numbers rows. A PostgreSQL
 * sequence is not used, because it leaves gaps and the program relies on consecutive record IDs. */
static enum gz_err add_max_plus_one_id_default(const struct ddl_translation *d, const char *column)
{
    TRY(buf_add_all(d->sql_after, "CREATE OR REPLACE FUNCTION next_", d->table,
                    "() RETURNS bigint LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT coalesce(max(",
                    column, "), 0) + 1 FROM ", d->schema, ".", d->table, "); END';"));
    return buf_add_all(d->sql_after, "ALTER TABLE ", d->table, " ALTER ", column,
                       " SET DEFAULT next_", d->table, "();");
}

/* Turns a column's length CHECK into a domain type, for speed: PostgreSQL parses a table's checks
 * again for each statement, but caches those of a domain. rest is the definition after the column's
 * name. */
static enum gz_err translate_length_checked_column(const struct ddl_translation *d,
                                                   const char *column, struct bytes rest)
{
    TRY(buf_add_all(d->sql_before, "CREATE DOMAIN ", d->table, "__", column, " AS "));
    TRY(pg_translate_sql_fragment(sql_next_token(&rest), NULL, d->sql_before));
    TRY(buf_add_all(d->out, " ", column, " ", d->table, "__", column));
    TRY(pg_translate_sql_fragment(sql_take_until_phrase(&rest, "CHECK"), NULL, d->out));
    DEFER(buf_fini) struct buf check = {0};
    TRY(buf_add_str(&check, " CHECK"));
    while (rest.n > 0) {
        if (rest.p[0] <= ' ') TRY(buf_add_byte(&check, ' '));
        TRY(buf_add(&check,
                    sql_take_phrase(&rest, column) ? BYTES_LIT("VALUE") : sql_next_token(&rest)));
    }
    TRY(pg_translate_sql_fragment(buf_bytes(&check), NULL, d->sql_before));
    return buf_add_byte(d->sql_before, ';');
}

/* Translates a column definition, in which REFERENCES must come last. BLOBs are stored
 * uncompressed, because encrypted data does not compress. */
static enum gz_err translate_column_definition(const struct ddl_translation *d, struct bytes rest)
{
    struct bytes       own = sql_take_until_phrase(&rest, "REFERENCES");
    char               column[NAME_SIZE];
    const struct bytes whole = own;
    take_sql_identifier(&own, column);
    if (sql_has_phrase(own, "CHECK ( length")) TRY(translate_length_checked_column(d, column, own));
    else TRY(pg_translate_sql_fragment(whole, NULL, d->out));
    if (sql_begins_with(own, "BLOB"))
        TRY(buf_add_all(d->sql_after, "ALTER TABLE ", d->table, " ALTER ", column,
                        " SET STORAGE EXTERNAL;"));
    if (rest.n == 0)
        return sql_begins_with(own, "INTEGER PRIMARY KEY") ? add_max_plus_one_id_default(d, column)
                                                           : GZ_OK;
    TRY(buf_add_all(d->foreign_keys, "ALTER TABLE ", d->table, " ADD FOREIGN KEY (", column,
                    ") REFERENCES"));
    TRY(buf_add(d->foreign_keys, rest));
    return buf_add_str(d->foreign_keys, " DEFERRABLE;");
}

/* Translates CREATE TABLE to PostgreSQL. The option toast_tuple_target stops PostgreSQL from moving
 * large values to a side table as long as the row fits in a page. */
static enum gz_err translate_create_table(struct ddl_translation *d, struct bytes rest)
{
    const bool may_be_there = sql_take_phrase(&rest, "IF NOT EXISTS");
    take_sql_identifier(&rest, d->table);
    if (!sql_take_phrase(&rest, "(")) return GZ_MALFORMED;
    TRY(buf_add_all(d->out, "CREATE TABLE ", may_be_there ? "IF NOT EXISTS " : "", d->table, " ("));
    for (struct bytes columns = sql_take_until_phrase(&rest, ")"); columns.n > 0;) {
        TRY(translate_column_definition(d, sql_take_until_phrase(&columns, ",")));
        TRY(buf_add_str(d->out, columns.n > 0 ? "," : ""));
    }
    return buf_add_str(d->out, ") WITH (toast_tuple_target = 8160)");
}

static enum gz_err translate_alter_table(struct ddl_translation *d, struct bytes rest)
{
    take_sql_identifier(&rest, d->table);
    TRY(buf_add_all(d->out, "ALTER TABLE ", d->table));
    if (!sql_take_phrase(&rest, "ADD COLUMN")) return pg_translate_sql_fragment(rest, NULL, d->out);
    TRY(buf_add_str(d->out, " ADD COLUMN"));
    return translate_column_definition(d, rest);
}

/* --- Translating triggers to PostgreSQL ------------------------------------------------------- */

static enum gz_err translate_trigger_statement(const struct ddl_translation *d, struct bytes step)
{
    if (!sql_take_phrase(&step, "SELECT RAISE ( ABORT ,"))
        return pg_translate_sql_statement(step, d->schema, d->out);
    TRY(buf_add_str(d->out, "RAISE integrity_constraint_violation USING MESSAGE = "));
    return buf_add(d->out, sql_next_token(&step));
}

static enum gz_err translate_create_trigger(const struct ddl_translation *d, struct bytes rest)
{
    char name[NAME_SIZE];
    take_sql_identifier(&rest, name);
    struct bytes       condition = sql_take_until_phrase(&rest, "BEGIN"),
                       body = sql_take_until_phrase(&rest, "; END");
    const struct bytes event = sql_take_until_phrase(&condition, "WHEN");
    TRY(buf_add_all(d->out, "CREATE OR REPLACE FUNCTION ", name,
                    "() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN "));
    for (struct bytes step; sql_take_statement(&body, &step);) {
        TRY(translate_trigger_statement(d, step));
        TRY(buf_add_str(d->out, "; "));
    }
    TRY(buf_add_all(d->out, "RETURN coalesce(NEW, OLD); END$$;CREATE TRIGGER ", name));
    TRY(buf_add(d->out, event));
    TRY(buf_add_str(d->out, " FOR EACH ROW WHEN ("));
    TRY(pg_translate_sql_fragment(condition.n > 0 ? condition : BYTES_LIT("true"), NULL, d->out));
    return buf_add_all(d->out, ") EXECUTE FUNCTION ", name, "()");
}

static enum gz_err translate_ddl_statement(struct ddl_translation *d, struct bytes sql)
{
    if (sql_take_phrase(&sql, "CREATE TABLE")) return translate_create_table(d, sql);
    if (sql_take_phrase(&sql, "ALTER TABLE")) return translate_alter_table(d, sql);
    if (sql_take_phrase(&sql, "CREATE TRIGGER")) return translate_create_trigger(d, sql);
    if (!sql_take_phrase(&sql, "DROP TRIGGER"))
        return pg_translate_sql_statement(sql, NULL, d->out);
    return buf_addf(d->out, "DROP FUNCTION %.*s CASCADE", (int)sql.n, (const char *)sql.p);
}

enum gz_err pg_ddl_translate_script(struct bytes script, const char *schema, struct buf *out)
{
    DEFER(buf_fini) struct buf own = {0}, behind = {0}, keys = {0};
    struct ddl_translation     d = {.schema = schema,
                                    .out = &own,
                                    .sql_before = out,
                                    .sql_after = &behind,
                                    .foreign_keys = &keys};
    for (struct bytes sql; sql_take_statement(&script, &sql); own.n = behind.n = 0) {
        TRY(translate_ddl_statement(&d, sql));
        TRY(buf_add(out, buf_bytes(&own)));
        TRY(buf_add_byte(out, ';'));
        TRY(buf_add(out, buf_bytes(&behind)));
    }
    return buf_add(out, buf_bytes(&keys));
}
