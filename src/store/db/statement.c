#include "store/db/statement.h"

#include <string.h>

#include "host/alarm.h"
#include "host/host.h"
#include "store/db/pg_statement.h"
#include "store/db/schema.h"

/* --- errors ----------------------------------------------------------------------------------- */

static enum gz_err of_constraint(int extended)
{
    return extended == SQLITE_CONSTRAINT_UNIQUE || extended == SQLITE_CONSTRAINT_PRIMARYKEY ||
                   extended == SQLITE_CONSTRAINT_ROWID
               ? GZ_CONFLICT
               : GZ_MALFORMED;
}

static enum gz_err of_code(int extended)
{
    switch (extended & 0xff) {
    case SQLITE_OK:
    case SQLITE_ROW:
    case SQLITE_DONE: return GZ_OK;
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
    case SQLITE_INTERRUPT: return GZ_BUSY;
    case SQLITE_NOMEM: return GZ_MEMORY;
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB: return GZ_CORRUPT;
    case SQLITE_CONSTRAINT: return of_constraint(extended);
    case SQLITE_TOOBIG: return GZ_LIMIT;
    default: return GZ_IO;
    }
}

/* Only SQLite's own sentence for the code: the longer text could repeat a value. */
enum gz_err db_error(struct db *db, int code)
{
    const enum gz_err e = of_code(code);
    if (e == GZ_OK || e == GZ_CONFLICT || code == SQLITE_INTERRUPT) return e;
    static const char format[] = "database: %s code=%d errno=%d";
    const int         system = db->c == NULL ? 0 : sqlite3_system_errno(db->c);
    if (e != GZ_CORRUPT) log_line(LOG_ERROR, "store", format, sqlite3_errstr(code), code, system);
    else
        alarm_raise(ALARM_STORE_DAMAGED, "database", "store", format, sqlite3_errstr(code), code,
                    system);
    return e;
}

/* --- statements ------------------------------------------------------------------------------- */

/* Its place, or the free one that it would take. */
static struct statement_kept *find_kept(struct db *db, const char *sql)
{
    size_t at = (size_t)(((uintptr_t)sql * UINT64_C(0x9e3779b97f4a7c15)) >> 32) % DB_KEPT_PLACES;
    while (db->kept[at].sql != NULL && db->kept[at].sql != sql) at = (at + 1) % DB_KEPT_PLACES;
    return &db->kept[at];
}

static enum gz_err prepare(struct db *db, const char *sql, unsigned flags, sqlite3_stmt **out)
{
    const int code = sqlite3_prepare_v3(db->c, sql, -1, flags, out, NULL);
    return db_error(db, code);
}

static enum gz_err take_on_server(struct db *db, const char *sql, struct statement_kept *kept,
                                  struct statement *out)
{
    db->kept_n += kept->sql == NULL;
    assert(db->kept_n < DB_KEPT_PLACES); /* texts are literals */
    kept->sql = sql;
    *out = (struct statement){.db = db};
    if (kept->plan == NULL)
        TRY(pg_plan_new(sql, db->schema == &schema_identity ? "identity" : NULL, &kept->plan));
    return pg_statement_new(db->link, kept->plan, &out->pg);
}

static enum gz_err take(struct db *db, const char *sql, struct statement *out)
{
    struct statement_kept *kept = find_kept(db, sql);
    if (db->link != NULL) return take_on_server(db, sql, kept, out);
    if (kept->sql == NULL && db->kept_n < DB_STATEMENTS_MAX) {
        sqlite3_stmt *s = NULL;
        TRY(prepare(db, sql, SQLITE_PREPARE_PERSISTENT, &s));
        db->kept_n++;
        *kept = (struct statement_kept){.sql = sql, .s = s};
    }
    *out = (struct statement){.db = db};
    if (kept->sql == NULL || kept->in_use) return prepare(db, sql, 0, &out->s);
    kept->in_use = true;
    out->kept = kept;
    out->s = kept->s;
    return GZ_OK;
}

static enum gz_err take_borrowed(struct db *db, const char *sql, struct statement *out)
{
    struct db *connection = NULL;
    TRY(db_borrow(db, &connection));
    const enum gz_err e = take(connection, sql, out);
    if (e == GZ_OK) out->reader = db;
    else db_give_back(db);
    return e;
}

enum gz_err statement_read(struct db *db, const char *sql, struct statement *out)
{
    if (!db->in_transaction) return take_borrowed(db, sql, out);
    if (db->writer->link != NULL) return take(db->writer, sql, out);
    /* A full disk makes SQLite roll back by itself; what comes then must not stand alone. */
    return sqlite3_get_autocommit(db->writer->c) ? GZ_IO : take(db->writer, sql, out);
}

enum gz_err statement_read_long(struct db *db, const char *sql, struct statement *out)
{
    TRY(statement_read(db, sql, out));
    if (out->pg != NULL) out->pg->is_long = true;
    return GZ_OK;
}

enum gz_err statement_write(struct db *db, const char *sql, struct statement *out)
{
    assert(db->in_transaction);
    return statement_read(db, sql, out);
}

