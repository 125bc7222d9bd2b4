#include "store/operation/change_count.h"

#include "store/db/sql.h"

enum gz_err change_count_get(struct db *db, enum change_topic topic, uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT coalesce(max(n), 0) FROM change_count WHERE topic = ?", topic);
}
