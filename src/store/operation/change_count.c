#include "store/operation/change_count.h"

#include "store/db/sql.h"

enum gz_err change_count_get(struct db *db, enum change_topic topic, uint64_t *out)
{
    DB_FIRST_ROW(q, db, "SELECT coalesce(max(n), 0) FROM change_count WHERE topic = ?", topic);
    *out = column_u64(&q, 0);
    return GZ_OK;
}
