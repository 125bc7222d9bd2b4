#include "api/operation/monitoring_indicator_text.h"

#include <stdio.h>

#include "api/operation/alarm_subject_label.h"
#include "app/procedure/compliance_case_text.h"
#include "compliance/metric_alarm_thresholds.h"
#include "host/alarm.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { MINUTE_S = 60, HOUR_S = 3600, DAY_S = 24 * HOUR_S, PERCENT = 100, GIB_BITS = 30 };

json_t *indicator_format_duration(int64_t seconds)
{
    const long long s = seconds;
    if (s >= 2LL * DAY_S) return json_sprintf("%lld 天", s / DAY_S);
    if (s >= 2LL * HOUR_S) return json_sprintf("%lld 小时", s / HOUR_S);
    return s >= 2LL * MINUTE_S ? json_sprintf("%lld 分钟", s / MINUTE_S)
                               : json_sprintf("%lld 秒", s);
}

static json_t *format_time_left(int64_t seconds)
{
    DEFER(json_unref) json_t *long_for =
        indicator_format_duration(seconds < 0 ? -seconds : seconds);
    if (long_for == NULL) return NULL;
    return json_sprintf("%s %s", seconds < 0 ? "已过" : "剩余", json_string_value(long_for));
}

/* Formats a histogram's 99th percentile. The buckets are sorted by their upper bounds, which are in
 * milliseconds. */
static json_t *format_percentile(const json_t *value)
{
    const json_int_t all = json_member_int(value, "count");
    const char      *bound;
    json_t          *count;
    long long        ms = 0;
    json_object_foreach(json_object_get(value, "up_to"), bound, count) {
        ms = strtoll(bound, NULL, 10);
        if ((all - json_integer_value(count)) * PERCENT > all) continue;
        return ms < 1000 ? json_sprintf("99%% 在 %lld 毫秒内", ms)
                         : json_sprintf("99%% 在 %lld 秒内", ms / 1000);
    }
    return json_sprintf("1%% 以上超过 %lld 秒", ms / 1000);
}

static json_t *format_yuan_value(int64_t fen)
{
    DEFER(buf_fini) struct buf text = {0};
    return append_yuan_amount(fen, &text) == GZ_OK ? json_of_bytes(buf_bytes(&text)) : NULL;
}

static json_t *format_indicator_value(const struct metric_definition *row, const json_t *value)
{
    const struct bytes name = bytes_str(row->name);
    const long long    n = json_member_int(value, "last");
    if (row->type == METRIC_HISTOGRAM) return format_percentile(value);
    if (row->type == METRIC_COUNTER)
        return json_sprintf("%lld 次", json_member_int(value, "growth"));
    if (bytes_ends(name, BYTES_LIT("_seconds")))
        return row->comparison == METRIC_UP_TO ? format_time_left(n) : indicator_format_duration(n);
    if (bytes_ends(name, BYTES_LIT("_ratio")))
        return json_sprintf("%lld.%lld%%", n / 10000, n / 1000 % 10);
    if (bytes_ends(name, BYTES_LIT("_bytes")))
        return json_sprintf("%lld.%lld GiB", n >> GIB_BITS, (n * 10 >> GIB_BITS) % 10);
    if (bytes_ends(name, BYTES_LIT("_yuan"))) return format_yuan_value(n);
    return json_sprintf("%lld", n);
}

/* Returns the label in an indicator's key "METRIC:LABEL", or "" if it has none. NULL: the key
 * belongs to another metric. */
static const char *label_part_of_indicator_key(const struct metric_definition *row, const char *key)
{
    const size_t n = strlen(row->name);
    if (strncmp(key, row->name, n) != 0) return NULL;
    return key[n] == 0 ? "" : key[n] == ':' ? key + n + 1 : NULL;
}

static json_t *indicator_json(const struct metric_definition *row, const char *key,
                              const json_t *value)
{
    DEFER(json_unref) json_t *subject_label =
        alarm_subject_label(label_part_of_indicator_key(row, key));
    if (subject_label == NULL) return NULL;
    const char *label = json_string_value(subject_label);
    const char *level = json_member_str(value, "level");
    return json_pack(
        "{s:s, s:o, s:o, s:s?}", "key", key, "name",
        label[0] == 0 ? json_string(row->title) : json_sprintf("%s：%s", row->title, label), "says",
        format_indicator_value(row, value), "level", strcmp(level, "none") == 0 ? NULL : level);
}

/* Returns whether the monitoring indicator with this key ("METRIC:LABEL") raised the alarm. */
static bool is_alarm_from_indicator(const char *key, const struct alarm *a)
{
    for (enum metric m = 0; m < METRICS; m++) {
        const struct metric_definition *row = metric_definition_of(m);
        const char *label = row->alarm == a->code ? label_part_of_indicator_key(row, key) : NULL;
        if (label != NULL && strcmp(row->type == METRIC_FIGURE ? label : key, a->subject) == 0)
            return true;
    }
    return false;
}

/* Copies an alarm's severity to the table row of the monitoring indicator that raised the alarm.
 * This is needed because a metric of type METRIC_FIGURE has no severity of its own. */
static void copy_alarm_level_to_indicator(json_t *row, const struct alarm_list *list)
{
    for (const struct alarm *a = list->alarms; a < list->alarms + list->n; a++)
        if (a->cause != ALARM_NONE && is_alarm_from_indicator(json_member_str(row, "key"), a))
            (void)json_object_set_new(row, "level", json_string(alarm_level_name(a->cause)));
}

/* Returns whether this metric belongs in the alarms page's pair panel. All of the pair's metrics
 * do, except the count of takeovers. */
static bool is_in_pair_panel(enum metric m)
{
    return m != METRIC_PAIR_TAKEOVERS &&
           bytes_starts(bytes_str(metric_definition_of(m)->name), BYTES_LIT("pair_"));
}

json_t *indicator_rows_json(json_t *indicators)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    DEFER(json_unref) json_t                *rows = json_array();
    const char                              *key;
    json_t                                  *value;
    if (alarm_list_init(&list) != GZ_OK) return NULL;
    for (enum metric m = 0; m < METRICS; m++)
        json_object_foreach(indicators, key, value) {
            if (label_part_of_indicator_key(metric_definition_of(m), key) == NULL ||
                is_in_pair_panel(m))
                continue;
            json_t *row = indicator_json(metric_definition_of(m), key, value);
            copy_alarm_level_to_indicator(row, &list);
            if (json_array_append_new(rows, row) != 0) return NULL;
        }
    return json_incref(rows);
}

const json_t *indicator_row_for_alarm(const json_t *rows, const struct alarm *a)
{
    JSON_EACH(row, rows)
        if (is_alarm_from_indicator(json_member_str(row, "key"), a)) return row;
    return NULL;
}
