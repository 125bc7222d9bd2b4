/* Stores the to-do tasks that staff must do for a filing. There is one row per filing and kind of
 * task, however often the task is raised. */
#pragma once
#include "base/buf.h"
#include "litigation/filing_state_machine.h"
#include "store/db/db.h"

struct filing_todo {
    int64_t                filing_id;
    enum filing_staff_task task;
    int64_t                raised_ms; /* When the task was last raised. */
    struct bytes           detail;    /* JSON, such as a list of validation errors. May be empty. */
};
/* Stores a task that a person must do for a filing. Storing and removing tasks require a
 * transaction. */
enum gz_err filing_todo_put(struct db *db, const struct filing_todo *t);
/* Removes a filing's finished task. GZ_MISSING: there is no such task. */
enum gz_err filing_todo_mark_done(struct db *db, int64_t filing_id, enum filing_staff_task task);
/* Removes those of a filing's to-do tasks that become obsolete when the filing's state advances. */
enum gz_err filing_todo_remove_auto_closing_tasks(struct db *db, int64_t filing_id);

/* Reads the task that says why a queued filing waits, without its detail. out->task is
 * FILING_TASK_NONE if there is none. */
enum gz_err filing_todo_get_hold(struct db *db, int64_t filing_id, struct filing_todo *out);
enum gz_err filing_todo_remove_hold(struct db *db, int64_t filing_id);

/* Reports whether any filing has this task. */
enum gz_err any_filing_has_todo_task(struct db *db, enum filing_staff_task task, bool *out);
typedef enum gz_err (*filing_todo_visitor)(void *ctx, const struct filing_todo *t);
enum gz_err filing_todo_list(struct db *db, int64_t filing_id, filing_todo_visitor visit,
                             void *ctx);
