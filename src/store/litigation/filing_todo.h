/* What a filing needs a person for: one task for each filing and code, however often it is told. */
#pragma once
#include "base/buf.h"
#include "litigation/filing_step.h"
#include "store/db/db.h"

struct filing_todo {
    int64_t          filing_id;
    enum filing_task task;
    int64_t          told_ms; /* last */
    struct bytes     detail;  /* JSON, such as the list of defects; empty: the task says all */
};
/* All in a transaction. */
enum gz_err filing_todo_put(struct db *db, const struct filing_todo *t);
/* GZ_MISSING: there is no such task. */
enum gz_err filing_todo_done(struct db *db, int64_t filing_id, enum filing_task task);
/* Those that a further step of the filing settles (filing_task_is_passing). */
enum gz_err filing_todo_pass(struct db *db, int64_t filing_id);

/* Has any filing this task? */
enum gz_err filing_todo_exists(struct db *db, enum filing_task task, bool *out);
typedef enum gz_err (*filing_todo_visitor)(void *ctx, const struct filing_todo *t);
enum gz_err filing_todo_list(struct db *db, int64_t filing_id, filing_todo_visitor visit,
                             void *ctx);
