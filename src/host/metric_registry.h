/* Holds the values of this process's metrics, in the units that data/operation/indicators.tbl
 * defines. Thread-safe. A label value must never identify a person or a loan. Pass "" for a label
 * that the metric does not have. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "compliance/metric_alarm_thresholds.h"

/* The most series (combinations of label values) per metric. Further series are dropped. */
enum { METRIC_SERIES_MAX = 512 };

/* Sets a gauge, or a METRIC_FIGURE (a gauge without an alarm). The value stays until the next call.
 * metric_unset removes the value and clears its alarm. */
void metric_set(enum metric m, const char *label, int64_t value);
void metric_unset(enum metric m, const char *label); /* A NULL label removes every series. */
/* Adds `value` to a counter, or records it in a histogram. For a metric that measures a failure
 * rate, pass 1 for a failure and 0 for a success. Histograms that differ only in `second_label`
 * share one alarm. */
void metric_add(enum metric m, const char *label, const char *second_label, uint64_t value);
/* Records the same value `times` times in a histogram without labels. */
void metric_add_histogram_value_n_times(enum metric m, uint64_t value, uint64_t times);

/* Compares each metric with its thresholds and raises or clears its alarm. Display-only metrics
 * (METRIC_FIGURE) are skipped. An alarm's subject is the metric's name, followed by ":" and the
 * first label if there is one. The server calls this every second. */
void        metric_check_thresholds(void);
/* Appends the alarms and all metrics that have a value, in the Prometheus text format 0.0.4. */
enum gz_err metric_write_all_prometheus(struct buf *out);
/* Returns a new array of {"name","title","labels":{},"level","decimals","value"}, or NULL if out of
 * memory. Instead of "value", a histogram has "count", "sum" and "buckets" [{"le","count"}], all
 * counted since start-up. */
json_t     *metric_encode_all_as_json(void);
