/* The jobs that watch over the bank's work (docs/reference/alarms.md). None waits for another, so a
 * silent mail server delays no alarm, and a busy database delays no message. */
#pragma once
#include "app/evidence/reconcile.h"
#include "app/litigation/board/days_board.h"
#include "app/reminder_ways.h"
#include "jobs/job.h"

/* Measures the indicators. */
extern const struct job_kind indicator_job;
struct indicator_job_options {
    struct days_board *days; /* NULL: suits are not set up */
    int64_t            fund_least_yuan;
    void              *ctx;
    void (*reconciliations)(void *ctx, struct reconcile_memory *out);
};

/* Runs the timers of the procedures. */
extern const struct job_kind procedure_job;
struct procedure_job_options {
    void *ctx;
    void (*recorded)(void *ctx); /* there is a new record to publish */
};

/* Sends messages about alarms. Interrupting it breaks off a sending. */
extern const struct job_kind alarm_message_job;
struct alarm_message_job_options {
    struct reminder_ways ways;
};

/* Records the daily and monthly reports. */
extern const struct job_kind report_job;
struct report_job_options {
    void *ctx;
    void (*recorded)(void *ctx); /* there is a new record to publish */
};
