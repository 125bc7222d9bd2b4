#include "store/people/guarded_act.h"

#include "store/db/sql.h"

static void bind_guarded_act(struct statement *q, const struct guarded_act *a)
{
    DB_BIND(q, permission_of(a->act)->name, a->thing, a->at.s);
}

enum gz_err guarded_act_add(struct db *db, const struct guarded_act *a)
{
    static const char sql[] =
        "INSERT INTO guarded_act (act, thing, at_s, account_id) VALUES (?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_guarded_act(&q, a);
    bind_i64(&q, a->account);
    return statement_run(&q, NULL);
}

enum gz_err guarded_acts_since(struct db *db, const struct guarded_act *like,
                               guarded_act_visitor visit, void *ctx)
{
    static const char                     sql[] = "SELECT account_id, at_s FROM guarded_act"
                                                  " WHERE act = ? AND thing = ? AND at_s >= ?"
                                                  " ORDER BY account_id";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, sql, &q));
    bind_guarded_act(&q, like);
    while ((e = statement_row(&q)) == GZ_OK)
        TRY(visit(ctx, column_i64(&q, 0), (struct time){column_i64(&q, 1), 0}));
    return e == GZ_MISSING ? GZ_OK : e;
}
