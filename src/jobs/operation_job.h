/* The threads that watch over the bank's work (docs/reference/alarms.md): one measures its
 * indicators, one sends messages about alarms, one makes the daily report. None waits for another,
 * so a mail server that is silent delays no alarm, and a database that is busy no message. */
#pragma once
#include "app/evidence/reconcile.h"
#include "app/litigation/board/days_board.h"
#include "app/reminder_ways.h"

struct operation_job;
struct operation_job_options {
    const struct bank          *bank;
    struct days_board          *days; /* NULL: suits are not set up */
    const struct reminder_ways *ways;
    bool                        has_report;
    int64_t                     fund_least_yuan;
    void                       *ctx;
    void (*recorded)(void *ctx); /* there is a new record to publish */
    void (*reconciliations)(void *ctx, struct reconcile_memory *out);
};
/* What o points to outlives the job. */
enum gz_err operation_job_open(const struct operation_job_options *o, struct operation_job **out);
void        operation_job_close(struct operation_job **j); /* for DEFER; breaks a sending off */
