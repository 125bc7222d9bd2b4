#include "store/evidence/joined_matter.h"

#include "store/db/row_sum.h"

static struct row_sum joined_sum(int64_t matter_id, int64_t loan_id)
{
    struct row_sum sum;
    row_sum_init(&sum, "joined_matter");
    row_sum_u64(&sum, (uint64_t)matter_id);
    row_sum_u64(&sum, (uint64_t)loan_id);
    return sum;
}

enum gz_err joined_matter_loan(struct db *db, int64_t matter_id, int64_t *loan_id)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT loan_id, row_sum FROM joined_matter WHERE matter_id = ?", &q));
    bind_i64(&q, matter_id);
    const enum gz_err e = statement_row(&q);
    if (e == GZ_MISSING) *loan_id = matter_id;
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    const struct row_sum sum = joined_sum(matter_id, column_i64(&q, 0));
    TRY(row_sum_check(&sum, &q, 1));
    *loan_id = column_i64(&q, 0);
    return GZ_OK;
}
