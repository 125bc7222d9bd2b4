#include "store/court/published_suit.h"

#include "store/court/filing_row.h"
#include "store/db/sql_query_helpers.h"

enum gz_err published_suit_next(struct db *db, uint64_t *change_number, int64_t *filed_id)
{
    static const char sql[] = "SELECT id, place FROM filed WHERE place > ?"
                              " AND instr(status, '\"published_on\":') > 0"
                              " ORDER BY place LIMIT 1";
    const uint64_t    after = *change_number;
    TRY(filing_row_max_change_number(db, change_number));
    DB_FIRST_ROW(q, db, sql, after);
    *filed_id = column_i64(&q, 0);
    *change_number = column_u64(&q, 1);
    return GZ_OK;
}
