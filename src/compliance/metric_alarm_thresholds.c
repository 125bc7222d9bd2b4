#include "compliance/metric_alarm_thresholds.h"

#define NEVER METRIC_NEVER
constexpr int64_t HOUR = 3600;
constexpr int64_t DAY = 24 * HOUR;
constexpr int64_t GIB = INT64_C(1) << 30;

enum { MILLION = 1000 * 1000, PERCENT = 100, LASTING_PERCENT = 90 };

static const struct metric_definition rows[METRICS] = {
#define METRIC(name, text, type, decimals, first, second, title, meaning, alarm, comparison,       \
               yellow, orange, red, window_s, least)                                               \
    {text,                                                                                         \
     METRIC_##type,                                                                                \
     decimals,                                                                                     \
     {first, second},                                                                              \
     title,                                                                                        \
     ALARM_##alarm,                                                                                \
     METRIC_##comparison,                                                                          \
     {NEVER, yellow, orange, red},                                                                 \
     window_s,                                                                                     \
     least},
#include "../../data/operation/indicators.tbl"
#undef METRIC
};

const struct metric_definition *metric_definition_of(enum metric m)
{
    assert(m < METRICS);
    return &rows[m];
}

static bool has_passed_threshold(const struct metric_definition *row, enum alarm_level level,
                                 int64_t value)
{
    const int64_t threshold = row->thresholds[level];
    if (threshold == NEVER) return false;
    switch (row->comparison) {
    case METRIC_OVER: return value > threshold;
    case METRIC_FROM: return value >= threshold;
    case METRIC_UNDER: return value < threshold;
    default: return value <= threshold;
    }
}

enum alarm_level metric_alarm_level_of(enum metric m, int64_t value)
{
    enum alarm_level level = ALARM_RED;
    while (level > ALARM_NONE && !has_passed_threshold(metric_definition_of(m), level, value))
        level--;
    return level;
}

int64_t metric_share_ppm(uint64_t part, uint64_t whole)
{
    return whole == 0 ? 0 : (int64_t)((unsigned __int128)part * MILLION / whole);
}

enum alarm_level metric_disk_space_alarm_level(uint64_t free_bytes, uint64_t total_bytes)
{
    /* Some network file systems report 0 for every size. */
    if (total_bytes == 0 || free_bytes > INT64_MAX) return ALARM_NONE;
    const enum alarm_level by_share =
        metric_alarm_level_of(METRIC_DISK_FREE_RATIO, metric_share_ppm(free_bytes, total_bytes));
    const enum alarm_level by_size =
        metric_alarm_level_of(METRIC_DISK_FREE_BYTES, (int64_t)free_bytes);
    return by_share < by_size ? by_share : by_size;
}

/* --- Sliding time windows of metrics ---------------------------------------------------------- */

static int64_t time_slice_number_at(enum metric m, int64_t now_ms)
{
    assert(metric_definition_of(m)->window_s > 0 && now_ms >= 0);
    return now_ms / (metric_definition_of(m)->window_s * 1000 / METRIC_SLICES);
}

static struct metric_time_slice *current_time_slice(struct metric_window *w, enum metric m,
                                                    int64_t now_ms)
{
    const int64_t             number = time_slice_number_at(m, now_ms);
    struct metric_time_slice *s = &w->slices[number % METRIC_SLICES];
    if (s->number != number) *s = (struct metric_time_slice){.number = number};
    return s;
}

void metric_window_add(struct metric_window *w, enum metric m, uint64_t value, int64_t now_ms)
{
    struct metric_time_slice *s = current_time_slice(w, m, now_ms);
    s->n++;
    s->sum += value;
    if (metric_definition_of(m)->type != METRIC_HISTOGRAM) return;
    for (enum alarm_level l = ALARM_YELLOW; l < ALARM_LEVELS; l++)
        s->past_threshold[l] += has_passed_threshold(metric_definition_of(m), l, (int64_t)value);
}

static struct metric_time_slice sum_metric_window(const struct metric_window *w, enum metric m,
                                                  int64_t now_ms)
{
    struct metric_time_slice all = {.number = time_slice_number_at(m, now_ms)};
    for (const struct metric_time_slice *s = w->slices; s < w->slices + METRIC_SLICES; s++) {
        if (s->number <= all.number - METRIC_SLICES) continue;
        all.n += s->n;
        all.sum += s->sum;
        for (size_t l = 0; l < ALARM_LEVELS; l++) all.past_threshold[l] += s->past_threshold[l];
    }
    return all;
}

int64_t metric_window_value(const struct metric_window *w, enum metric m, int64_t now_ms)
{
    const struct metric_time_slice all = sum_metric_window(w, m, now_ms);
    return metric_definition_of(m)->type == METRIC_RATIO ? metric_share_ppm(all.sum, all.n)
                                                         : (int64_t)all.sum;
}

enum alarm_level metric_window_alarm_level(const struct metric_window *w, enum metric m,
                                           int64_t now_ms)
{
    const struct metric_definition *row = metric_definition_of(m);
    const struct metric_time_slice  all = sum_metric_window(w, m, now_ms);
    if (all.n < (uint64_t)row->observations_min) return ALARM_NONE;
    if (row->type != METRIC_HISTOGRAM)
        return metric_alarm_level_of(m, metric_window_value(w, m, now_ms));
    /* The alarm level is based on the 99th percentile: a level applies if more than 1% of the
     * samples exceed its threshold. */
    enum alarm_level level = ALARM_RED;
    while (level > ALARM_NONE && all.past_threshold[level] * PERCENT <= all.n) level--;
    return level;
}

enum alarm_level metric_record_gauge_and_get_alarm_level(struct metric_window *w, enum metric m,
                                                         int64_t value, int64_t for_ms,
                                                         int64_t now_ms)
{
    const int64_t             window_ms = metric_definition_of(m)->window_s * 1000;
    const int64_t             slice_ms = window_ms / METRIC_SLICES;
    struct metric_time_slice *s = current_time_slice(w, m, now_ms);
    enum alarm_level          level = metric_alarm_level_of(m, value);
    /* Count the value as having lasted one time slice at most. A longer gap between measurements
     * means that the process was paused, and the value during the pause is unknown. */
    for (enum alarm_level l = ALARM_YELLOW; l <= level; l++)
        s->past_threshold[l] += (uint64_t)(for_ms < slice_ms ? for_ms : slice_ms);
    const struct metric_time_slice all = sum_metric_window(w, m, now_ms);
    while (level > ALARM_NONE &&
           (int64_t)all.past_threshold[level] * PERCENT < window_ms * LASTING_PERCENT)
        level--;
    return level;
}
