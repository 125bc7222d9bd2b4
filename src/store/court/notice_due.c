#include "store/court/notice_due.h"

#include "store/db/sql.h"

static enum gz_err run_on(struct db *db, const char *sql, int64_t filed_id)
{
    return DB_RUN(db, sql, filed_id);
}

enum gz_err notice_due_set(struct db *db, int64_t filed_id)
{
    return run_on(db, "INSERT INTO notice_due (filed_id) VALUES (?) ON CONFLICT DO NOTHING",
                  filed_id);
}

enum gz_err notice_due_end(struct db *db, int64_t filed_id)
{
    return run_on(db, "DELETE FROM notice_due WHERE filed_id = ?", filed_id);
}

enum gz_err notice_due_has(struct db *db, int64_t filed_id, bool *out)
{
    DB_QUERY(q, db, "SELECT 1 FROM notice_due WHERE filed_id = ?", filed_id);
    const enum gz_err e = statement_row(&q);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}
