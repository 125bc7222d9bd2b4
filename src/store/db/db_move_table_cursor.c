#include "store/db/db_move_table_cursor.h"

#include <stdio.h>

#include "base/refusal.h"
#include "base/text.h"
#include "store/db/pg_connection.h"
#include "store/db/pg_text_escape.h"

/* The binary COPY format is COPY_HEAD, the rows and COPY_TAIL. A row is a 16-bit field count, and
 * then each value with a 32-bit length in front. The server sends one row per message. */
#define COPY_HEAD BYTES_LIT("PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0")
#define COPY_TAIL BYTES_LIT("\377\377")
#define COPY_NULL UINT32_MAX

static void finalise_sqlite_statement(sqlite3_stmt **q)
{
    (void)sqlite3_finalize(*q);
}

static enum gz_err report_database_error(const struct db_move_schema_connection *s)
{
    const char *message =
        s->sqlite != NULL ? sqlite3_errmsg(s->sqlite) : PQerrorMessage(s->postgres);
    return refusef(s->why, GZ_IO, "%s (%s)：%.*s\n", s->sqlite != NULL ? "SQLite" : "PostgreSQL",
                   s->schema, (int)strcspn(message, "\n"), message);
}

/* Converts a PostgreSQL error into a message. It omits the error's detail, which would quote the
 * row. The context names only the table, row and column. */
static enum gz_err check_pg_result(const struct db_move_schema_connection *s, const PGresult *r)
{
    if (PQresultStatus(r) != PGRES_FATAL_ERROR) return GZ_OK;
    const char *message = PQresultErrorField(r, PG_DIAG_MESSAGE_PRIMARY);
    const char *where = PQresultErrorField(r, PG_DIAG_CONTEXT);
    if (message == NULL || where == NULL) return report_database_error(s);
    return refusef(s->why, GZ_IO, "PostgreSQL (%s)：%s (%s)\n", s->schema, message, where);
}

static int append_first_column_value(void *out, int columns, char **values, char **)
{
    return out != NULL && columns > 0 && buf_add_all(out, values[0]) != GZ_OK;
}

enum gz_err db_move_run_sql(const struct db_move_schema_connection *s, const char *sql,
                            struct buf *out)
{
    if (s->sqlite != NULL)
        return sqlite3_exec(s->sqlite, sql, append_first_column_value, out, NULL) == SQLITE_OK
                   ? GZ_OK
                   : report_database_error(s);
    DEFER(pg_result_free) PGresult *r = PQexec(s->postgres, sql);
    TRY(check_pg_result(s, r));
    for (int i = 0; out != NULL && i < PQntuples(r); i++)
        TRY(buf_add_str(out, PQgetvalue(r, i, 0)));
    return GZ_OK;
}

enum gz_err db_move_next_table(const struct db_move_schema_connection *s, struct db_move_table *t)
{
    static const char sql[] =
        " SELECT t.name, c.name, c.type, c.pk FROM (SELECT min(name) AS name"
        " FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*' AND name > ?) t,"
        " pragma_table_info(t.name) c ORDER BY c.cid";
    DEFER(finalise_sqlite_statement) sqlite3_stmt *q = NULL;
    int code = sqlite3_prepare_v2(s->sqlite, sql, -1, &q, NULL);
    if (code == SQLITE_OK) code = sqlite3_bind_text(q, 1, t->name, -1, SQLITE_TRANSIENT);
    if (code != SQLITE_OK) return report_database_error(s);
    for (t->columns_n = 0; (code = sqlite3_step(q)) == SQLITE_ROW; t->columns_n++) {
        if (t->columns_n == MOVE_COLUMNS_MAX) return GZ_LIMIT;
        struct db_move_column *c = &t->columns[t->columns_n];
        const char            *type = (const char *)sqlite3_column_text(q, 2);
        (void)snprintf(t->name, sizeof t->name, "%s", sqlite3_column_text(q, 0));
        (void)snprintf(c->name, sizeof c->name, "%s", sqlite3_column_text(q, 1));
        c->type = sqlite3_stricmp(type, "TEXT") == 0   ? SQLITE_TEXT
                  : sqlite3_stricmp(type, "BLOB") == 0 ? SQLITE_BLOB
                                                       : SQLITE_INTEGER;
        c->primary_key_position = sqlite3_column_int(q, 3);
    }
    if (code != SQLITE_DONE) return report_database_error(s);
    return t->columns_n > 0 ? GZ_OK : GZ_MISSING;
}

