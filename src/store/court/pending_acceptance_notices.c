#include "store/court/pending_acceptance_notices.h"

#include "store/db/sql_query_helpers.h"

enum gz_err acceptance_notice_mark_due(struct db *db, int64_t filed_id)
{
    return DB_RUN(db, "INSERT INTO notice_due (filed_id) VALUES (?) ON CONFLICT DO NOTHING",
                  filed_id);
}

enum gz_err acceptance_notice_clear_due(struct db *db, int64_t filed_id)
{
    return DB_RUN(db, "DELETE FROM notice_due WHERE filed_id = ?", filed_id);
}

enum gz_err acceptance_notice_is_due(struct db *db, int64_t filed_id, bool *out)
{
    return DB_HAS_ROW(out, db, "SELECT 1 FROM notice_due WHERE filed_id = ?", filed_id);
}
