/* Metrics of the bank's work (docs/reference/alarms.md). They are computed by separate database
 * queries, so they do not delay incoming records or their submission to the chain. */
#pragma once
#include "app/operation/file_backed_json.h"
#include "base/time.h"
#include "store/db/db.h"

/* Updates the metrics of how long records wait to get onto the chain. Measures the records from
 * position *next_log_index of the evidence log, and advances that position. UINT64_MAX means the
 * log's current end. */
enum gz_err update_chain_publishing_delay_metrics(struct db *db, struct time now,
                                                  uint64_t *next_log_index);

/* Sets the metric compared_seconds: the time since the database was last fully compared with the
 * chain, or else since the first start. *state preserves that time across restarts.
 * `last_reconciliation_s` is 0 if this process has not compared them yet. */
void update_metric_of_time_since_reconciliation(struct file_backed_json *state,
                                                int64_t last_reconciliation_s, struct time now);

/* Updates three metrics: the share of robot tasks that failed in the last 24 hours, the number of
 * user accounts, and the number of suits this year. */
enum gz_err update_usage_metrics(struct db *db, struct time now);
