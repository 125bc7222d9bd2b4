#include "store/court/records_recovered_after_restore.h"

#include "store/db/sql_query_helpers.h"

enum gz_err recovered_record_count_get(struct db *db, uint64_t *records)
{
    return DB_VALUE(records, db, "SELECT records FROM regained WHERE id = 1");
}

enum gz_err recovered_record_count_add(struct db *db, uint64_t records)
{
    return DB_RUN(db, "UPDATE regained SET records = records + ? WHERE id = 1", records);
}
