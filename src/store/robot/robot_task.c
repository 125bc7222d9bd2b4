#include "store/robot/robot_task.h"

#include "store/db/sql_query_helpers.h"

#define COLUMNS                                                                                    \
    "id, matter_id, round, flow, state, tries, not_before_ms, created_ms, begun_ms, ended_ms,"     \
    " lease_ms, robot, coalesce(account_id, 0), sealed, login"

static const struct {
    const char *name, *label;
} states[] = {
#define ROBOT_STATE_ROW(name, number, word, label) [number] = {word, label},
    ROBOT_STATES(ROBOT_STATE_ROW)
#undef ROBOT_STATE_ROW
};

const char *robot_task_state_name(enum robot_task_state s)
{
    return states[s].name;
}

const char *robot_task_state_label(enum robot_task_state s)
{
    return states[s].label;
}

void robot_task_fini(struct robot_task *t)
{
    buf_fini(&t->encrypted_data);
}

static enum gz_err read_task(const struct statement *q, struct robot_task *out)
{
    struct robot_task t = {.id = column_i64(q, 0),
                           .matter_id = column_i64(q, 1),
                           .task_group_id = column_i64(q, 2),
                           .state = (enum robot_task_state)column_i64(q, 4),
                           .tries = column_u64(q, 5),
                           .not_before_ms = column_i64(q, 6),
                           .created_ms = column_i64(q, 7),
                           .begun_ms = column_i64(q, 8),
                           .ended_ms = column_i64(q, 9),
                           .lease_until_ms = column_i64(q, 10),
                           .requested_by = column_i64(q, 12)};
    TRY(column_text(q, 3, t.script_name, sizeof t.script_name));
    TRY(column_text(q, 11, t.robot, sizeof t.robot));
    TRY(column_text(q, 14, t.external_login, sizeof t.external_login));
    TRY(buf_add(&t.encrypted_data, column_bytes(q, 13)));
    robot_task_fini(out);
    *out = t;
    return GZ_OK;
}

static void bind_mutable_task_columns(struct statement *q, const struct robot_task *t)
{
    DB_BIND(q, t->state, t->tries, t->not_before_ms, t->created_ms, t->begun_ms, t->ended_ms,
            t->lease_until_ms, t->robot, t->external_login, BLOB(buf_bytes(&t->encrypted_data)));
}

enum gz_err robot_task_add(struct db *db, struct robot_task *t)
{
    static const char sql[] =
        "INSERT INTO robot_task (state, tries, not_before_ms, created_ms, begun_ms, ended_ms,"
        " lease_ms, robot, login, sealed, matter_id, flow, account_id, round)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, coalesce(?,"
        " (SELECT coalesce(max(id), 0) + 1 FROM robot_task)))";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_mutable_task_columns(&q, t);
    DB_BIND(&q, t->matter_id, t->script_name);
    if (t->requested_by == 0) bind_null(&q);
    else bind_i64(&q, t->requested_by);
    if (t->task_group_id == 0) bind_null(&q);
    else bind_i64(&q, t->task_group_id);
    TRY(statement_insert(&q, &t->id));
    if (t->task_group_id == 0) t->task_group_id = t->id;
    return GZ_OK;
}

enum gz_err robot_task_update(struct db *db, const struct robot_task *t)
{
    static const char sql[] =
        "UPDATE robot_task SET state = ?, tries = ?, not_before_ms = ?, created_ms = ?,"
        " begun_ms = ?, ended_ms = ?, lease_ms = ?, robot = ?, login = ?, sealed = ? WHERE id = ?";
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              changed = 0;
    TRY(statement_write(db, sql, &q));
    bind_mutable_task_columns(&q, t);
    bind_i64(&q, t->id);
    TRY(statement_run(&q, &changed));
    return changed == 1 ? GZ_OK : GZ_MISSING;
}

enum gz_err robot_task_bring_forward_tasks_of_loan(struct db *db, int64_t matter_id,
                                                   int64_t   not_before_ms,
                                                   uint64_t *rescheduled_count)
{
    static const char sql[] = "UPDATE robot_task SET not_before_ms = ?1 WHERE matter_id = ?2"
                              " AND state = ?3 AND begun_ms = 0 AND not_before_ms > ?1";
    return DB_CHANGE(rescheduled_count, db, sql, not_before_ms, matter_id, ROBOT_WAITING);
}

enum gz_err robot_task_get(struct db *db, int64_t id, struct robot_task *out)
{
    DB_FIRST_ROW(q, db, "SELECT " COLUMNS " FROM robot_task WHERE id = ?", id);
    return read_task(&q, out);
}

