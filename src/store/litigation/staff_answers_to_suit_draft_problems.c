#include "store/litigation/staff_answers_to_suit_draft_problems.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define OF_LOAN " WHERE matter_id IN " MATTERS_OF(LOAN_OF("?1"))

enum gz_err insert_answer_to_suit_draft_problem(struct db *db,
                                                const struct stored_answer_to_suit_draft_problem *a)
{
    return DB_RUN(db, "INSERT INTO demand_answer (matter_id, sealed) VALUES (?, ?)", a->matter_id,
                  BLOB(a->sealed));
}

enum gz_err visit_stored_answers_to_suit_draft_problems(struct db *db, int64_t matter_id,
                                                        draft_problem_answer_visitor visit,
                                                        void                        *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT matter_id, sealed FROM demand_answer" OF_LOAN " ORDER BY id",
             matter_id);
    while ((e = statement_row(&q)) == GZ_OK)
        TRY(visit(ctx, &(struct stored_answer_to_suit_draft_problem){column_i64(&q, 0),
                                                                     column_bytes(&q, 1)}));
    return e == GZ_MISSING ? GZ_OK : e;
}
