#include "jobs/upkeep_jobs.h"

#include "host/alarm.h"

static int64_t run_due_backups(struct job *job)
{
    const struct backup_job_options *o = job->options;
    backup_runner_run_due_task(o->desk);
    return ALARM_PROBE_MS;
}

static int64_t update_backup_metrics(struct job *job)
{
    const struct backup_probe_job_options *o = job->options;
    backup_runner_update_metrics(o->desk);
    return ALARM_PROBE_MS;
}

const struct background_job_definition backup_job = {
    .run_once = run_due_backups,
    .options_size = sizeof(struct backup_job_options),
    .needs_no_db_session = true,
    .runs_during_outage = true,
};

const struct background_job_definition backup_probe_job = {
    .run_once = update_backup_metrics,
    .options_size = sizeof(struct backup_probe_job_options),
    .needs_no_db_session = true,
    .runs_during_outage = true,
};
