/* Accumulates one day's metrics and alarms over all processes that ran on that day. The totals are:
 *
 *   {"looks": the number of samples,
 *    "indicators": {"NAME[:LABEL]": {"decimals", …}}, "alarms": {CODE: {"raised", "ended"}},
 *    "standing": {CODE: level} of the alarms active at the last sample}
 *
 * A gauge or ratio has "last", "least" and "most", a counter has "growth", and a histogram has
 * "count", "sum" and "up_to" {bound: count}. Values are summed over a metric's second label. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* Returns a sample of this process's metrics and alarms as a new object, or NULL if out of
 * memory. */
json_t     *take_metrics_and_alarms_sample(void);
/* Adds the changes between two samples to the day's totals. If `previous_sample` is NULL, counts
 * from the start of the process. */
enum gz_err daily_metric_totals_add_sample(json_t *day_totals, const json_t *previous_sample,
                                           const json_t *current_sample);
