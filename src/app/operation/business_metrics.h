/* Metrics of the bank's work (docs/reference/alarms.md). They are computed by separate database
 * queries, so they do not slow down the receiving and publishing of records. */
#pragma once
#include "app/operation/file_backed_json.h"
#include "base/time.h"
#include "store/db/db.h"

/* Adds to the metric publish_seconds the delay of each record published from the log index
 * *next_log_index on, and advances that index. UINT64_MAX starts at the log's end. Also sets the
 * metric unpublished_oldest_seconds. */
enum gz_err update_publishing_delay_metrics(struct db *db, struct time now,
                                            uint64_t *next_log_index);
/* Sets the metric compared_seconds: the time since the last full reconciliation, or else since the
 * first start. *state preserves that time across restarts. `last_reconciliation_s` is 0 if this
 * process has run none. */
void update_reconciliation_age_metric(struct file_backed_json *state, int64_t last_reconciliation_s,
                                      struct time now);
/* Sets the metrics robot_failures_ratio, users and suits_year. */
enum gz_err update_usage_metrics(struct db *db, struct time now);