static enum gz_err append_prefix_and_qualified_table_name(const struct db_move_schema_connection *s,
                                                          const struct db_move_table             *t,
                                                          const char *sql_prefix, struct buf *sql)
{
    return buf_addf(sql, "%s %s.\"%s\"", sql_prefix, s->sqlite != NULL ? "main" : s->schema,
                    t->name);
}

static enum gz_err run_sql_ending_in_table_name(const struct db_move_schema_connection *s,
                                                const struct db_move_table             *t,
                                                const char *sql_prefix, struct buf *answer)
{
    DEFER(buf_fini) struct buf sql = {0};
    TRY(append_prefix_and_qualified_table_name(s, t, sql_prefix, &sql));
    TRY(buf_add_byte(&sql, 0));
    return db_move_run_sql(s, (const char *)sql.p, answer);
}

enum gz_err db_move_count_table_rows(const struct db_move_schema_connection *s,
                                     const struct db_move_table *t, uint64_t *out)
{
    DEFER(buf_fini) struct buf count = {0};
    TRY(run_sql_ending_in_table_name(s, t, " SELECT count(*) FROM", &count));
    return text_to_u64(buf_bytes(&count), INT64_MAX, out);
}

void db_move_cursor_fini(struct db_move_cursor *r)
{
    finalise_sqlite_statement(&r->statement);
    PQfreemem(r->received);
    buf_fini(&r->row_buffer);
}

static enum gz_err prepare_or_run_cursor_sql(struct db_move_cursor *r, struct buf *sql)
{
    const struct db_move_schema_connection *s = r->store;
    TRY(buf_add_byte(sql, 0));
    if (s->sqlite == NULL) return db_move_run_sql(s, (const char *)sql->p, NULL);
    const int code = sqlite3_prepare_v2(s->sqlite, (const char *)sql->p, -1, &r->statement, NULL);
    return code == SQLITE_OK ? GZ_OK : report_database_error(s);
}

static enum gz_err finish_postgres_copy(const struct db_move_schema_connection *s)
{
    DEFER(pg_result_free) PGresult *outcome = PQgetResult(s->postgres);
    /* libpq accepts no new command until PQgetResult has returned NULL. */
    PQclear(PQgetResult(s->postgres));
    return check_pg_result(s, outcome);
}

/* --- Reading a table's rows ------------------------------------------------------------------- */

/* Implements the SQL function as_on_server, which encodes a text as it is stored on PostgreSQL. */
static void sql_function_escape_text_for_postgres(sqlite3_context *call, int n,
                                                  sqlite3_value **arguments)
{
    DEFER(buf_fini) struct buf encoded = {0};
    struct bytes               text = {.p = sqlite3_value_blob(arguments[0])};
    assert(n == 1);
    text.n = (size_t)sqlite3_value_bytes(arguments[0]);
    if (pg_text_encode(text, &encoded) != GZ_OK) sqlite3_result_error_nomem(call);
    else sqlite3_result_blob64(call, encoded.p, encoded.n, SQLITE_TRANSIENT);
}

/* Appends ORDER BY for the primary key. Both engines sort bytewise, but PostgreSQL sorts texts in
 * their encoded form (pg_text_escape.h), so SQLite must sort by that form too. */
static enum gz_err append_order_by_primary_key(const struct db_move_cursor *r, struct buf *sql)
{
    const struct db_move_table *t = r->table;
    for (int place = 1; place <= (int)t->columns_n; place++)
        for (const struct db_move_column *c = t->columns; c < t->columns + t->columns_n; c++) {
            if (c->primary_key_position != place) continue;
            const bool encodes = r->store->sqlite != NULL && c->type == SQLITE_TEXT;
            TRY(buf_add_all(sql, place == 1 ? " ORDER BY " : ", ", encodes ? "as_on_server" : "",
                            "(\"", c->name, "\")"));
        }
    return GZ_OK;
}

enum gz_err db_move_cursor_begin_reading(struct db_move_cursor *r)
{
    DEFER(buf_fini) struct buf sql = {0};
    sqlite3                   *file = r->store->sqlite;
    TRY(append_prefix_and_qualified_table_name(
        r->store, r->table, file != NULL ? " SELECT * FROM" : "COPY (TABLE", &sql));
    TRY(append_order_by_primary_key(r, &sql));
    if (file == NULL) TRY(buf_add_str(&sql, ") TO STDOUT (FORMAT binary)"));
    else if (sqlite3_create_function(file, "as_on_server", 1, SQLITE_UTF8, NULL,
                                     sql_function_escape_text_for_postgres, NULL,
                                     NULL) != SQLITE_OK)
        return report_database_error(r->store);
    return prepare_or_run_cursor_sql(r, &sql);
}

