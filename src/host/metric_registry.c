#include "host/metric_registry.h"

#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"
#include "host/alarm.h"
#include "host/host.h"

enum { LABEL_SIZE = 96, NUMBER_SIZE = 32, LABELS_SIZE = 2 * LABEL_SIZE + 64 };

/* The upper bounds of the histogram buckets, in milliseconds. Every alarm threshold of a histogram
 * is one of these bounds. */
static const int64_t bounds[] = {10, 50, 100, 250, 500, 1000, 3000, 5000, 15000, 60000, 300000};

struct metric_series {
    char                  labels[2][LABEL_SIZE];
    int64_t               value; /* A gauge's value, or else the sum since start-up. */
    uint64_t              n, buckets[COUNT_OF(bounds)];
    /* The recent values that are compared with the alarm thresholds. Series with the same first
     * label share them. NULL for a gauge. */
    struct metric_window *window;
    bool                  owns_window;
};

static struct {
    pthread_mutex_t lock;
    struct {
        size_t                n;
        struct metric_series *series[METRIC_SERIES_MAX];
    } metrics[METRICS];
} values;

/* Copies a label value, replacing the characters that would need escaping. */
static void copy_sanitised_label_value(const char *label, char out[LABEL_SIZE])
{
    (void)snprintf(out, LABEL_SIZE, "%s", label);
    out[text_utf8_front(bytes_str(out))] = 0;
    for (char *c = out; *c != 0; c++)
        if ((uint8_t)*c < ' ' || *c == '"' || *c == '\\') *c = '_';
}

/* Returns true if the metric's recent values are kept, for comparison with its alarm thresholds.
 * For a METRIC_FIGURE, the code that measures the value keeps them itself if it needs them. */
static bool metric_keeps_sliding_window(enum metric m)
{
    return metric_definition_of(m)->window_s > 0 && metric_definition_of(m)->type != METRIC_FIGURE;
}

/* Returns the metric's series with these label values, adding it if it is new. Returns NULL if the
 * metric has too many series or memory ran out. */
static struct metric_series *find_or_add_series(enum metric m, const char *label,
                                                const char *second_label)
{
    struct metric_series wanted = {0};
    copy_sanitised_label_value(label, wanted.labels[0]);
    copy_sanitised_label_value(second_label, wanted.labels[1]);
    for (size_t i = 0; i < values.metrics[m].n; i++) {
        struct metric_series *s = values.metrics[m].series[i];
        if (strcmp(s->labels[0], wanted.labels[0]) != 0) continue;
        if (strcmp(s->labels[1], wanted.labels[1]) == 0) return s;
        wanted.window = s->window;
    }
    if (values.metrics[m].n == METRIC_SERIES_MAX) return NULL;
    wanted.owns_window = metric_keeps_sliding_window(m) && wanted.window == NULL;
    struct metric_series *s = calloc(1, sizeof *s + (wanted.owns_window ? sizeof *s->window : 0));
    if (s == NULL) return NULL;
    *s = wanted;
    if (s->owns_window) s->window = (struct metric_window *)(s + 1);
    return values.metrics[m].series[values.metrics[m].n++] = s;
}

static const char *format_series_alarm_subject(enum metric m, const struct metric_series *s,
                                               char out[LABELS_SIZE])
{
    (void)snprintf(out, LABELS_SIZE, "%s%s%s", metric_definition_of(m)->name,
                   s->labels[0][0] == 0 ? "" : ":", s->labels[0]);
    return out;
}

void metric_set(enum metric m, const char *label, int64_t value)
{
    assert(!metric_keeps_sliding_window(m));
    pthread_mutex_lock(&values.lock);
    struct metric_series *s = find_or_add_series(m, label, "");
    if (s != NULL) s->value = value;
    pthread_mutex_unlock(&values.lock);
}

void metric_unset(enum metric m, const char *label)
{
    const struct metric_definition *row = metric_definition_of(m);
    char                            word[LABEL_SIZE], subject[LABELS_SIZE];
    assert(!metric_keeps_sliding_window(m));
    copy_sanitised_label_value(label == NULL ? "" : label, word);
    pthread_mutex_lock(&values.lock);
    for (size_t i = values.metrics[m].n; i-- > 0;) {
        struct metric_series *s = values.metrics[m].series[i];
        if (label != NULL && strcmp(s->labels[0], word) != 0) continue;
        if (row->type == METRIC_GAUGE)
            alarm_clear(row->alarm, format_series_alarm_subject(m, s, subject));
        free(s);
        values.metrics[m].series[i] = values.metrics[m].series[--values.metrics[m].n];
    }
    pthread_mutex_unlock(&values.lock);
}

