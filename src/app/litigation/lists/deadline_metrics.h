/* Publishes monitoring data (docs/reference/alarms.md). For each kind of deadline with an urgent
 * item, the metric deadline_seconds and the alarm right_near report the nearest deadline. The
 * module also sets the metric filings_unanswered. */
#pragma once
#include "app/litigation/lists/deadline_cache.h"
#include "base/time.h"

/* Updates the metrics and alarms. *reported_codes carries state between calls: one bit for each
 * deadline code that the previous call reported. Start with 0. */
enum gz_err deadline_metrics_update(struct deadline_cache *b, struct time now,
                                    uint64_t *reported_codes);
