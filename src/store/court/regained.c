#include "store/court/regained.h"

#include "store/db/sql.h"

enum gz_err regained_get(struct db *db, uint64_t *records)
{
    DB_FIRST_ROW(q, db, "SELECT records FROM regained WHERE id = 1");
    *records = column_u64(&q, 0);
    return GZ_OK;
}

enum gz_err regained_add(struct db *db, uint64_t records)
{
    return DB_RUN(db, "UPDATE regained SET records = records + ? WHERE id = 1", records);
}
