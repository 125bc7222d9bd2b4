#include "store/db/sql_query_helpers.h"

struct sql_value sql_value_of_i64(int64_t v)
{
    return (struct sql_value){SQL_I64, .i64 = v};
}

struct sql_value sql_value_of_u64(uint64_t v)
{
    return (struct sql_value){SQL_U64, .u64 = v};
}

struct sql_value sql_value_of_text(struct bytes v)
{
    return (struct sql_value){SQL_TEXT, .bytes = v};
}

struct sql_value sql_value_of_str(const char *v)
{
    return sql_value_of_text(bytes_str(v));
}

struct sql_value sql_value_of_blob(struct sql_blob v)
{
    return (struct sql_value){SQL_BLOB, .bytes = v.content};
}

void sql_bind(struct statement *q, const struct sql_value *values)
{
    for (const struct sql_value *v = values;; v++) {
        switch (v->type) {
        case SQL_END: return;
        case SQL_I64: bind_i64(q, v->i64); break;
        case SQL_U64: bind_u64(q, v->u64); break;
        case SQL_TEXT: bind_text(q, v->bytes); break;
        case SQL_BLOB: bind_blob(q, v->bytes); break;
        }
    }
}

enum gz_err sql_run_write(struct db *db, const char *sql, const struct sql_value *values,
                          uint64_t *changed_rows)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    sql_bind(&q, values);
    return statement_run(&q, changed_rows);
}

enum gz_err sql_insert(struct db *db, const char *sql, const struct sql_value *values, int64_t *id)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    sql_bind(&q, values);
    return statement_insert(&q, id);
}

enum gz_err sql_change_exactly_one_row(struct db *db, const char *sql,
                                       const struct sql_value *values)
{
    uint64_t changed = 0;
    TRY(sql_run_write(db, sql, values, &changed));
    return changed == 1 ? GZ_OK : GZ_MISSING;
}

static enum gz_err read_first_row(struct db *db, const char *sql, const struct sql_value *values,
                                  struct statement *q)
{
    TRY(statement_read(db, sql, q));
    sql_bind(q, values);
    return statement_row(q);
}

enum gz_err sql_read_i64(struct db *db, const char *sql, const struct sql_value *values,
                         int64_t *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(read_first_row(db, sql, values, &q));
    *out = column_i64(&q, 0);
    return GZ_OK;
}

enum gz_err sql_read_u64(struct db *db, const char *sql, const struct sql_value *values,
                         uint64_t *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(read_first_row(db, sql, values, &q));
    *out = column_u64(&q, 0);
    return GZ_OK;
}

enum gz_err sql_read_bool(struct db *db, const char *sql, const struct sql_value *values, bool *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(read_first_row(db, sql, values, &q));
    *out = column_i64(&q, 0) != 0;
    return GZ_OK;
}

enum gz_err sql_has_row(struct db *db, const char *sql, const struct sql_value *values, bool *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    sql_bind(&q, values);
    const enum gz_err e = statement_row(&q);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}
