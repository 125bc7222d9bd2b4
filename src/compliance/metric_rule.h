/* The metrics of data/operation/indicators.tbl, and which level of alarm a value has. Pure. */
#pragma once
#include "compliance/alarm_code.h"

enum metric {
#define METRIC(name, ...) METRIC_##name,
#include "../../data/operation/indicators.tbl"
#undef METRIC
    METRICS
};

enum metric_type { METRIC_GAUGE, METRIC_FIGURE, METRIC_COUNTER, METRIC_HISTOGRAM, METRIC_RATIO };
enum metric_comparison { METRIC_OVER, METRIC_FROM, METRIC_UNDER, METRIC_UP_TO };

#define METRIC_NEVER INT64_MIN

struct metric_row {
    const char            *name; /* after guzheng_ */
    enum metric_type       type;
    unsigned               decimals;
    const char            *labels[2]; /* "": it has no such label */
    const char            *title;
    enum alarm_code        alarm; /* ALARM_CODES: none */
    enum metric_comparison comparison;
    int64_t                thresholds[ALARM_LEVELS];
    int64_t                window_s, observations_min;
};
const struct metric_row *metric_row_of(enum metric m);
/* The highest level whose threshold the value has passed. */
enum alarm_level         metric_level_of(enum metric m, int64_t value);
/* The lower of the levels that the free share and the free bytes have. */
enum alarm_level         metric_disk_level(uint64_t free_bytes, uint64_t total_bytes);
int64_t metric_share_ppm(uint64_t part, uint64_t whole); /* rounded down; of none 0 */

/* What was observed within a metric's window, in slices of a sixtieth. {0} is empty. */
enum { METRIC_SLICES = 60 };
struct metric_window {
    struct metric_slice {
        int64_t  number;
        uint64_t n, sum;
        uint64_t beyond[ALARM_LEVELS]; /* of a histogram: how many had at least this level */
    } slices[METRIC_SLICES];
};
/* value: what a counter grows by, what a histogram has seen; of a ratio 1 for a failure, else 0. */
void    metric_window_add(struct metric_window *w, enum metric m, uint64_t value, int64_t now_ms);
/* Of a counter its growth, of a ratio the share in ppm. */
int64_t metric_window_value(const struct metric_window *w, enum metric m, int64_t now_ms);
/* ALARM_NONE also while it has fewer observations than the row asks for. */
enum alarm_level metric_window_level(const struct metric_window *w, enum metric m, int64_t now_ms);