static enum gz_err read_sqlite_row(struct db_move_cursor *r)
{
    const int code = sqlite3_step(r->statement);
    r->is_at_end = code == SQLITE_DONE;
    if (code != SQLITE_ROW) return r->is_at_end ? GZ_OK : report_database_error(r->store);
    for (int i = 0; i < (int)r->table->columns_n; i++) {
        struct db_move_value *v = &r->values[i];
        *v = (struct db_move_value){.type = sqlite3_column_type(r->statement, i)};
        if (v->type == SQLITE_INTEGER) v->number = sqlite3_column_int64(r->statement, i);
        if (v->type != SQLITE_TEXT && v->type != SQLITE_BLOB) continue;
        v->bytes.p = sqlite3_column_blob(r->statement, i);
        v->bytes.n = (size_t)sqlite3_column_bytes(r->statement, i);
    }
    return GZ_OK;
}

static enum gz_err parse_postgres_copy_field(struct bytes *rest, int type,
                                             struct db_move_value *out)
{
    if (rest->n < 4) return GZ_MALFORMED;
    const uint32_t n = read_be32(rest->p);
    *rest = bytes_slice(*rest, 4, rest->n);
    *out = (struct db_move_value){.type = n == COPY_NULL ? SQLITE_NULL : type};
    if (n == COPY_NULL) return GZ_OK;
    if (n > rest->n || (type == SQLITE_INTEGER && n != 8)) return GZ_MALFORMED;
    if (type == SQLITE_INTEGER) out->number = (int64_t)read_be64(rest->p);
    else out->bytes = bytes_slice(*rest, 0, n);
    *rest = bytes_slice(*rest, n, rest->n);
    return GZ_OK;
}

/* Decodes the row's texts into r->row_buffer. The values are pointed at the decoded texts only at
 * the end, because the buffer may move while it grows. */
static enum gz_err decode_postgres_text_columns(struct db_move_cursor *r)
{
    size_t ends[MOVE_COLUMNS_MAX + 1] = {0};
    r->row_buffer.n = 0;
    for (size_t i = 0; i < r->table->columns_n; i++) {
        if (r->values[i].type == SQLITE_TEXT)
            TRY(pg_text_decode(r->values[i].bytes, &r->row_buffer));
        ends[i + 1] = r->row_buffer.n;
    }
    for (size_t i = 0; i < r->table->columns_n; i++)
        if (ends[i] < ends[i + 1])
            r->values[i].bytes = bytes_slice(buf_bytes(&r->row_buffer), ends[i], ends[i + 1]);
    return GZ_OK;
}

static enum gz_err read_postgres_copy_row(struct db_move_cursor *r)
{
    PQfreemem(r->received);
    const int n = PQgetCopyData(r->store->postgres, &r->received, 0);
    r->is_at_end = n == -1;
    if (n < 0)
        return r->is_at_end ? finish_postgres_copy(r->store) : report_database_error(r->store);
    struct bytes rest = {(const uint8_t *)r->received, (size_t)n};
    if (r->rows_read == 0 && bytes_starts(rest, COPY_HEAD))
        rest = bytes_slice(rest, COPY_HEAD.n, rest.n);
    if (bytes_eq(rest, COPY_TAIL)) return read_postgres_copy_row(r);
    if (rest.n < 2 || read_be16(rest.p) != r->table->columns_n) return GZ_MALFORMED;
    rest = bytes_slice(rest, 2, rest.n);
    for (size_t i = 0; i < r->table->columns_n; i++)
        TRY(parse_postgres_copy_field(&rest, r->table->columns[i].type, &r->values[i]));
    return rest.n == 0 ? decode_postgres_text_columns(r) : GZ_MALFORMED;
}

enum gz_err db_move_cursor_read_row(struct db_move_cursor *r)
{
    if (r->is_at_end) return GZ_OK;
    TRY(r->store->sqlite != NULL ? read_sqlite_row(r) : read_postgres_copy_row(r));
    r->rows_read += !r->is_at_end;
    return GZ_OK;
}

/* --- Writing a table's rows ------------------------------------------------------------------- */

