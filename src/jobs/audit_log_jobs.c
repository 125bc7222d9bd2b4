#include "jobs/upkeep_jobs.h"

#include "base/beijing.h"
#include "host/alarm.h"
#include "host/host.h"

enum {
    AUDIT_WRITE_MS = 500,
    AUDIT_FOLLOW_MS = 1000,
    AUDIT_RETRY_MS = 10 * 1000,
    AUDIT_PATIENCE_MS = 5 * 60 * 1000,
    AUDIT_NIGHT_S = 3 * 3600, /* The nightly check is due at 03:00 Beijing time. */
    /* By default, journald drops what a service sends beyond 10,000 lines in 30 seconds. */
    AUDIT_SYSLOG_LINES_PER_S = 250,
};

struct audit_write_job_state {
    int64_t last_write_ms;
};

static enum gz_err prepare_audit_writer(struct job *job)
{
    struct audit_write_job_state *w = job->state;
    w->last_write_ms = clock_monotonic_ms();
    return GZ_OK;
}

static int64_t write_queued_audit_lines(struct job *job)
{
    const struct audit_write_job_options *o = job->options;
    struct audit_write_job_state         *w = job->state;
    const enum gz_err                     e = audit_queue_flush(o->queue);
    if (e == GZ_OK) w->last_write_ms = clock_monotonic_ms();
    alarm_set_if(ALARM_AUDIT_UNWRITTEN, "",
                 clock_monotonic_ms() - w->last_write_ms > AUDIT_PATIENCE_MS);
    return e == GZ_OK || e == GZ_BUSY ? AUDIT_WRITE_MS : AUDIT_RETRY_MS;
}

static void flush_audit_lines_on_close(struct job *job)
{
    const struct audit_write_job_options *o = job->options;
    const enum gz_err                     e = audit_queue_flush_with_refusal_counts(o->queue);
    if (e != GZ_OK) log_line(LOG_WARNING, "audit", "waiting lines are lost: %s", err_name(e));
}

const struct background_job_definition audit_write_job = {
    .run_once = write_queued_audit_lines,
    .options_size = sizeof(struct audit_write_job_options),
    .state_size = sizeof(struct audit_write_job_state),
    .needs_no_db_session = true,
    .prepare = prepare_audit_writer,
    .release = flush_audit_lines_on_close,
};

struct audit_verification_job_state {
    int64_t retry_at_ms;
};

static int64_t day_audit_log_check_was_last_due(struct time t)
{
    return date_to_days(date_in_beijing(time_add_s(t, -AUDIT_NIGHT_S)));
}

static void verify_audit_log_if_due(struct audit_integrity_monitor      *watch,
                                    struct audit_verification_job_state *w)
{
    const struct time last = audit_monitor_latest_integrity(watch).compared_at;
    if (day_audit_log_check_was_last_due(last) == day_audit_log_check_was_last_due(clock_now())) {
        alarm_clear(ALARM_COMPARE_FAILED, "audit_log");
        return;
    }
    if (clock_monotonic_ms() < w->retry_at_ms) return;
    const enum gz_err e = audit_monitor_verify_whole_log(watch);
    if (e == GZ_OK || e == GZ_BUSY || outage_explains(e)) return;
    w->retry_at_ms = clock_monotonic_ms() + AUDIT_PATIENCE_MS;
    alarm_raise(ALARM_COMPARE_FAILED, "audit_log", "audit", "not compared: %s", err_name(e));
}

static int64_t verify_audit_log_integrity(struct job *job)
{
    const struct audit_watch_job_options *o = job->options;
    verify_audit_log_if_due(o->watch, job->state);
    const enum gz_err e = audit_monitor_verify_new_lines(o->watch);
    if (e == GZ_OK || e == GZ_BUSY || outage_explains(e)) return AUDIT_FOLLOW_MS;
    log_line(LOG_WARNING, "audit", "new lines or their head wait: %s", err_name(e));
    return AUDIT_RETRY_MS;
}

static void interrupt_audit_verification(struct job *job)
{
    const struct audit_watch_job_options *o = job->options;
    o->watch->is_stopping = true;
}

const struct background_job_definition audit_watch_job = {
    .run_once = verify_audit_log_integrity,
    .options_size = sizeof(struct audit_watch_job_options),
    .state_size = sizeof(struct audit_verification_job_state),
    .needs_no_db_session = true,
    .interrupt = interrupt_audit_verification,
};

static int64_t copy_audit_lines_to_syslog(struct job *job)
{
    struct audit_syslog_job_options *o = job->options;
    const enum gz_err e = audit_syslog_send(&o->syslog, job->db, AUDIT_SYSLOG_LINES_PER_S);
    if (e != GZ_BUSY && !outage_explains(e)) alarm_set_if(ALARM_AUDIT_UNSENT, "", e != GZ_OK);
    return AUDIT_FOLLOW_MS;
}

const struct background_job_definition audit_syslog_job = {
    .run_once = copy_audit_lines_to_syslog,
    .options_size = sizeof(struct audit_syslog_job_options),
};
