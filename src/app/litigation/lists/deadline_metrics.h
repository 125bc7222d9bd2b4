/* Reports urgent deadlines to monitoring (docs/reference/alarms.md). The nearest urgent deadline of
 * each kind is reported by the metric deadline_seconds and the alarm right_near. The module also
 * sets the metric filings_unanswered. */
#pragma once
#include "app/litigation/lists/deadline_cache.h"
#include "base/time.h"

/* Updates the metrics and alarms. *reported_codes carries state between calls: one bit for each
 * deadline code that the previous call reported. Start with 0. */
enum gz_err deadline_metrics_update(struct deadline_cache *b, struct time now,
                                    uint64_t *reported_codes);
