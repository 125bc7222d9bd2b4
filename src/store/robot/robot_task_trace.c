#include "store/robot/robot_task_trace.h"

#include "store/db/sql_query_helpers.h"

enum gz_err robot_trace_add_step(struct db *db, int64_t task_id, struct bytes encrypted_step)
{
    return DB_RUN(db, "INSERT INTO robot_step (task_id, sealed) VALUES (?, ?)", task_id,
                  BLOB(encrypted_step));
}

enum gz_err robot_trace_visit_steps(struct db *db, int64_t task_id, robot_step_visitor visit,
                                    void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT sealed FROM robot_step WHERE task_id = ? ORDER BY id", task_id);
    while ((e = statement_row(&q)) == GZ_OK) TRY(visit(ctx, column_bytes(&q, 0)));
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- screenshots, downloads and uploads of robot tasks ---------------------------------------- */

enum gz_err robot_file_add(struct db *db, struct robot_task_file *f)
{
    static const char sql[] =
        "INSERT INTO robot_file (task_id, kind, at_ms, name, sealed) VALUES (?, ?, ?, ?, ?)";
    return DB_INSERT(&f->id, db, sql, f->task_id, f->kind, f->at_ms, BLOB(f->encrypted_name),
                     BLOB(f->encrypted_content));
}

enum gz_err robot_file_list_ids(struct db *db, int64_t task_id, enum robot_file_kind kind,
                                robot_file_id_visitor visit, void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT id FROM robot_file WHERE task_id = ? AND kind = ? ORDER BY id", task_id,
             kind);
    while ((e = statement_row(&q)) == GZ_OK) TRY(visit(ctx, column_i64(&q, 0)));
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err robot_file_visit_by_id(struct db *db, int64_t id, robot_file_visitor visit, void *ctx)
{
    DB_FIRST_ROW(q, db,
                 "SELECT id, task_id, kind, at_ms, name, sealed FROM robot_file WHERE id = ?", id);
    const struct robot_task_file f = {.id = column_i64(&q, 0),
                                      .task_id = column_i64(&q, 1),
                                      .kind = (enum robot_file_kind)column_i64(&q, 2),
                                      .at_ms = column_i64(&q, 3),
                                      .encrypted_name = column_bytes(&q, 4),
                                      .encrypted_content = column_bytes(&q, 5)};
    return visit(ctx, &f);
}

enum gz_err robot_newest_screenshot_id(struct db *db, int64_t task_id, int64_t *id)
{
    return DB_VALUE(id, db,
                    "SELECT coalesce(max(id), 0) FROM robot_file WHERE task_id = ? AND kind = 1",
                    task_id);
}

enum gz_err robot_files_remove_of_task(struct db *db, int64_t task_id, enum robot_file_kind kind)
{
    return DB_RUN(db, "DELETE FROM robot_file WHERE task_id = ? AND kind = ?", task_id, kind);
}

/* --- deleting old robot tasks and their files ------------------------------------------------- */

static enum gz_err delete_expired_rows_with_sql(struct db *db, const char *sql, int64_t before_ms,
                                                size_t max, uint64_t *removed)
{
    return DB_CHANGE(removed, db, sql, before_ms, (int64_t)max);
}

enum gz_err robot_file_delete_old(struct db *db, int64_t before_ms, size_t max, uint64_t *removed)
{
    return delete_expired_rows_with_sql(
        db,
        "DELETE FROM robot_file WHERE id IN (SELECT f.id FROM robot_file f"
        " JOIN robot_task t ON t.id = f.task_id WHERE f.at_ms < ?1"
        " AND t.ended_ms BETWEEN 1 AND ?1 - 1"
        /* Files to upload (kind 3) are kept for a stopped or cancelled task (states
         * 4 and 5), because the task may resume. */
        " AND NOT (f.kind = 3 AND t.state IN (4, 5)) ORDER BY f.at_ms LIMIT ?2)",
        before_ms, max, removed);
}

#define EXPIRED_TASKS                                                                              \
    "(SELECT id FROM robot_task WHERE ended_ms BETWEEN 1 AND ?1 - 1 ORDER BY ended_ms, id LIMIT ?2)"

enum gz_err robot_task_delete_old(struct db *db, int64_t ended_before_ms, size_t max,
                                  uint64_t *removed)
{
    static const char *const parts[] = {
        "DELETE FROM robot_file WHERE task_id IN " EXPIRED_TASKS,
        "DELETE FROM robot_question WHERE task_id IN " EXPIRED_TASKS,
        "DELETE FROM robot_step WHERE task_id IN " EXPIRED_TASKS,
        "DELETE FROM robot_task WHERE id IN " EXPIRED_TASKS,
    };
    for (size_t i = 0; i < COUNT_OF(parts); i++)
        TRY(delete_expired_rows_with_sql(db, parts[i], ended_before_ms, max, removed));
    return GZ_OK;
}

/* --- robots' questions to staff, such as captchas --------------------------------------------- */

#define QUESTION_COLUMNS "q.id, q.task_id, q.at_ms, q.text, q.picture, q.answer"
/* The SQL condition for a robot's pending question to staff: it is unanswered, was asked in the
 * task's current run, and is the task's latest. */
#define QUESTION_WAITS                                                                             \
    "q.answer IS NULL AND EXISTS (SELECT 1 FROM robot_task t WHERE t.id = q.task_id AND"           \
    " t.state = 2 AND q.at_ms >= t.begun_ms) AND NOT EXISTS (SELECT 1 FROM robot_question n"       \
    " WHERE n.task_id = q.task_id AND n.id > q.id)"

enum gz_err robot_question_add(struct db *db, struct robot_question_to_staff *question)
{
    static const char sql[] = "INSERT INTO robot_question (task_id, at_ms, text, picture,"
                              " answered_ms) VALUES (?, ?, ?, ?, 0)";
    return DB_INSERT(&question->id, db, sql, question->task_id, question->at_ms, question->text,
                     BLOB(question->picture));
}

static enum gz_err visit_question(const struct statement *q, robot_question_visitor visit,
                                  void *ctx)
{
    const struct robot_question_to_staff question = {.id = column_i64(q, 0),
                                                     .task_id = column_i64(q, 1),
                                                     .at_ms = column_i64(q, 2),
                                                     .text = column_bytes(q, 3),
                                                     .picture = column_bytes(q, 4),
                                                     .is_answered = !column_is_null(q, 5),
                                                     .answer = column_bytes(q, 5)};
    return visit(ctx, &question);
}

enum gz_err robot_question_visit_by_id(struct db *db, int64_t id, robot_question_visitor visit,
                                       void *ctx)
{
    DB_FIRST_ROW(q, db, "SELECT " QUESTION_COLUMNS " FROM robot_question q WHERE id = ?", id);
    return visit_question(&q, visit, ctx);
}

enum gz_err robot_question_list_pending(struct db *db, robot_question_visitor visit, void *ctx)
{
    static const char sql[] =
        "SELECT " QUESTION_COLUMNS " FROM robot_question q WHERE " QUESTION_WAITS " ORDER BY q.id";
    enum gz_err e;
    DB_QUERY(q, db, sql);
    while ((e = statement_row(&q)) == GZ_OK) TRY(visit_question(&q, visit, ctx));
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err robot_question_store_answer(struct db *db, int64_t id, struct bytes answer,
                                        int64_t account_id, int64_t now_ms)
{
    static const char sql[] = "UPDATE robot_question AS q SET answer = ?, account_id = ?,"
                              " answered_ms = ? WHERE id = ? AND " QUESTION_WAITS;
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              changed = 0;
    TRY(statement_write(db, sql, &q));
    bind_text(&q, answer);
    if (account_id == 0) bind_null(&q);
    else bind_i64(&q, account_id);
    DB_BIND(&q, now_ms, id);
    TRY(statement_run(&q, &changed));
    return changed == 1 ? GZ_OK : GZ_MISSING;
}
