#include "store/db/sql.h"

struct sql_value sql_of_i64(int64_t v)
{
    return (struct sql_value){SQL_I64, .i64 = v};
}

struct sql_value sql_of_u64(uint64_t v)
{
    return (struct sql_value){SQL_U64, .u64 = v};
}

struct sql_value sql_of_text(struct bytes v)
{
    return (struct sql_value){SQL_TEXT, .bytes = v};
}

struct sql_value sql_of_str(const char *v)
{
    return sql_of_text(bytes_str(v));
}

struct sql_value sql_of_blob(struct sql_blob v)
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

enum gz_err sql_run(struct db *db, const char *sql, const struct sql_value *values,
                    uint64_t *changed)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    sql_bind(&q, values);
    return statement_run(&q, changed);
}

enum gz_err sql_insert(struct db *db, const char *sql, const struct sql_value *values, int64_t *id)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    sql_bind(&q, values);
    return statement_insert(&q, id);
}
