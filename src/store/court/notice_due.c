#include "store/court/notice_due.h"

#include "store/db/statement.h"

static enum gz_err run_on(struct db *db, const char *sql, int64_t filed_id)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, filed_id);
    return statement_run(&q, NULL);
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
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT 1 FROM notice_due WHERE filed_id = ?", &q));
    bind_i64(&q, filed_id);
    const enum gz_err e = statement_row(&q);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}
