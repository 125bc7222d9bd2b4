/* The values of this process's metrics (data/operation/indicators.tbl), in the unit of their rows.
 * Any thread may call anything. The values of labels are our own words, never a person or a loan;
 * "" where the row has no such label. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "compliance/metric_rule.h"

enum { METRIC_SERIES_MAX = 512 /* of one metric; further ones are dropped */ };

/* Of a gauge or a figure. It stands until the next; metric_unset takes it away, with its alarm. */
void metric_set(enum metric m, const char *label, int64_t value);
void metric_unset(enum metric m, const char *label); /* label NULL: all of them */
/* A counter grows by value; a histogram has seen value; a ratio has seen a failure (1) or a success
 * (0). A histogram is judged over all values of its second label together. */
void metric_add(enum metric m, const char *label, const char *second, uint64_t value);
/* A histogram without labels has seen the same value so many times. */
void metric_add_times(enum metric m, uint64_t value, uint64_t times);

/* Sets the alarm of each metric but the figures by its thresholds. Its subject is the metric's
 * name, with ":" and the first label if it has one. The process calls it each second. */
void        metric_judge_all(void);
/* Appends all that have a value, and the alarms, in Prometheus's text format 0.0.4. */
enum gz_err metric_write_all(struct buf *out);
/* A new array of {"name","title","labels":{},"level","decimals","value"}; NULL without memory. A
 * histogram has "count", "sum" and "buckets" [{"le","count"}] since the start for its value. */
json_t     *metric_encode_all(void);
