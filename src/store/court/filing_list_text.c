#include "store/court/filing_list_text.h"

#include "store/db/sql_query_helpers.h"

enum gz_err filing_list_text_put(struct db *db, const struct filing_list_text *row)
{
    static const char sql[] =
        "INSERT INTO filing_list_text (filer_id, filed_id, ciphertext) VALUES (?, ?, ?)"
        " ON CONFLICT (filer_id, filed_id) DO UPDATE SET ciphertext = excluded.ciphertext";
    return DB_RUN(db, sql, row->filer_id, row->filed_id, BLOB(row->ciphertext));
}

enum gz_err filing_list_text_each(struct db *db, filing_list_text_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT filer_id, filed_id, ciphertext FROM filing_list_text ORDER BY filer_id, filed_id";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read_long(db, sql, &q));
    DB_EACH_ROW(q) {
        const struct filing_list_text row = {column_i64(&q, 0), column_i64(&q, 1),
                                             column_bytes(&q, 2)};
        TRY(visit(ctx, &row));
    }
    return GZ_OK;
}
