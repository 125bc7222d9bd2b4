#include "store/court/kept_file.h"

#include "store/db/statement.h"

enum gz_err kept_file_add(struct db *db, const struct kept_file *k)
{
    static const char sql[] = "INSERT INTO kept_file (filed_id, file_id, certificate_id)"
                              " VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, k->filed_id);
    bind_i64(&q, k->file_id);
    bind_i64(&q, k->certificate_id);
    return statement_run(&q, NULL);
}

enum gz_err kept_file_get(struct db *db, int64_t id, struct kept_file *out)
{
    static const char sql[] =
        "SELECT filed_id, file_id, certificate_id FROM kept_file WHERE id = ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, id);
    TRY(statement_row(&q));
    *out = (struct kept_file){id, column_i64(&q, 0), column_i64(&q, 1), column_i64(&q, 2)};
    return GZ_OK;
}

enum gz_err kept_file_next(struct db *db, int64_t filed_id, int64_t *id)
{
    static const char sql[] =
        "SELECT id FROM kept_file WHERE filed_id = ? AND id > ? ORDER BY id LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, filed_id);
    bind_i64(&q, *id);
    TRY(statement_row(&q));
    *id = column_i64(&q, 0);
    return GZ_OK;
}
