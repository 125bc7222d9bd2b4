#include "store/court/judge_draft_findings.h"

#include "store/db/sql_query_helpers.h"

enum gz_err judge_findings_set(struct db *db, int64_t filed_id, struct bytes account,
                               struct bytes encrypted_findings)
{
    static const char sql[] =
        "INSERT INTO judge_findings (filed_id, account, sealed) VALUES (?, ?, ?)"
        " ON CONFLICT (filed_id, account) DO UPDATE SET sealed = excluded.sealed";
    return DB_RUN(db, sql, filed_id, account, BLOB(encrypted_findings));
}

enum gz_err judge_findings_get(struct db *db, int64_t filed_id, struct bytes account,
                               struct buf *encrypted_findings)
{
    DB_FIRST_ROW(q, db, "SELECT sealed FROM judge_findings WHERE filed_id = ? AND account = ?",
                 filed_id, account);
    return buf_add(encrypted_findings, column_bytes(&q, 0));
}

enum gz_err judge_findings_each(struct db *db, int64_t filed_id,
                                enum gz_err (*visit)(void *ctx, struct bytes encrypted_findings),
                                void *ctx)
{
    DB_QUERY(q, db, "SELECT sealed FROM judge_findings WHERE filed_id = ?", filed_id);
    DB_EACH_ROW(q) TRY(visit(ctx, column_bytes(&q, 0)));
    return GZ_OK;
}