enum gz_err robot_task_next_startable(struct db                                *db,
                                      const struct startable_robot_task_filter *filter,
                                      int64_t now_ms, struct robot_task *out)
{
    static const char sql[] =
        "SELECT " COLUMNS " FROM robot_task t WHERE state = ? AND not_before_ms <= ? AND flow = ?"
        " AND (login = '' OR ? <> 0 OR EXISTS (SELECT 1 FROM robot_account a WHERE a.system = ?"
        " AND a.name = t.login AND a.refused_ms = 0 AND (a.robot IN ('', ?) OR a.until_ms < ?)))"
        " ORDER BY not_before_ms, id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, ROBOT_WAITING, now_ms, filter->script_name,
                 filter->ignores_login_availability, filter->target_system, filter->browser,
                 now_ms);
    return read_task(&q, out);
}

enum gz_err robot_task_expire_leases(struct db *db, struct bytes script_name, struct bytes robot,
                                     struct bytes login)
{
    static const char sql[] = "UPDATE robot_task SET lease_ms = 0 WHERE state IN (?, ?)"
                              " AND flow = ? AND robot = ? AND login = ?";
    return DB_RUN(db, sql, ROBOT_RUNNING, ROBOT_STOPPING, script_name, robot, login);
}

enum gz_err robot_task_find_with_expired_lease(struct db *db, int64_t now_ms,
                                               struct robot_task *out)
{
    static const char sql[] =
        "SELECT " COLUMNS " FROM robot_task WHERE state IN (?, ?) AND lease_ms < ? LIMIT 1";
    DB_FIRST_ROW(q, db, sql, ROBOT_RUNNING, ROBOT_STOPPING, now_ms);
    return read_task(&q, out);
}

static enum gz_err visit_tasks(struct statement *q, robot_task_visitor visit, void *ctx)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        DEFER(robot_task_fini) struct robot_task t = {0};
        TRY(read_task(q, &t));
        TRY(visit(ctx, &t));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err robot_task_list_active_or_recent(struct db *db, int64_t since_ms, size_t max,
                                             robot_task_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT " COLUMNS " FROM robot_task WHERE state IN (1, 2, 6) OR"
                              " ended_ms >= ? ORDER BY id DESC LIMIT ?";
    DB_QUERY(q, db, sql, since_ms, max);
    return visit_tasks(&q, visit, ctx);
}

enum gz_err robot_task_list_of_group(struct db *db, int64_t task_group_id, robot_task_visitor visit,
                                     void *ctx)
{
    DB_QUERY(q, db, "SELECT " COLUMNS " FROM robot_task WHERE round = ? ORDER BY id",
             task_group_id);
    return visit_tasks(&q, visit, ctx);
}

enum gz_err robot_task_list_of_loan(struct db *db, int64_t matter_id, robot_task_visitor visit,
                                    void *ctx)
{
    DB_QUERY(q, db, "SELECT " COLUMNS " FROM robot_task WHERE matter_id = ? ORDER BY id DESC",
             matter_id);
    return visit_tasks(&q, visit, ctx);
}

enum gz_err robot_task_count_backlog(struct db *db, struct bytes script_name, int64_t now_ms,
                                     struct robot_task_backlog *out)
{
    static const char sql[] =
        "SELECT (SELECT count(*) FROM robot_task WHERE state = ? AND not_before_ms <= ?"
        " AND flow = ?), (SELECT count(*) FROM robot_task WHERE state = ? AND flow = ?)";
    DB_FIRST_ROW(q, db, sql, ROBOT_WAITING, now_ms, script_name, ROBOT_RUNNING, script_name);
    *out = (struct robot_task_backlog){column_u64(&q, 0), column_u64(&q, 1)};
    return GZ_OK;
}

/* Counts the tasks that ended since since_ms. The unary + in the SQL stops SQLite from using the
 * index on `state`, which would scan every task ever done. */
enum gz_err robot_task_count_ended(struct db *db, int64_t since_ms,
                                   struct ended_and_stopped_robot_task_counts *out)
{
    static const char sql[] = "SELECT count(*), count(CASE WHEN state = ?1 THEN 1 END)"
                              " FROM robot_task WHERE ended_ms >= ?2 AND +state IN (?1, ?3)";
    DB_FIRST_ROW(q, db, sql, ROBOT_STOPPED, since_ms, ROBOT_DONE);
    *out = (struct ended_and_stopped_robot_task_counts){column_u64(&q, 0), column_u64(&q, 1)};
    return GZ_OK;
}
