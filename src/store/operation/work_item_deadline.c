#include "store/operation/work_item_deadline.h"

#include "store/db/sql_query_helpers.h"

enum gz_err work_item_deadline_put(struct db *db, const struct work_item_deadline *due)
{
    static const char sql[] = "INSERT INTO work_due (list, item, what, matter_id, roles, due_s,"
                              " has_hour) VALUES (?, ?, ?, ?, ?, ?, ?)";
    TRY(work_item_deadline_remove(db, due->list_name, due->item_key));
    return DB_RUN(db, sql, due->list_name, due->item_key, due->due_action, due->loan_id, due->roles,
                  due->due_at.s, due->has_time_of_day);
}

enum gz_err work_item_deadline_remove(struct db *db, struct bytes list_name, struct bytes item_key)
{
    return DB_RUN(db, "DELETE FROM work_due WHERE list = ? AND item = ?", list_name, item_key);
}

enum gz_err work_item_deadlines_visit_all(struct db *db, work_item_deadline_visitor visit,
                                          void *ctx)
{
    static const char sql[] = "SELECT list, item, what, matter_id, roles, due_s, has_hour"
                              " FROM work_due WHERE due_s > 0 ORDER BY due_s, list, item";
    enum gz_err       e;
    DB_QUERY(q, db, sql);
    while ((e = statement_row(&q)) == GZ_OK) {
        const struct work_item_deadline due = {.list_name = column_bytes(&q, 0),
                                               .item_key = column_bytes(&q, 1),
                                               .due_action = column_bytes(&q, 2),
                                               .loan_id = column_i64(&q, 3),
                                               .roles = (uint32_t)column_i64(&q, 4),
                                               .due_at = {column_i64(&q, 5), 0},
                                               .has_time_of_day = column_i64(&q, 6) != 0};
        TRY(visit(ctx, &due));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
