#include "store/court/judge_findings.h"

#include "store/db/statement.h"

enum gz_err judge_findings_set(struct db *db, int64_t filed_id, struct bytes account,
                               struct bytes sealed)
{
    static const char sql[] =
        "INSERT INTO judge_findings (filed_id, account, sealed) VALUES (?, ?, ?)"
        " ON CONFLICT (filed_id, account) DO UPDATE SET sealed = excluded.sealed";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, filed_id);
    bind_text(&q, account);
    bind_blob(&q, sealed);
    return statement_run(&q, NULL);
}

enum gz_err judge_findings_get(struct db *db, int64_t filed_id, struct bytes account,
                               struct buf *sealed)
{
    static const char sql[] =
        "SELECT sealed FROM judge_findings WHERE filed_id = ? AND account = ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, filed_id);
    bind_text(&q, account);
    TRY(statement_row(&q));
    return buf_add(sealed, column_bytes(&q, 0));
}
