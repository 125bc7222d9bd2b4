#include "store/court/notice_due.h"

#include "store/db/sql.h"

enum gz_err notice_due_set(struct db *db, int64_t filed_id)
{
    return DB_RUN(db, "INSERT INTO notice_due (filed_id) VALUES (?) ON CONFLICT DO NOTHING",
                  filed_id);
}

enum gz_err notice_due_end(struct db *db, int64_t filed_id)
{
    return DB_RUN(db, "DELETE FROM notice_due WHERE filed_id = ?", filed_id);
}

enum gz_err notice_due_has(struct db *db, int64_t filed_id, bool *out)
{
    return DB_HAS_ROW(out, db, "SELECT 1 FROM notice_due WHERE filed_id = ?", filed_id);
}
