#include "store/litigation/loan_memo_table.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

enum gz_err loan_memo_row_add(struct db *db, const struct loan_memo_row *row)
{
    return DB_RUN(
        db, "INSERT INTO loan_memo (matter_id, written_by, written_ms, sealed) VALUES (?, ?, ?, ?)",
        row->matter_id, row->author_id, row->at_ms, BLOB(row->sealed));
}

enum gz_err loan_memo_row_delete(struct db *db, int64_t id)
{
    return DB_CHANGE_ONE(
        db, "UPDATE loan_memo SET sealed = NULL WHERE id = ? AND sealed IS NOT NULL", id);
}

enum gz_err loan_memo_row_list(struct db *db, int64_t loan_id, loan_memo_row_visitor visit,
                               void *ctx)
{
    static const char sql[] =
        "SELECT id, matter_id, written_by, written_ms, sealed FROM loan_memo"
        " WHERE sealed IS NOT NULL AND matter_id IN " MATTERS_OF(LOAN_OF("?1")) " ORDER BY id DESC";
    DB_QUERY(q, db, sql, loan_id);
    DB_EACH_ROW(q) {
        const struct loan_memo_row row = {column_i64(&q, 0), column_i64(&q, 1), column_i64(&q, 2),
                                          column_i64(&q, 3), column_bytes(&q, 4)};
        TRY(visit(ctx, &row));
    }
    return GZ_OK;
}

enum gz_err loan_memo_row_list_loans(struct db *db, struct buf *ids)
{
    static const char sql[] = "SELECT DISTINCT " LOAN_OF(
        "m.matter_id") " FROM loan_memo m WHERE m.matter_id > ? AND m.sealed IS NOT NULL";
    DB_QUERY(q, db, sql, 0);
    DB_EACH_ROW(q) {
        const int64_t id = column_i64(&q, 0);
        TRY(buf_add(ids, (struct bytes){(const uint8_t *)&id, sizeof id}));
    }
    return GZ_OK;
}
