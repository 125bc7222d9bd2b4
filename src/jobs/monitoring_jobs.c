#include "jobs/monitoring_jobs.h"

#include "app/litigation/lists/deadline_metrics.h"
#include "app/operation/emergency_drills.h"
#include "app/operation/business_metrics.h"
#include "app/operation/public_statistics.h"
#include "app/operation/daily_operations_report.h"
#include "app/procedure/compliance_case_monitoring.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/metric_registry.h"

enum {
    /* The interval for measuring values that change slowly and are costly to read. */
    SLOW_MS = 60 * 1000,
    /* How often the metrics on litigation deadlines are updated. The interval is long because
     * scanning the deadlines blocks web requests. */
    DAYS_MS = 10 * 1000,
};

static bool restart_timer_if_due(int64_t *at_ms, int64_t every_ms)
{
    if (clock_monotonic_ms() < *at_ms) return false;
    *at_ms = clock_monotonic_ms() + every_ms;
    return true;
}

struct metrics_job_state {
    uint64_t                last_seen_published;
    uint64_t                deadline_codes;
    struct file_backed_json reconciliation_file, drill_history_file;
    int64_t                 next_usage_ms, next_deadlines_ms;
};

static void update_reconciliation_metrics(const struct indicator_job_options *o,
                                          struct metrics_job_state           *m)
{
    struct reconcile_memory memory;
    o->reconciliations(o->ctx, &memory);
    const uint64_t found = memory.has_differing ? memory.differing.differences : 0;
    metric_set(METRIC_DIFFERENCES, "", (int64_t)found);
    update_metric_of_time_since_reconciliation(&m->reconciliation_file, memory.full_at_ms / 1000,
                                               clock_now());
}

static enum gz_err measure_operating_metrics(struct job *job)
{
    const struct indicator_job_options *o = job->options;
    struct metrics_job_state           *m = job->state;
    update_reconciliation_metrics(o, m);
    DB_SESSION(db, job->bank->pool);
    TRY(update_chain_publishing_delay_metrics(db, clock_now(), &m->last_seen_published));
    TRY(drills_update_time_since_pass_metric(db, &m->drill_history_file, clock_now()));
    TRY(compliance_update_alarms(db, o->fund_least_yuan * 100, clock_now()));
    if (restart_timer_if_due(&m->next_usage_ms, SLOW_MS))
        TRY(update_usage_metrics(db, clock_now()));
    if (o->days == NULL || !restart_timer_if_due(&m->next_deadlines_ms, DAYS_MS)) return GZ_OK;
    return deadline_metrics_update(o->days, clock_now(), &m->deadline_codes);
}

/* Updates the bank's operating metrics. If measuring fails, a warning is logged and the metrics
 * keep their last values. No alarm is raised, because the code that detects damaged data raises its
 * own. */
static int64_t update_operating_metrics(struct job *job)
{
    const enum gz_err e = measure_operating_metrics(job);
    if (e == GZ_OK || e == GZ_BUSY) return ALARM_PROBE_MS;
    log_line(LOG_WARNING, "indicators", "not measured: %s", err_name(e));
    return SLOW_MS;
}

static enum gz_err open_metrics_job_files(struct job *job)
{
    struct metrics_job_state *m = job->state;
    m->last_seen_published = UINT64_MAX;
    TRY(file_backed_json_open(job->bank->folder, "compared.json", &m->reconciliation_file));
    return file_backed_json_open(job->bank->folder, "drills.json", &m->drill_history_file);
}

static void close_metrics_job_files(struct job *job)
{
    struct metrics_job_state *m = job->state;
    file_backed_json_close(&m->reconciliation_file);
    file_backed_json_close(&m->drill_history_file);
}

const struct background_job_definition indicator_job = {
    .run_once = update_operating_metrics,
    .options_size = sizeof(struct indicator_job_options),
    .state_size = sizeof(struct metrics_job_state),
    .needs_no_db_session = true,
    .runs_during_outage = true,
    .prepare = open_metrics_job_files,
    .release = close_metrics_job_files,
};

struct periodic_report_job_state {
    struct daily_report_state report;
    bool                      is_open;
    int64_t                   next_sample_ms, next_report_ms;
};

static enum gz_err record_due_periodic_reports(struct job *job, struct periodic_report_job_state *r)
{
    const struct report_job_options *o = job->options;
    DB_SESSION(db, job->bank->pool);
    enum gz_err e = GZ_MISSING;
    while (!job->is_ending &&
           (e = daily_report_store_next_as_evidence(&r->report, db, clock_now())) == GZ_OK)
        o->recorded(o->ctx);
    if (e != GZ_MISSING) return e;
    while (!job->is_ending &&
           (e = monthly_report_store_next_as_evidence(job->bank, db, clock_now())) == GZ_OK)
        o->recorded(o->ctx);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Records the daily and monthly reports only while the system clock is known to be right. A clock
 * that is days ahead would put reports for future days on the blockchain. */
static int64_t record_periodic_reports_if_clock_is_right(struct job *job)
{
    struct periodic_report_job_state *r = job->state;
    if (restart_timer_if_due(&r->next_sample_ms, SLOW_MS))
        (void)!daily_report_sample_metrics(&r->report, clock_now());
    if (!witness_clock_is_trusted(job->bank->clock) ||
        !restart_timer_if_due(&r->next_report_ms, SLOW_MS))
        return ALARM_PROBE_MS;
    const enum gz_err e = record_due_periodic_reports(job, r);
    if (outage_explains(e)) return ALARM_PROBE_MS;
    if (e != GZ_OK) log_line(LOG_ERROR, "report", "not recorded, tried again: %s", err_name(e));
    alarm_set_level(ALARM_COMPARE_FAILED, "daily_report", e == GZ_OK ? ALARM_NONE : ALARM_RED);
    return ALARM_PROBE_MS;
}

static enum gz_err load_daily_report_metrics_at_start(struct job *job)
{
    struct periodic_report_job_state *r = job->state;
    r->report.bank = job->bank;
    TRY(daily_report_load_saved_metrics(&r->report));
    r->is_open = true;
    return GZ_OK;
}

static void close_report_job(struct job *job)
{
    struct periodic_report_job_state *r = job->state;
    if (r->is_open) (void)!daily_report_sample_metrics(&r->report, clock_now());
    daily_report_state_fini(&r->report);
}

const struct background_job_definition report_job = {
    .run_once = record_periodic_reports_if_clock_is_right,
    .options_size = sizeof(struct report_job_options),
    .state_size = sizeof(struct periodic_report_job_state),
    .needs_no_db_session = true,
    .prepare = load_daily_report_metrics_at_start,
    .release = close_report_job,
};

static int64_t check_compliance_deadlines(struct job *job)
{
    const struct procedure_timer_job_options *o = job->options;
    struct compliance_monitor                *timer = job->state;
    timer->bank = job->bank;
    const enum gz_err e = compliance_monitor_run_checks(timer, clock_now());
    if (timer->has_recorded_step) o->recorded(o->ctx);
    timer->has_recorded_step = false;
    if (e == GZ_OK || e == GZ_BUSY) return ALARM_PROBE_MS;
    log_line(LOG_ERROR, "procedures", "the timer will try again: %s", err_name(e));
    return SLOW_MS;
}

const struct background_job_definition procedure_timer_job = {
    .run_once = check_compliance_deadlines,
    .options_size = sizeof(struct procedure_timer_job_options),
    .state_size = sizeof(struct compliance_monitor),
    .needs_no_db_session = true,
};
