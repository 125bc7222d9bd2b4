#include "store/robot/robot_task_metadata.h"

#include "store/db/sql_query_helpers.h"

static enum gz_err read_task_metadata_row(const struct statement     *q,
                                          struct robot_task_metadata *out)
{
    *out = (struct robot_task_metadata){.id = column_i64(q, 0),
                                        .matter_id = column_i64(q, 1),
                                        .task_group_id = column_i64(q, 2),
                                        .state = (enum robot_task_state)column_i64(q, 3),
                                        .not_before_ms = column_i64(q, 6),
                                        .created_ms = column_i64(q, 7),
                                        .begun_ms = column_i64(q, 8),
                                        .ended_ms = column_i64(q, 9)};
    TRY(column_text(q, 4, out->script_name, sizeof out->script_name));
    return column_text(q, 5, out->robot, sizeof out->robot);
}

enum gz_err robot_task_metadata_list(struct db *db, int64_t since_ms,
                                     robot_task_metadata_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT id, matter_id, round, CASE WHEN state = 4 AND EXISTS (SELECT 1 FROM robot_task n"
        " WHERE n.matter_id = t.matter_id AND n.flow = t.flow AND n.id > t.id) THEN 5 ELSE state"
        " END, flow, robot, not_before_ms, created_ms, begun_ms, ended_ms FROM robot_task t"
        " WHERE state IN (?, ?, ?, ?) OR ended_ms >= ? ORDER BY round DESC, id";
    static const enum robot_task_state    open[] = {ROBOT_WAITING, ROBOT_RUNNING, ROBOT_STOPPED,
                                                    ROBOT_STOPPING};
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, sql, &q));
    for (size_t i = 0; i < COUNT_OF(open); i++) bind_i64(&q, open[i]);
    bind_i64(&q, since_ms);
    while ((e = statement_row(&q)) == GZ_OK) {
        struct robot_task_metadata h;
        TRY(read_task_metadata_row(&q, &h));
        TRY(visit(ctx, &h));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err robot_screenshot_list(struct db *db, int64_t task_id, robot_screenshot_visitor visit,
                                  void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT id, at_ms FROM robot_file WHERE task_id = ? AND kind = 1 ORDER BY id",
             task_id);
    while ((e = statement_row(&q)) == GZ_OK) TRY(visit(ctx, column_i64(&q, 0), column_i64(&q, 1)));
    return e == GZ_MISSING ? GZ_OK : e;
}
