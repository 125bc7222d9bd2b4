#include "store/people/sensitive_action_log.h"

#include "store/db/sql_query_helpers.h"

enum gz_err sensitive_action_add(struct db *db, const struct sensitive_action *a)
{
    static const char sql[] =
        "INSERT INTO guarded_act (act, thing, at_s, account_id) VALUES (?, ?, ?, ?)";
    return DB_RUN(db, sql, permission_of(a->act)->name, a->target, a->at.s, a->account);
}

enum gz_err sensitive_actions_visit_since(struct db *db, const struct sensitive_action *filter,
                                          sensitive_action_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT account_id, at_s FROM guarded_act"
                              " WHERE act = ? AND thing = ? AND at_s >= ?"
                              " ORDER BY account_id";
    DB_QUERY(q, db, sql, permission_of(filter->act)->name, filter->target, filter->at.s);
    DB_EACH_ROW(q) TRY(visit(ctx, column_i64(&q, 0), (struct time){column_i64(&q, 1), 0}));
    return GZ_OK;
}