static void add_to_series(enum metric m, const char *label, const char *second_label,
                          uint64_t value, uint64_t times)
{
    const int64_t now_ms = clock_monotonic_ms();
    assert(metric_keeps_sliding_window(m));
    pthread_mutex_lock(&values.lock);
    struct metric_series *s = find_or_add_series(m, label, second_label);
    for (uint64_t k = 0; s != NULL && k < times; k++) {
        s->n++;
        s->value += (int64_t)value;
        for (size_t i = 0; i < COUNT_OF(bounds); i++) s->buckets[i] += (int64_t)value <= bounds[i];
        metric_window_add(s->window, m, value, now_ms);
    }
    pthread_mutex_unlock(&values.lock);
}

void metric_add(enum metric m, const char *label, const char *second_label, uint64_t value)
{
    add_to_series(m, label, second_label, value, 1);
}

void metric_add_histogram_value_n_times(enum metric m, uint64_t value, uint64_t times)
{
    add_to_series(m, "", "", value, times);
}

/* --- comparing metrics with their alarm thresholds -------------------------------------------- */

static enum alarm_level alarm_level_of_series(enum metric m, const struct metric_series *s)
{
    if (s->window != NULL) return metric_window_alarm_level(s->window, m, clock_monotonic_ms());
    return metric_definition_of(m)->type == METRIC_GAUGE ? metric_alarm_level_of(m, s->value)
                                                         : ALARM_NONE;
}

static int64_t value_of_series(enum metric m, const struct metric_series *s)
{
    if (metric_definition_of(m)->type != METRIC_RATIO) return s->value;
    return metric_window_value(s->window, m, clock_monotonic_ms());
}

void metric_check_thresholds(void)
{
    char subject[LABELS_SIZE];
    pthread_mutex_lock(&values.lock);
    for (enum metric m = 0; m < METRICS; m++)
        for (size_t i = 0; i < values.metrics[m].n; i++) {
            const struct metric_series *s = values.metrics[m].series[i];
            if (metric_definition_of(m)->type == METRIC_GAUGE || s->owns_window)
                alarm_set_level(metric_definition_of(m)->alarm,
                                format_series_alarm_subject(m, s, subject),
                                alarm_level_of_series(m, s));
        }
    pthread_mutex_unlock(&values.lock);
}

/* --- writing the metrics in the Prometheus text format ---------------------------------------- */

static const char *format_fixed_point(int64_t value, unsigned decimals, char out[NUMBER_SIZE])
{
    const uint64_t size = value < 0 ? -(uint64_t)value : (uint64_t)value;
    uint64_t       one = 1;
    for (unsigned i = 0; i < decimals; i++) one *= 10;
    const int n = snprintf(out, NUMBER_SIZE, "%s%" PRIu64, value < 0 ? "-" : "", size / one);
    if (decimals > 0)
        (void)snprintf(out + n, NUMBER_SIZE - (size_t)n, ".%0*" PRIu64, (int)decimals, size % one);
    return out;
}

/* Writes the series' name and labels, followed by a space. `bucket_bound` is the upper bound of a
 * histogram bucket, or else NULL. */
static enum gz_err write_series_name_and_labels(const struct metric_definition *row,
                                                const struct metric_series *s, const char *suffix,
                                                const char *bucket_bound, struct buf *out)
{
    const char *joint = "{";
    TRY(buf_add_all(out, "guzheng_", row->name, suffix));
    for (size_t i = 0; i < COUNT_OF(row->labels) && row->labels[i][0] != 0; i++, joint = ",")
        TRY(buf_add_all(out, joint, row->labels[i], "=\"", s->labels[i], "\""));
    if (bucket_bound != NULL) TRY(buf_add_all(out, joint, "le=\"", bucket_bound, "\""));
    return buf_add_str(out, bucket_bound != NULL || joint[0] == ',' ? "} " : " ");
}

