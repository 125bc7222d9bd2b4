/* The jobs that monitor the bank's operation (docs/reference/alarms.md). */
#pragma once
#include "app/evidence/reconcile.h"
#include "app/litigation/lists/deadline_cache.h"
#include "jobs/job.h"

/* Measures the operating indicators that alarms are based on. */
extern const struct job_kind indicator_job;
struct indicator_job_options {
    struct deadline_cache *days; /* NULL if suits are not configured. */
    int64_t                fund_least_yuan;
    void                  *ctx;
    void (*reconciliations)(void *ctx, struct reconcile_memory *out);
};

/* The job that checks the time limits of compliance cases, such as customer complaints and
 * incidents. */
extern const struct job_kind procedure_timer_job;
struct procedure_timer_job_options {
    void *ctx;
    void (*recorded)(void *ctx); /* Called when there is a new record to publish. */
};

/* Records the daily and monthly reports. */
extern const struct job_kind report_job;
struct report_job_options {
    void *ctx;
    void (*recorded)(void *ctx); /* Called when there is a new record to publish. */
};
