#include "jobs/operation_job.h"

#include <stdlib.h>

#include "app/litigation/board/days_indicators.h"
#include "app/operation/alarm_message.h"
#include "app/operation/drill_register.h"
#include "app/operation/indicators.h"
#include "app/operation/public_figures.h"
#include "app/operation/report_daily.h"
#include "app/procedure/procedure_watch.h"
#include "host/alarm.h"
#include "host/metric.h"
#include "jobs/job.h"

enum {
    SLOW_MS = 60 * 1000,       /* for what changes by the hour, and takes longer to read */
    DAYS_MS = 10 * 1000,       /* pages wait while the list of last days is gone through */
    MESSAGES_MS_MAX = 5 * 1000 /* also so few that no chat takes them for a flood */
};

struct operation_job {
    struct operation_job_options o;
    struct reminder_ways         ways; /* borrows the caller's texts */
    _Atomic bool                 is_ending;
    struct worker               *measuring, *telling, *reporting, *timing;
    struct procedure_timer       timer; /* the timing thread's */

    uint64_t         published_seen; /* these six are the measuring thread's */
    json_t          *deadline_kinds;
    struct kept_json compared, drills;
    int64_t          count_at_ms, days_at_ms;

    struct alarm_messenger messenger; /* the telling thread's */

    struct daily_report report; /* the reporting thread's, as the next two */
    int64_t             look_at_ms, report_at_ms;
};

static bool is_time_for(int64_t *at_ms, int64_t every_ms)
{
    if (clock_monotonic_ms() < *at_ms) return false;
    *at_ms = clock_monotonic_ms() + every_ms;
    return true;
}

static void measure_comparing(struct operation_job *j)
{
    struct reconcile_memory m;
    j->o.reconciliations(j->o.ctx, &m);
    const uint64_t found = m.has_differing ? m.differing.differences : 0;
    metric_set(METRIC_DIFFERENCES, "", (int64_t)found);
    indicators_measure_comparing(&j->compared, m.full_at_ms / 1000, clock_now());
}

static enum gz_err measure_indicators(struct operation_job *j)
{
    measure_comparing(j);
    DB_SESSION(db, j->o.bank->pool);
    TRY(indicators_measure_publishing(db, clock_now(), &j->published_seen));
    TRY(drills_measure(db, &j->drills, clock_now()));
    TRY(procedures_measure(db, j->o.fund_least_yuan * 100, clock_now()));
    if (is_time_for(&j->count_at_ms, SLOW_MS)) TRY(indicators_count_work(db, clock_now()));
    if (j->o.days == NULL || !is_time_for(&j->days_at_ms, DAYS_MS)) return GZ_OK;
    return days_indicators_measure(j->o.days, clock_now(), &j->deadline_kinds);
}

/* Values that cannot be read stay as they were; damage has an alarm where it is found. */
static int64_t run_measuring_round(void *ctx)
{
    const enum gz_err e = measure_indicators(ctx);
    if (e == GZ_OK || e == GZ_BUSY) return ALARM_PROBE_MS;
    log_line(LOG_WARNING, "indicators", "not measured: %s", err_name(e));
    return SLOW_MS;
}

static int64_t run_telling_round(void *ctx)
{
    struct operation_job *j = ctx;
    const enum gz_err     e = alarm_messages_send(&j->messenger, clock_now());
    if (e != GZ_OK && e != GZ_BUSY) log_line(LOG_ERROR, "alarms", "no messages: %s", err_name(e));
    return j->ways.every_ms < MESSAGES_MS_MAX ? j->ways.every_ms : MESSAGES_MS_MAX;
}

static enum gz_err make_due_reports(struct operation_job *j)
{
    DB_SESSION(db, j->o.bank->pool);
    enum gz_err e = GZ_MISSING;
    while (!j->is_ending && (e = daily_report_make_next(&j->report, db, clock_now())) == GZ_OK)
        j->o.recorded(j->o.ctx);
    if (e != GZ_MISSING) return e;
    while (!j->is_ending && (e = month_report_make_next(j->o.bank, db, clock_now())) == GZ_OK)
        j->o.recorded(j->o.ctx);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* A clock that is days ahead must not put these days on the chain. */
static int64_t run_reporting_round(void *ctx)
{
    struct operation_job *j = ctx;
    if (is_time_for(&j->look_at_ms, SLOW_MS)) (void)!daily_report_look(&j->report, clock_now());
    if (!witness_clock_is_trusted(j->o.bank->clock) || !is_time_for(&j->report_at_ms, SLOW_MS))
        return ALARM_PROBE_MS;
    const enum gz_err e = make_due_reports(j);
    if (outage_explains(e)) return ALARM_PROBE_MS;
    if (e != GZ_OK) log_line(LOG_ERROR, "report", "not recorded, tried again: %s", err_name(e));
    alarm_set(ALARM_COMPARE_FAILED, "daily_report", e == GZ_OK ? ALARM_NONE : ALARM_RED);
    return ALARM_PROBE_MS;
}

static int64_t run_timing_round(void *ctx)
{
    struct operation_job *j = ctx;
    const enum gz_err     e = procedure_timer_run(&j->timer, clock_now());
    if (j->timer.has_recorded) j->o.recorded(j->o.ctx);
    j->timer.has_recorded = false;
    if (e == GZ_OK || e == GZ_BUSY) return ALARM_PROBE_MS;
    log_line(LOG_ERROR, "procedures", "the timer will try again: %s", err_name(e));
    return SLOW_MS;
}

static enum gz_err start_telling(struct operation_job *j)
{
    j->ways = *j->o.ways;
    j->ways.mail.link.is_ending = j->ways.chat.link.is_ending = &j->is_ending;
    j->messenger = (struct alarm_messenger){.ways = &j->ways, .pool = j->o.bank->pool};
    TRY(alarm_messenger_open(&j->messenger, j->o.bank->folder));
    return worker_start(run_telling_round, j, &j->telling);
}

static enum gz_err start_reporting(struct operation_job *j)
{
    j->report.bank = j->o.bank;
    TRY(daily_report_open(&j->report));
    return job_start(run_reporting_round, j, &j->reporting);
}

enum gz_err operation_job_open(const struct operation_job_options *o, struct operation_job **out)
{
    DEFER(operation_job_close) struct operation_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->o = *o;
    j->published_seen = UINT64_MAX;
    TRY(kept_json_open(o->bank->folder, "compared.json", &j->compared));
    TRY(kept_json_open(o->bank->folder, "drills.json", &j->drills));
    TRY(worker_start(run_measuring_round, j, &j->measuring));
    j->timer.bank = o->bank;
    TRY(job_start(run_timing_round, j, &j->timing));
    if (reminder_ways_exist(o->ways)) TRY(start_telling(j));
    if (o->has_report) TRY(start_reporting(j));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void operation_job_close(struct operation_job **job)
{
    struct operation_job *j = *job;
    if (j == NULL) return;
    const bool has_reported = j->reporting != NULL;
    j->is_ending = true;
    worker_stop(&j->measuring);
    worker_stop(&j->telling);
    worker_stop(&j->timing);
    worker_stop(&j->reporting);
    if (has_reported) (void)!daily_report_look(&j->report, clock_now());
    daily_report_close(&j->report);
    alarm_messenger_close(&j->messenger);
    kept_json_close(&j->compared);
    kept_json_close(&j->drills);
    json_decref(j->deadline_kinds);
    free(j);
    *job = NULL;
}
