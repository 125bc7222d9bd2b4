#include "jobs/robot_jobs.h"

#include "host/host.h"
#include "store/robot/robot_task_trace.h"

/* Each transaction deletes only a few files, because a file that a robot collected may be 60 MB and
 * imports are blocked until the transaction ends. */
enum {
    FILES_MAX = 8,
    TASKS_MAX = 50,
    PAUSE_MS = 100,
    POLL_MS = 3600 * 1000,
    AGAIN_MS = 60 * 1000,
};
constexpr int64_t DAY_MS = INT64_C(24) * 3600 * 1000;

static enum gz_err delete_expired_robot_data(const struct job *job, uint64_t *removed)
{
    const struct robot_expiry_job_options *o = job->options;
    const int64_t                          now_ms = time_to_ms(clock_now());
    uint64_t                               files = 0, tasks = 0;
    DB_BEGIN(job->db);
    TRY(robot_file_delete_old(job->db, now_ms - o->files_days * DAY_MS, FILES_MAX, &files));
    TRY(robot_task_delete_old(job->db, now_ms - ROBOT_TASK_DAYS * DAY_MS, TASKS_MAX, &tasks));
    TRY(db_commit(job->db));
    *removed = files + tasks;
    return GZ_OK;
}

static int64_t delete_old_robot_data_and_log_errors(struct job *job)
{
    uint64_t          removed = 0;
    const enum gz_err e = delete_expired_robot_data(job, &removed);
    if (e == GZ_OK) return removed > 0 ? PAUSE_MS : POLL_MS;
    if (e != GZ_BUSY)
        log_line(LOG_ERROR, "robot", "what robots have left behind stays: %s", err_name(e));
    return AGAIN_MS;
}

const struct background_job_definition robot_expiry_job = {
    .run_once = delete_old_robot_data_and_log_errors,
    .options_size = sizeof(struct robot_expiry_job_options),
};
