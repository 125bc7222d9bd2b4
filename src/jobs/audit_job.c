#include "jobs/audit_job.h"

#include "base/beijing.h"
#include "host/alarm.h"
#include "host/host.h"
#include "jobs/job.h"

enum {
    AUDIT_WRITE_MS = 500,
    AUDIT_FOLLOW_MS = 1000,
    AUDIT_RETRY_MS = 10 * 1000,
    AUDIT_PATIENCE_MS = 5 * 60 * 1000,
    AUDIT_NIGHT_S = 3 * 3600, /* after midnight in Beijing */
};

static int64_t write_waiting_lines(void *ctx)
{
    struct audit_job *job = ctx;
    const enum gz_err e = audit_queue_flush(job->queue);
    if (e == GZ_OK) job->written_ms = clock_monotonic_ms();
    alarm_set_if(ALARM_AUDIT_UNWRITTEN, "",
                 clock_monotonic_ms() - job->written_ms > AUDIT_PATIENCE_MS);
    return e == GZ_OK || e == GZ_BUSY ? AUDIT_WRITE_MS : AUDIT_RETRY_MS;
}

static int64_t count_nights(struct time t)
{
    return date_to_days(date_in_beijing(time_add_s(t, -AUDIT_NIGHT_S)));
}

static void compare_log_if_due(struct audit_job *job)
{
    const struct time last = audit_watch_state(job->watch).compared_at;
    if (count_nights(last) == count_nights(clock_now())) {
        alarm_clear(ALARM_COMPARE_FAILED, "audit_log");
        return;
    }
    if (clock_monotonic_ms() < job->compare_again_ms) return;
    const enum gz_err e = audit_watch_compare(job->watch);
    if (e == GZ_OK || e == GZ_BUSY || outage_explains(e)) return;
    job->compare_again_ms = clock_monotonic_ms() + AUDIT_PATIENCE_MS;
    alarm_raise(ALARM_COMPARE_FAILED, "audit_log", "audit", "not compared: %s", err_name(e));
}

static int64_t watch_audit_log(void *ctx)
{
    struct audit_job *job = ctx;
    compare_log_if_due(job);
    const enum gz_err e = audit_watch_follow(job->watch);
    if (e == GZ_OK || e == GZ_BUSY || outage_explains(e)) return AUDIT_FOLLOW_MS;
    log_line(LOG_WARNING, "audit", "new lines or their head wait: %s", err_name(e));
    return AUDIT_RETRY_MS;
}

enum gz_err audit_job_start(struct audit_job *job)
{
    job->written_ms = clock_monotonic_ms();
    TRY(job_start(write_waiting_lines, job, &job->writing));
    return job_start(watch_audit_log, job, &job->watching);
}

void audit_job_stop(struct audit_job *job)
{
    if (job->writing == NULL) return;
    job->watch->is_ending = true;
    worker_stop(&job->watching);
    worker_stop(&job->writing);
    const enum gz_err e = audit_queue_flush_counts(job->queue);
    if (e != GZ_OK) log_line(LOG_WARNING, "audit", "waiting lines are lost: %s", err_name(e));
}
