/* Holds the values of this process's metrics, in the units that data/operation/indicators.tbl
 * defines. Thread-safe. A label value must never identify a person or a loan. Pass "" for a label
 * that the metric does not have. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "compliance/metric_alarm_thresholds.h"

/* The most series (combinations of label values) per metric. Further series are dropped. */
enum { METRIC_SERIES_MAX = 512 };

/* Sets the current value of a gauge, or of a METRIC_FIGURE (a gauge without an alarm). The value
 * stays until the next call. metric_unset removes the value and clears any alarm on that metric. */
void metric_set(enum metric m, const char *label, int64_t value);
void metric_unset(enum metric m, const char *label); /* A NULL label removes every series. */
/* Adds `value` to a counter, or records it in a histogram. For a metric that measures a failure
 * rate, pass 1 for a failure and 0 for a success. Histograms that differ only in `second_label`
 * share one alarm. */
void metric_add(enum metric m, const char *label, const char *second_label, uint64_t value);
/* Records the same value `times` times in a histogram without labels. */
void metric_add_histogram_value_n_times(enum metric m, uint64_t value, uint64_t times);

/* Compares each metric with its thresholds, if it has any, and raises or clears its alarm. A
 * METRIC_FIGURE is skipped, because it is only displayed. The alarm's subject is "metric" or
 * "metric:first label". The server calls this every second. */
void        metric_check_thresholds(void);
/* Appends the alarms and all metrics that have a value, in the Prometheus text format 0.0.4. */
enum gz_err metric_write_all_prometheus(struct buf *out);
/* Returns all metrics as a new JSON array, or NULL if out of memory. Each series is an object
 * {"name", "title", "labels", "level", "decimals", "value"}. A histogram has "count", "sum" and
 * "buckets" [{"le", "count"}] since start-up in place of "value". */
json_t     *metric_encode_all_as_json(void);
