#include "store/court/records_recovered_after_restore.h"

#include "store/db/sql_query_helpers.h"

enum gz_err get_count_of_records_recovered_after_restore(struct db *db, uint64_t *records)
{
    return DB_VALUE(records, db, "SELECT records FROM regained WHERE id = 1");
}

enum gz_err add_to_count_of_recovered_records(struct db *db, uint64_t records)
{
    return DB_RUN(db, "UPDATE regained SET records = records + ? WHERE id = 1", records);
}
