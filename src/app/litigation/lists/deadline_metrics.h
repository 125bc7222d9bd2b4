/* Publishes monitoring data about deadlines (docs/reference/alarms.md): the metric
 * filings_unanswered and, for each deadline code that has a row with an urgency level, the metric
 * deadline_seconds and the alarm right_near. */
#pragma once
#include "app/litigation/lists/deadline_cache.h"
#include "base/time.h"

/* Updates the metrics and alarms. *reported_codes carries state between calls: one bit for each
 * deadline code that the previous call reported. Start with 0. */
enum gz_err deadline_metrics_update(struct deadline_cache *b, struct time now,
                                    uint64_t *reported_codes);
