#include "store/robot/robot_collected_loan_data.h"

#include "store/db/sql_query_helpers.h"

#define COLUMNS "c.matter_id, c.round, c.taken_ms, c.sealed"
/* The SQL condition for an unfinished robot task: waiting (1), running (2) or stopping (6). */
#define OPEN_TASK "state IN (1, 2, 6)"

void loan_data_collected_by_robots_fini(struct loan_data_collected_by_robots *c)
{
    buf_fini(&c->encrypted_results);
}

static enum gz_err read_robot_loan_data_row(const struct statement               *q,
                                            struct loan_data_collected_by_robots *out)
{
    struct loan_data_collected_by_robots c = {.matter_id = column_i64(q, 0),
                                              .task_group_id = column_i64(q, 1),
                                              .results_until_ms = column_i64(q, 2)};
    TRY(buf_add(&c.encrypted_results, column_bytes(q, 3)));
    loan_data_collected_by_robots_fini(out);
    *out = c;
    return GZ_OK;
}

enum gz_err mark_robot_tasks_requested_for_loan(struct db *db, int64_t matter_id,
                                                int64_t task_group_id)
{
    static const char sql[] =
        "INSERT INTO robot_collection (matter_id, round, taken_ms, sealed) VALUES (?, ?, 0, x'')"
        " ON CONFLICT (matter_id) DO UPDATE SET round = excluded.round";
    return DB_RUN(db, sql, matter_id, task_group_id);
}

enum gz_err loan_data_collected_by_robots_set(struct db                                  *db,
                                              const struct loan_data_collected_by_robots *c)
{
    static const char sql[] =
        "UPDATE robot_collection SET taken_ms = ?, sealed = ? WHERE matter_id = ? AND round = ?";
    return DB_RUN(db, sql, c->results_until_ms, BLOB(buf_bytes(&c->encrypted_results)),
                  c->matter_id, c->task_group_id);
}

enum gz_err loan_data_collected_by_robots_get(struct db *db, int64_t matter_id,
                                              struct loan_data_collected_by_robots *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM robot_collection c WHERE c.matter_id = ?",
                 matter_id);
    return read_robot_loan_data_row(&q, out);
}

enum gz_err next_loan_with_new_robot_results(struct db                            *db,
                                             struct loan_data_collected_by_robots *out,
                                             int64_t                              *ended_ms)
{
    static const char sql[] =
        "SELECT " COLUMNS ", e FROM (SELECT " COLUMNS ","
        " (SELECT max(ended_ms) FROM robot_task t WHERE t.round = c.round) AS e"
        " FROM robot_collection c) c WHERE e > c.taken_ms AND NOT EXISTS"
        " (SELECT 1 FROM robot_task t WHERE t.round = c.round AND t." OPEN_TASK ") LIMIT 1";
    DB_FIRST_ROW(q, db, sql);
    *ended_ms = column_i64(&q, 4);
    return read_robot_loan_data_row(&q, out);
}

enum gz_err robot_task_group_is_unfinished(struct db *db, int64_t task_group_id, bool *out)
{
    DB_FIRST_ROW(q, db,
                 "SELECT EXISTS (SELECT 1 FROM robot_task WHERE round = ? AND " OPEN_TASK ")",
                 task_group_id);
    *out = column_i64(&q, 0) != 0;
    return GZ_OK;
}
