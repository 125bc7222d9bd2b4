#include "store/litigation/demand_answer.h"

#include "store/db/statement.h"
#include "store/loan_matters.h"

#define OF_LOAN " WHERE matter_id IN " MATTERS_OF(LOAN_OF("?1"))

enum gz_err demand_answer_add(struct db *db, const struct demand_answer *a)
{
    static const char sql[] = "INSERT INTO demand_answer (matter_id, sealed) VALUES (?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, a->matter_id);
    bind_blob(&q, a->sealed);
    return statement_run(&q, NULL);
}

enum gz_err demand_answer_list(struct db *db, int64_t matter_id, demand_answer_visitor visit,
                               void *ctx)
{
    static const char sql[] = "SELECT matter_id, sealed FROM demand_answer" OF_LOAN " ORDER BY id";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, matter_id);
    while ((e = statement_row(&q)) == GZ_OK)
        TRY(visit(ctx, &(struct demand_answer){column_i64(&q, 0), column_bytes(&q, 1)}));
    return e == GZ_MISSING ? GZ_OK : e;
}
