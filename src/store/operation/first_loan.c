#include "store/operation/first_loan.h"

#include "store/db/sql_query_helpers.h"

enum gz_err first_loan_received_ms(struct db *db, int64_t *out)
{
    return DB_VALUE(out, db,
                    "SELECT coalesce((SELECT received_ms FROM record WHERE seq = 1"
                    " AND matter_id = (SELECT min(loan_id) FROM loan_label)), 0)");
}
