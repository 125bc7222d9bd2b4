#include "app/operation/daily_metric_totals.h"

#include <stdio.h>

#include "app/operation/file_backed_json.h"
#include "host/alarm.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/metric_registry.h"

enum { TALLY_NAME_SIZE = 192 };

static int increase_json_count(json_t *object, const char *name, json_int_t amount)
{
    return json_object_set_new(object, name, json_integer(json_member_int(object, name) + amount));
}

/* --- taking one sample of the metrics --------------------------------------------------------- */

static int add_histogram_to_sample(json_t *to, const json_t *series)
{
    int failed = increase_json_count(to, "count", json_member_int(series, "count"));
    failed |= increase_json_count(to, "sum", json_member_int(series, "sum"));
    JSON_EACH(bucket, json_object_get(series, "buckets")) {
        char bound[TALLY_NAME_SIZE];
        (void)snprintf(bound, sizeof bound, "%lld", (long long)json_member_int(bucket, "le"));
        failed |= increase_json_count(json_ensure_object_member(to, "up_to"), bound,
                                      json_member_int(bucket, "count"));
    }
    return failed;
}

static int add_metric_series_to_sample(json_t *indicators, const struct metric_definition *row,
                                       const json_t *series)
{
    const char *label = json_member_str(json_object_get(series, "labels"), row->labels[0]);
    char        name[TALLY_NAME_SIZE];
    (void)snprintf(name, sizeof name, "%s%s%s", row->name, label[0] == 0 ? "" : ":", label);
    json_t   *to = json_ensure_object_member(indicators, name);
    const int failed = json_object_set_new(to, "decimals", json_integer(row->decimals)) |
                       json_object_set(to, "level", json_object_get(series, "level"));
    if (row->type == METRIC_HISTOGRAM) return failed | add_histogram_to_sample(to, series);
    return failed | increase_json_count(to, row->type == METRIC_COUNTER ? "growth" : "last",
                                        json_member_int(series, "value"));
}

static int add_all_metrics_to_sample(json_t *sample)
{
    DEFER(json_unref) json_t *all = metric_encode_all_as_json();
    json_t                   *indicators = json_ensure_object_member(sample, "indicators");
    int                       failed = all == NULL;
    for (enum metric m = 0; m < METRICS; m++)
        JSON_EACH(series, all)
            if (json_member_is(series, "name", metric_definition_of(m)->name))
                failed |= add_metric_series_to_sample(indicators, metric_definition_of(m), series);
    return failed;
}

static int add_alarms_to_sample(json_t *sample)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    json_t                                  *alarms = json_ensure_object_member(sample, "alarms"),
           *active_alarms = json_ensure_object_member(sample, "standing");
    int failed = alarm_list_init(&list) != GZ_OK;
    for (enum alarm_code code = 0; code < ALARM_CODES; code++) {
        const struct alarm_transition_counts c = alarm_get_transition_counts(code);
        if (c.raised + c.ended == 0) continue;
        failed |= json_object_set_new(
            alarms, alarm_row_of(code)->code,
            json_pack("{s:I, s:I}", "raised", (json_int_t)c.raised, "ended", (json_int_t)c.ended));
    }
    /* The list has the most severe alarms first. Going through it in reverse lets the highest level
     * of each alarm code win. */
    for (size_t i = list.n; i-- > 0;)
        failed |= json_object_set_new(active_alarms, alarm_row_of(list.alarms[i].code)->code,
                                      json_string(alarm_level_name(list.alarms[i].level)));
    return failed;
}

json_t *take_metrics_and_alarms_sample(void)
{
    DEFER(json_unref) json_t *sample = json_object();
    return add_all_metrics_to_sample(sample) == 0 && add_alarms_to_sample(sample) == 0
               ? json_incref(sample)
               : NULL;
}

/* --- adding samples to a day's totals --------------------------------------------------------- */

static int add_counter_increase(json_t *day_totals, const json_t *previous_sample,
                                const json_t *current_sample, const char *name)
{
    if (json_object_get(current_sample, name) == NULL) return 0;
    return increase_json_count(day_totals, name,
                               json_member_int(current_sample, name) -
                                   json_member_int(previous_sample, name));
}

static int update_gauge_min_max_and_last(json_t *totals, json_int_t value)
{
    const bool is_first = json_object_get(totals, "last") == NULL;
    int        failed = json_object_set_new(totals, "last", json_integer(value));
    if (is_first || value < json_member_int(totals, "least"))
        failed |= json_object_set_new(totals, "least", json_integer(value));
    if (is_first || value > json_member_int(totals, "most"))
        failed |= json_object_set_new(totals, "most", json_integer(value));
    return failed;
}

static int add_metric_change_to_day_totals(json_t *day_totals, const json_t *previous_sample,
                                           const json_t *current_sample)
{
    json_t     *up_to = json_object_get(current_sample, "up_to"), *count;
    const char *bound;
    int         failed =
        json_object_set(day_totals, "decimals", json_object_get(current_sample, "decimals"));
    if (json_object_get(current_sample, "last") != NULL)
        return failed |
               update_gauge_min_max_and_last(day_totals, json_member_int(current_sample, "last"));
    failed |= add_counter_increase(day_totals, previous_sample, current_sample, "growth");
    failed |= add_counter_increase(day_totals, previous_sample, current_sample, "count");
    failed |= add_counter_increase(day_totals, previous_sample, current_sample, "sum");
    json_object_foreach(up_to, bound, count)
        failed |= add_counter_increase(json_ensure_object_member(day_totals, "up_to"),
                                       json_object_get(previous_sample, "up_to"), up_to, bound);
    return failed;
}

enum gz_err daily_metric_totals_add_sample(json_t *day_totals, const json_t *previous_sample,
                                           const json_t *current_sample)
{
    json_t     *indicators = json_ensure_object_member(day_totals, "indicators"), *one;
    json_t     *alarms = json_ensure_object_member(day_totals, "alarms");
    const char *name;
    int         failed = increase_json_count(day_totals, "looks", 1);
    json_object_foreach(json_object_get(current_sample, "indicators"), name, one) {
        const json_t *was = json_object_get(json_object_get(previous_sample, "indicators"), name);
        failed |=
            add_metric_change_to_day_totals(json_ensure_object_member(indicators, name), was, one);
    }
    json_object_foreach(json_object_get(current_sample, "alarms"), name, one) {
        const json_t *was = json_object_get(json_object_get(previous_sample, "alarms"), name);
        if (json_equal(was, one)) continue;
        failed |= add_counter_increase(json_ensure_object_member(alarms, name), was, one, "raised");
        failed |= add_counter_increase(json_ensure_object_member(alarms, name), was, one, "ended");
    }
    failed |= json_object_set(day_totals, "standing", json_object_get(current_sample, "standing"));
    return failed == 0 ? GZ_OK : GZ_MEMORY;
}
