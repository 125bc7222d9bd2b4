#include "store/litigation/draft_problem_answer_table.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define OF_LOAN " WHERE matter_id IN " MATTERS_OF(LOAN_OF("?1"))

enum gz_err draft_problem_answer_row_add(struct db *db, const struct draft_problem_answer_row *a)
{
    return DB_RUN(db, "INSERT INTO demand_answer (matter_id, sealed) VALUES (?, ?)", a->matter_id,
                  BLOB(a->sealed));
}

enum gz_err draft_problem_answer_rows_visit(struct db *db, int64_t matter_id,
                                            draft_problem_answer_visitor visit, void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT matter_id, sealed FROM demand_answer" OF_LOAN " ORDER BY id",
             matter_id);
    while ((e = statement_row(&q)) == GZ_OK)
        TRY(visit(ctx, &(struct draft_problem_answer_row){column_i64(&q, 0), column_bytes(&q, 1)}));
    return e == GZ_MISSING ? GZ_OK : e;
}
