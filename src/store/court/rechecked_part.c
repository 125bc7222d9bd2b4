#include "store/court/rechecked_part.h"

#include "store/court/filing_row.h"
#include "store/db/sql_query_helpers.h"

enum gz_err rechecked_part_next_suit(struct db *db, uint64_t *change_number, int64_t *filed_id)
{
    static const char sql[] = "SELECT id, place FROM filed WHERE place > ?"
                              " AND instr(status, '\"code\":\"operative\"') > 0"
                              " ORDER BY place LIMIT 1";
    const uint64_t    after = *change_number;
    TRY(filing_row_max_change_number(db, change_number));
    DB_FIRST_ROW(q, db, sql, after);
    *filed_id = column_i64(&q, 0);
    *change_number = column_u64(&q, 1);
    return GZ_OK;
}

enum gz_err rechecked_part_exists(struct db *db, int64_t filed_id, const char *sm3, bool *out)
{
    return DB_HAS_ROW(out, db, "SELECT 1 FROM rechecked_part WHERE filed_id = ? AND sm3 = ?",
                      filed_id, sm3);
}

enum gz_err rechecked_part_add(struct db *db, int64_t filed_id, const char *sm3)
{
    return DB_RUN(db, "INSERT INTO rechecked_part (filed_id, sm3) VALUES (?, ?)", filed_id, sm3);
}