void statement_end(struct statement *s)
{
    if (s->s == NULL && s->pg == NULL) return;
    if (s->pg != NULL) {
        pg_statement_free(&s->pg);
    } else if (s->kept == NULL) {
        (void)sqlite3_finalize(s->s); /* repeats the error that a row or run returned */
    } else {
        (void)sqlite3_reset(s->s);
        (void)sqlite3_clear_bindings(s->s);
        s->kept->in_use = false;
    }
    if (s->reader != NULL) db_give_back(s->reader);
    *s = (struct statement){0};
}

static void note_bound(struct statement *s, int code)
{
    if (s->error == GZ_OK) s->error = db_error(s->db, code);
}

static void bind_on_server(struct statement *s, enum pg_type type, struct bytes v)
{
    if (s->error == GZ_OK) s->error = pg_values_add(&s->pg->values, s->pg->plan, type, v);
}

void bind_i64(struct statement *s, int64_t v)
{
    uint8_t wire[sizeof v];
    write_be64(wire, (uint64_t)v);
    if (s->pg != NULL) bind_on_server(s, PG_INT8, BYTES_OF(wire));
    else note_bound(s, sqlite3_bind_int64(s->s, ++s->bound, v));
}

void bind_u64(struct statement *s, uint64_t v)
{
    if (v > INT64_MAX && s->error == GZ_OK) s->error = GZ_LIMIT;
    bind_i64(s, (int64_t)(v > INT64_MAX ? INT64_MAX : v));
}

void bind_text(struct statement *s, struct bytes v)
{
    const char *p = v.n == 0 ? "" : (const char *)v.p; /* NULL would be SQL's NULL */
    if (s->pg != NULL) bind_on_server(s, PG_TEXT, v);
    else note_bound(s, sqlite3_bind_text64(s->s, ++s->bound, p, v.n, SQLITE_STATIC, SQLITE_UTF8));
}

void bind_blob(struct statement *s, struct bytes v)
{
    const void *p = v.n == 0 ? (const void *)"" : v.p;
    if (s->pg != NULL) bind_on_server(s, PG_BYTEA, v);
    else note_bound(s, sqlite3_bind_blob64(s->s, ++s->bound, p, v.n, SQLITE_STATIC));
}

void bind_null(struct statement *s)
{
    if (s->pg != NULL) bind_on_server(s, PG_NULL, (struct bytes){0});
    else note_bound(s, sqlite3_bind_null(s->s, ++s->bound));
}

enum gz_err statement_row(struct statement *s)
{
    TRY(s->error);
    if (s->pg != NULL) return pg_statement_row(s->pg);
    assert(s->bound == sqlite3_bind_parameter_count(s->s));
    const int code = sqlite3_step(s->s);
    TRY(db_error(s->db, code));
    return code == SQLITE_ROW ? GZ_OK : GZ_MISSING;
}

enum gz_err statement_run(struct statement *s, uint64_t *changed)
{
    TRY(s->error);
    if (s->pg != NULL) return pg_statement_run(s->pg, changed);
    const enum gz_err e = statement_row(s);
    assert(e != GZ_OK);
    if (e != GZ_MISSING) return e;
    if (changed != NULL) *changed = (uint64_t)sqlite3_changes64(s->db->c);
    return GZ_OK;
}

enum gz_err statement_insert(struct statement *s, int64_t *id)
{
    uint64_t added = 0;
    TRY(s->error);
    if (s->pg != NULL) return pg_statement_insert(s->pg, id);
    TRY(statement_run(s, &added));
    *id = added == 0 ? 0 : sqlite3_last_insert_rowid(s->db->c);
    return GZ_OK;
}

/* --- columns ---------------------------------------------------------------------------------- */

bool column_is_null(const struct statement *s, int at)
{
    if (s->pg != NULL) return pg_statement_is_null(s->pg, at);
    return sqlite3_column_type(s->s, at) == SQLITE_NULL;
}

int64_t column_i64(const struct statement *s, int at)
{
    return s->pg != NULL ? pg_statement_number(s->pg, at) : sqlite3_column_int64(s->s, at);
}

uint64_t column_u64(const struct statement *s, int at)
{
    return (uint64_t)column_i64(s, at);
}

struct bytes column_bytes(const struct statement *s, int at)
{
    if (s->pg != NULL) return pg_statement_bytes(s->pg, at);
    const uint8_t *p = sqlite3_column_blob(s->s, at); /* before its length, as SQLite wants it */
    return (struct bytes){p, (size_t)sqlite3_column_bytes(s->s, at)};
}

enum gz_err column_hash(const struct statement *s, int at, uint8_t out[HASH_SIZE])
{
    const struct bytes v = column_bytes(s, at);
    if (v.n != HASH_SIZE) return GZ_CORRUPT;
    memcpy(out, v.p, v.n);
    return GZ_OK;
}

enum gz_err column_text(const struct statement *s, int at, char *out, size_t size)
{
    const struct bytes v = column_bytes(s, at);
    if (v.n >= size || bytes_find(v, 0) != v.n) return GZ_CORRUPT;
    if (v.n > 0) memcpy(out, v.p, v.n);
    out[v.n] = 0;
    return GZ_OK;
}
