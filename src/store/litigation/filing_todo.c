#include "store/litigation/filing_todo.h"

#include "store/db/sql_query_helpers.h"

enum gz_err filing_todo_put(struct db *db, const struct filing_todo *t)
{
    static const char sql[] =
        "INSERT INTO filing_task (filing_id, code, told_ms, detail) VALUES (?, ?, ?, ?)"
        " ON CONFLICT (filing_id, code) DO UPDATE SET told_ms = excluded.told_ms,"
        " detail = excluded.detail";
    return DB_RUN(db, sql, t->filing_id, t->task, t->raised_ms, t->detail);
}

enum gz_err filing_todo_mark_done(struct db *db, int64_t filing_id, enum filing_staff_task task)
{
    return DB_CHANGE_ONE(db, "DELETE FROM filing_task WHERE filing_id = ? AND code = ?", filing_id,
                         task);
}

struct auto_closing_task_list {
    size_t                 n;
    enum filing_staff_task list[FILING_TASK_LAST];
};

static enum gz_err collect_auto_closing_task(void *ctx, const struct filing_todo *t)
{
    struct auto_closing_task_list *p = ctx;
    if (filing_staff_task_closes_automatically(t->task) && p->n < COUNT_OF(p->list))
        p->list[p->n++] = t->task;
    return GZ_OK;
}

enum gz_err filing_todo_remove_auto_closing_tasks(struct db *db, int64_t filing_id)
{
    struct auto_closing_task_list p = {0};
    TRY(filing_todo_list(db, filing_id, collect_auto_closing_task, &p));
    for (size_t i = 0; i < p.n; i++) TRY(filing_todo_mark_done(db, filing_id, p.list[i]));
    return GZ_OK;
}

static enum gz_err keep_hold(void *out, const struct filing_todo *t)
{
    if ((FILING_TASK_BIT_OF(t->task) & FILING_TASKS_OF_HOLDS) != 0)
        *(struct filing_todo *)out = (struct filing_todo){t->filing_id, t->task, t->raised_ms, {0}};
    return GZ_OK;
}

enum gz_err filing_todo_get_hold(struct db *db, int64_t filing_id, struct filing_todo *out)
{
    *out = (struct filing_todo){0};
    return filing_todo_list(db, filing_id, keep_hold, out);
}

enum gz_err filing_todo_remove_hold(struct db *db, int64_t filing_id)
{
    struct filing_todo hold;
    TRY(filing_todo_get_hold(db, filing_id, &hold));
    return hold.task == FILING_TASK_NONE ? GZ_OK : filing_todo_mark_done(db, filing_id, hold.task);
}

enum gz_err filing_todo_list(struct db *db, int64_t filing_id, filing_todo_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT code, told_ms, detail FROM filing_task WHERE filing_id = ? ORDER BY told_ms, code";
    enum gz_err e;
    DB_QUERY(q, db, sql, filing_id);
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct filing_todo t = {.filing_id = filing_id,
                                      .task = (enum filing_staff_task)column_i64(&q, 0),
                                      .raised_ms = column_i64(&q, 1),
                                      .detail = column_bytes(&q, 2)};
        TRY(visit(ctx, &t));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err any_filing_has_todo_task(struct db *db, enum filing_staff_task task, bool *out)
{
    return DB_VALUE(out, db, "SELECT EXISTS (SELECT 1 FROM filing_task WHERE code = ?)", task);
}
