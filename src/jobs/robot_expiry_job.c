#include "jobs/robot_expiry_job.h"

#include <stdlib.h>

#include "host/host.h"
#include "jobs/job.h"
#include "store/robot/robot_trace.h"

/* A file may have 60 MB, so a turn takes few of them: intake waits for its own behind it. */
enum {
    FILES_MAX = 8,
    TASKS_MAX = 50,
    PAUSE_MS = 100,
    LOOK_MS = 3600 * 1000,
    AGAIN_MS = 60 * 1000,
};
#define DAY_MS (INT64_C(24) * 3600 * 1000)

struct robot_expiry_job {
    struct db     *db;
    int            files_days;
    struct worker *worker;
};

static enum gz_err remove_some(const struct robot_expiry_job *j, uint64_t *removed)
{
    const int64_t now_ms = time_to_ms(clock_now());
    uint64_t      files = 0, tasks = 0;
    DB_BEGIN(j->db);
    TRY(robot_file_expire(j->db, now_ms - j->files_days * DAY_MS, FILES_MAX, &files));
    TRY(robot_task_expire(j->db, now_ms - ROBOT_TASK_DAYS * DAY_MS, TASKS_MAX, &tasks));
    TRY(db_commit(j->db));
    *removed = files + tasks;
    return GZ_OK;
}

static int64_t run_round(void *ctx)
{
    uint64_t          removed = 0;
    const enum gz_err e = remove_some(ctx, &removed);
    if (e == GZ_OK) return removed > 0 ? PAUSE_MS : LOOK_MS;
    if (e != GZ_BUSY)
        log_line(LOG_ERROR, "robot", "what robots have left behind stays: %s", err_name(e));
    return AGAIN_MS;
}

enum gz_err robot_expiry_job_open(struct db_pool *pool, int files_days,
                                  struct robot_expiry_job **out)
{
    DEFER(robot_expiry_job_close) struct robot_expiry_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->files_days = files_days;
    TRY(db_session_open(pool, &j->db));
    TRY(job_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void robot_expiry_job_close(struct robot_expiry_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    free(*j);
    *j = NULL;
}
