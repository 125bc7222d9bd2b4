#include "store/operation/table_change_counter.h"

#include "store/db/sql_query_helpers.h"

enum gz_err table_change_count_get(struct db *db, enum table_group_with_change_counter tables,
                                   uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT coalesce(max(n), 0) FROM change_count WHERE topic = ?",
                    tables);
}