static enum gz_err write_prometheus_series(enum metric m, const struct metric_series *s,
                                           struct buf *out)
{
    const struct metric_definition *row = metric_definition_of(m);
    const bool                      is_histogram = row->type == METRIC_HISTOGRAM;
    char                            number[NUMBER_SIZE];
    for (size_t i = 0; is_histogram && i <= COUNT_OF(bounds); i++) {
        const bool is_last = i == COUNT_OF(bounds);
        TRY(write_series_name_and_labels(
            row, s, "_bucket",
            is_last ? "+Inf" : format_fixed_point(bounds[i], row->decimals, number), out));
        TRY(buf_addf(out, "%" PRIu64 "\n", is_last ? s->n : s->buckets[i]));
    }
    TRY(write_series_name_and_labels(row, s, is_histogram ? "_sum" : "", NULL, out));
    TRY(buf_add_all(out, format_fixed_point(value_of_series(m, s), row->decimals, number), "\n"));
    if (!is_histogram) return GZ_OK;
    TRY(write_series_name_and_labels(row, s, "_count", NULL, out));
    return buf_addf(out, "%" PRIu64 "\n", s->n);
}

static enum gz_err write_help_and_type_lines(const char *name, const char *title, const char *type,
                                             struct buf *out)
{
    return buf_addf(out, "# HELP guzheng_%s %s\n# TYPE guzheng_%s %s\n", name, title, name, type);
}

static enum gz_err write_prometheus_metric(enum metric m, struct buf *out)
{
    const struct metric_definition *row = metric_definition_of(m);
    const char *type = bytes_ends(bytes_str(row->name), BYTES_LIT("_total")) ? "counter" : "gauge";
    if (values.metrics[m].n == 0) return GZ_OK;
    TRY(write_help_and_type_lines(row->name, row->title,
                                  row->type == METRIC_HISTOGRAM ? "histogram" : type, out));
    for (size_t i = 0; i < values.metrics[m].n; i++)
        TRY(write_prometheus_series(m, values.metrics[m].series[i], out));
    return GZ_OK;
}

static enum gz_err write_prometheus_alarms(struct buf *out)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    TRY(alarm_list_init(&list));
    TRY(write_help_and_type_lines("alarm", "现有的告警", "gauge", out));
    for (const struct alarm *a = list.alarms; a < list.alarms + list.n; a++)
        TRY(buf_add_all(out, "guzheng_alarm{code=\"", alarm_row_of(a->code)->code, "\",level=\"",
                        alarm_level_name(a->level), "\",subject=\"", a->subject, "\"} 1\n"));
    TRY(write_help_and_type_lines("alarms_timestamp_seconds", "最近一次计算告警的时间", "gauge",
                                  out));
    return buf_addf(out, "guzheng_alarms_timestamp_seconds %" PRId64 "\n",
                    alarm_time_of_last_expiry_check().s);
}

enum gz_err metric_write_all_prometheus(struct buf *out)
{
    enum gz_err e = write_prometheus_alarms(out);
    pthread_mutex_lock(&values.lock);
    for (enum metric m = 0; e == GZ_OK && m < METRICS; m++) e = write_prometheus_metric(m, out);
    pthread_mutex_unlock(&values.lock);
    return e;
}

/* --- encoding the metrics as JSON ------------------------------------------------------------- */

static json_t *encode_series_as_json(enum metric m, const struct metric_series *s)
{
    const struct metric_definition *row = metric_definition_of(m);
    json_t                         *labels = json_object();
    for (size_t i = 0; i < COUNT_OF(row->labels) && row->labels[i][0] != 0; i++)
        json_object_set_new(labels, row->labels[i], json_string(s->labels[i]));
    json_t *j = json_pack(
        "{ss ss so ss si sI}", "name", row->name, "title", row->title, "labels", labels, "level",
        alarm_level_name(alarm_level_of_series(m, s)), "decimals", (int)row->decimals,
        row->type == METRIC_HISTOGRAM ? "sum" : "value", (json_int_t)value_of_series(m, s));
    if (row->type != METRIC_HISTOGRAM) return j;
    json_t *buckets = json_array();
    for (size_t i = 0; i < COUNT_OF(bounds); i++)
        json_array_append_new(buckets, json_pack("{sI sI}", "le", (json_int_t)bounds[i], "count",
                                                 (json_int_t)s->buckets[i]));
    json_object_set_new(j, "count", json_integer((json_int_t)s->n));
    json_object_set_new(j, "buckets", buckets);
    return j;
}

json_t *metric_encode_all_as_json(void)
{
    json_t *all = json_array();
    int     failed = 0;
    pthread_mutex_lock(&values.lock);
    for (enum metric m = 0; m < METRICS; m++)
        for (size_t i = 0; i < values.metrics[m].n; i++)
            failed |=
                json_array_append_new(all, encode_series_as_json(m, values.metrics[m].series[i]));
    pthread_mutex_unlock(&values.lock);
    if (failed == 0) return all;
    json_decref(all);
    return NULL;
}
