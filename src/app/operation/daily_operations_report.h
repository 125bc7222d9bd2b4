/* The daily report on the system's operation (docs/ops/monitoring.md). Each day's totals of metrics
 * and alarms are kept in a file until that day's report is recorded on the chain. */
#pragma once
#include "app/bank.h"
#include "app/operation/file_backed_json.h"

enum {
    REPORT_AFTER_MIDNIGHT_S = 10 * 60,
    /* Missed daily reports are written later, but only for this many past days. */
    REPORT_DAYS_BACK_MAX = 366,
};

struct daily_report_state {
    const struct bank      *bank;
    /* Each day's accumulated metrics and alarms, keyed by date, such as "2026-03-05". */
    struct file_backed_json days;
    json_t                 *last_sample; /* the last sample of metrics and alarms; NULL: none yet */
};
/* Loads the days' accumulated metrics from their file. *d must start as {0}, except for `bank`. */
enum gz_err daily_report_load_saved_metrics(struct daily_report_state *d);
void        daily_report_state_fini(struct daily_report_state *d);
/* Samples the metrics and alarms, and adds the changes since the last sample to today's totals. */
enum gz_err daily_report_sample_metrics(struct daily_report_state *d, struct time now);
/* Records the daily report for the oldest day that still needs a report. Days before the first
 * metrics sample are skipped. GZ_MISSING: no report is due. */
enum gz_err daily_report_store_next_as_evidence(struct daily_report_state *d, struct db *db,
                                                struct time now);