static enum gz_err send_postgres_copy_data(const struct db_move_schema_connection *s,
                                           struct bytes                            data)
{
    const int sent = PQputCopyData(s->postgres, (const char *)data.p, (int)data.n);
    return sent == 1 ? GZ_OK : report_database_error(s);
}

/* On PostgreSQL the table is emptied with TRUNCATE. That also frees the space left by an earlier
 * copy that was rolled back. It also allows COPY … FREEZE, which saves the server from writing
 * every page a second time. */
enum gz_err db_move_cursor_begin_writing(struct db_move_cursor *r)
{
    DEFER(buf_fini) struct buf sql = {0};
    if (r->store->sqlite == NULL) {
        TRY(run_sql_ending_in_table_name(r->store, r->table, "TRUNCATE", NULL));
        TRY(append_prefix_and_qualified_table_name(r->store, r->table, "COPY", &sql));
        TRY(buf_add_str(&sql, " FROM STDIN (FORMAT binary, FREEZE)"));
        TRY(prepare_or_run_cursor_sql(r, &sql));
        return send_postgres_copy_data(r->store, COPY_HEAD);
    }
    TRY(run_sql_ending_in_table_name(r->store, r->table, " DELETE FROM", NULL));
    TRY(append_prefix_and_qualified_table_name(r->store, r->table, " INSERT INTO", &sql));
    for (size_t i = 0; i < r->table->columns_n; i++)
        TRY(buf_add_str(&sql, i == 0 ? " VALUES (?" : ", ?"));
    TRY(buf_add_byte(&sql, ')'));
    return prepare_or_run_cursor_sql(r, &sql);
}

static int bind_sqlite_value(sqlite3_stmt *q, int position, const struct db_move_value *v)
{
    const void *p = v->bytes.p;
    switch (v->type) {
    case SQLITE_INTEGER: return sqlite3_bind_int64(q, position, v->number);
    case SQLITE_TEXT:
        return sqlite3_bind_text64(q, position, p, v->bytes.n, SQLITE_STATIC, SQLITE_UTF8);
    case SQLITE_BLOB: return sqlite3_bind_blob64(q, position, p, v->bytes.n, SQLITE_STATIC);
    default: return sqlite3_bind_null(q, position);
    }
}

static enum gz_err insert_sqlite_row(struct db_move_cursor *r, const struct db_move_value *values)
{
    (void)sqlite3_reset(r->statement);
    for (int i = 0; i < (int)r->table->columns_n; i++)
        if (bind_sqlite_value(r->statement, i + 1, &values[i]) != SQLITE_OK)
            return report_database_error(r->store);
    return sqlite3_step(r->statement) == SQLITE_DONE ? GZ_OK : report_database_error(r->store);
}

static enum gz_err send_postgres_copy_row(struct db_move_cursor      *r,
                                          const struct db_move_value *values)
{
    uint8_t count[2], length[4] = {0}, number[8];
    r->row_buffer.n = 0;
    write_be16(count, (uint16_t)r->table->columns_n);
    TRY(buf_add(&r->row_buffer, BYTES_OF(count)));
    for (const struct db_move_value *v = values; v < values + r->table->columns_n; v++) {
        TRY(buf_add(&r->row_buffer, BYTES_OF(length)));
        const size_t start = r->row_buffer.n;
        write_be64(number, (uint64_t)v->number);
        if (v->type == SQLITE_TEXT) TRY(pg_text_encode(v->bytes, &r->row_buffer));
        else TRY(buf_add(&r->row_buffer, v->type == SQLITE_INTEGER ? BYTES_OF(number) : v->bytes));
        write_be32(r->row_buffer.p + start - sizeof length,
                   v->type == SQLITE_NULL ? COPY_NULL : (uint32_t)(r->row_buffer.n - start));
    }
    return send_postgres_copy_data(r->store, buf_bytes(&r->row_buffer));
}

enum gz_err db_move_cursor_write_row(struct db_move_cursor *r, const struct db_move_value *values)
{
    return r->store->sqlite != NULL ? insert_sqlite_row(r, values)
                                    : send_postgres_copy_row(r, values);
}

enum gz_err db_move_cursor_end_writing(struct db_move_cursor *r)
{
    if (r->store->sqlite != NULL) return GZ_OK;
    TRY(send_postgres_copy_data(r->store, COPY_TAIL));
    return PQputCopyEnd(r->store->postgres, NULL) == 1 ? finish_postgres_copy(r->store)
                                                       : report_database_error(r->store);
}
