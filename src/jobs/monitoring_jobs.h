/* The jobs that monitor the bank's operation (docs/reference/alarms.md). */
#pragma once
#include "app/evidence/reconcile.h"
#include "app/litigation/lists/deadline_cache.h"
#include "jobs/job.h"

/* The job that measures the bank's operating metrics, which alarms are based on. */
extern const struct background_job_definition indicator_job;
struct indicator_job_options {
    /* The cache of litigation deadlines; NULL if suits are not configured. */
    struct deadline_cache *days;
    int64_t                fund_least_yuan;
    void                  *ctx;
    void (*reconciliations)(void *ctx, struct reconcile_memory *out);
};

/* The job that checks the time limits of compliance cases, such as customer complaints and
 * incidents. */
extern const struct background_job_definition procedure_timer_job;
struct procedure_timer_job_options {
    void *ctx;
    /* Called when the job has stored a new record that must be put on the chain. */
    void (*recorded)(void *ctx);
};

/* The job that records the daily and monthly operating reports on the chain. */
extern const struct background_job_definition report_job;
struct report_job_options {
    void *ctx;
    /* Called when the job has stored a report that must be put on the chain. */
    void (*recorded)(void *ctx);
};
