/* Defines the monitoring metrics, and decides which alarm level a metric's value reaches. No
 * I/O. */
#pragma once
#include "compliance/alarm_codes_and_levels.h"

enum metric {
#define METRIC(name, ...) METRIC_##name,
#include "../../data/operation/indicators.tbl"
#undef METRIC
    METRICS
};

enum metric_type { METRIC_GAUGE, METRIC_FIGURE, METRIC_COUNTER, METRIC_HISTOGRAM, METRIC_RATIO };
enum metric_comparison { METRIC_OVER, METRIC_FROM, METRIC_UNDER, METRIC_UP_TO };

#define METRIC_NEVER INT64_MIN

struct metric_definition {
    const char            *name; /* The metric's name without the prefix "guzheng_". */
    enum metric_type       type;
    unsigned               decimals;
    /* The names of the metric's labels; "" for an unused label. */
    const char            *labels[2];
    const char            *title;
    enum alarm_code        alarm; /* The alarm that the metric raises, or ALARM_CODES for none. */
    enum metric_comparison comparison;
    int64_t                thresholds[ALARM_LEVELS];
    int64_t                window_s, observations_min;
};
const struct metric_definition *metric_definition_of(enum metric m);
/* Returns the highest alarm level whose threshold the value has passed. */
enum alarm_level                metric_alarm_level_of(enum metric m, int64_t value);
/* Returns the alarm level for free disk space. The free percentage and the free bytes each give a
 * level, and the lower one counts. */
enum alarm_level metric_disk_space_alarm_level(uint64_t free_bytes, uint64_t total_bytes);
/* Returns part / whole in parts per million, rounded down, or 0 if `whole` is 0. */
int64_t          metric_share_ppm(uint64_t part, uint64_t whole);

/* A metric's recent values are counted in a sliding time window of this many slices. A zeroed
 * window is empty. */
enum { METRIC_SLICES = 60 };
struct metric_window {
    struct metric_time_slice {
        int64_t  number;
        uint64_t n, sum;
        /* For each alarm level, how often the metric exceeded that level's threshold. A histogram
         * counts samples, and a gauge counts milliseconds. */
        uint64_t past_threshold[ALARM_LEVELS];
    } slices[METRIC_SLICES];
};
/* Adds an observation. `value` is a counter's increment or a histogram's sample. For a ratio it is
 * 1 for a failure and 0 for a success. */
void    metric_window_add(struct metric_window *w, enum metric m, uint64_t value, int64_t now_ms);
/* Returns a metric's value over its time window: a counter's increase, or a failure rate in ppm. */
int64_t metric_window_value(const struct metric_window *w, enum metric m, int64_t now_ms);
/* Returns the alarm level for the metric's time window. Returns ALARM_NONE if the window has fewer
 * samples than the metric's minimum (observations_min). */
enum alarm_level metric_window_alarm_level(const struct metric_window *w, enum metric m,
                                           int64_t now_ms);
/* Records that a gauge has had `value` for the last `for_ms`, and returns its alarm level. A level
 * applies only if the gauge is past its threshold now, and was so for 90% of its time window. A
 * short dip thus does not delay the alarm, and the alarm ends as soon as the value recovers. */
enum alarm_level metric_record_gauge_and_get_alarm_level(struct metric_window *w, enum metric m,
                                                         int64_t value, int64_t for_ms,
                                                         int64_t now_ms);
