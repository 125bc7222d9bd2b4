#include "store/operation/work_due.h"

#include "store/db/statement.h"

enum gz_err work_due_put(struct db *db, const struct work_due *due)
{
    static const char sql[] = "INSERT INTO work_due (list, item, what, matter_id, roles, due_s,"
                              " has_hour) VALUES (?, ?, ?, ?, ?, ?, ?)";
    DEFER(statement_end) struct statement q = {0};
    TRY(work_due_remove(db, due->list, due->key));
    TRY(statement_write(db, sql, &q));
    bind_text(&q, due->list);
    bind_text(&q, due->key);
    bind_text(&q, due->what);
    bind_i64(&q, due->loan_id);
    bind_i64(&q, due->roles);
    bind_i64(&q, due->at.s);
    bind_i64(&q, due->has_hour);
    return statement_run(&q, NULL);
}

enum gz_err work_due_remove(struct db *db, struct bytes list, struct bytes key)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM work_due WHERE list = ? AND item = ?", &q));
    bind_text(&q, list);
    bind_text(&q, key);
    return statement_run(&q, NULL);
}

enum gz_err work_due_each(struct db *db, work_due_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT list, item, what, matter_id, roles, due_s, has_hour"
                              " FROM work_due WHERE due_s > 0 ORDER BY due_s, list, item";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, sql, &q));
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct work_due due = {.list = column_bytes(&q, 0),
                                     .key = column_bytes(&q, 1),
                                     .what = column_bytes(&q, 2),
                                     .loan_id = column_i64(&q, 3),
                                     .roles = (uint32_t)column_i64(&q, 4),
                                     .at = {column_i64(&q, 5), 0},
                                     .has_hour = column_i64(&q, 6) != 0};
        TRY(visit(ctx, &due));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
