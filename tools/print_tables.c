/* Prints the program's built-in tables as one JSON object, for tools/references.py. */
#include <jansson.h>
#include <stdio.h>

#include "compliance/consent.h"
#include "compliance/metric_alarm_thresholds.h"
#include "compliance/permission_table.h"
#include "litigation/prefiling_screening_results.h"
#include "process/court_config.h"

/* These columns are only for the reference pages, so the program's own rows leave them out. */
static const char *const alarm_causes[] = {
#define ALARM(name, code, level, actor, ending, sentence, cause, remedy) cause,
#include "../data/operation/alarms.tbl"
#undef ALARM
};
static const char *const metric_meanings[] = {
#define METRIC(name, text, type, decimals, first, second, title, meaning, ...) meaning,
#include "../data/operation/indicators.tbl"
#undef METRIC
};

static json_t *setting_json(const struct config_row *row)
{
    static const char *const types[] = {
        [CONFIG_STRING] = "string",   [CONFIG_INTEGER] = "integer", [CONFIG_DURATION] = "duration",
        [CONFIG_PATH] = "path",       [CONFIG_CHOICE] = "choice",   [CONFIG_STRINGS] = "strings",
        [CONFIG_SEVERAL] = "strings", [CONFIG_MAPS] = "maps"};
    return json_pack("{ss ss sI sI ss? ss? ss ss? s[]}", "name", row->name, "type",
                     types[row->type], "min", (json_int_t)row->min, "max", (json_int_t)row->max,
                     "preset", row->preset, "unit", row->unit, "sentence", row->sentence, "choices",
                     row->choices, "fields");
}

static json_t *settings_json(const struct config_row *rows, size_t n)
{
    json_t *list = json_array();
    for (const struct config_row *row = rows; row < rows + n; row++) {
        json_t *item = setting_json(row);
        for (size_t i = 0; i < row->fields_n; i++) {
            assert(row->fields[i].type != CONFIG_MAPS);
            json_array_append_new(json_object_get(item, "fields"), setting_json(&row->fields[i]));
        }
        json_array_append_new(list, item);
    }
    return list;
}

static json_t *config_json(void)
{
    return json_pack("{so so so so so}", "bank", settings_json(bank_config, bank_config_n), "court",
                     settings_json(court_config, court_config_n), "witness",
                     settings_json(witness_config, witness_config_n), "node",
                     settings_json(node_config, node_config_n), "robot",
                     settings_json(robot_config, robot_config_n));
}

static json_t *alarms_json(void)
{
    json_t *list = json_array();
    for (enum alarm_code code = 0; code < ALARM_CODES; code++) {
        const struct alarm_row *row = alarm_row_of(code);
        json_array_append_new(list, json_pack("{ss ss ss ss ss ss ss}", "code", row->code, "level",
                                              alarm_level_label(row->level), "actor",
                                              alarm_responsible_role_name(row->actor), "ending",
                                              alarm_end_condition_name(row->ending), "sentence",
                                              row->sentence, "cause", alarm_causes[code], "remedy",
                                              row->remedy));
    }
    return list;
}

static json_t *metric_json(enum metric m)
{
    static const char *const types[] = {[METRIC_GAUGE] = "gauge",
                                        [METRIC_FIGURE] = "gauge",
                                        [METRIC_COUNTER] = "counter",
                                        [METRIC_HISTOGRAM] = "histogram",
                                        [METRIC_RATIO] = "gauge"};
    static const char *const signs[] = {
        [METRIC_OVER] = ">", [METRIC_FROM] = "≥", [METRIC_UNDER] = "<", [METRIC_UP_TO] = "≤"};
    const struct metric_definition *row = metric_definition_of(m);
    json_t                         *thresholds = json_object();
    for (enum alarm_level level = ALARM_YELLOW; level < ALARM_LEVELS; level++)
        if (row->thresholds[level] != METRIC_NEVER)
            json_object_set_new(thresholds, alarm_level_label(level),
                                json_integer(row->thresholds[level]));
    return json_pack("{ss ss si s[ss] ss ss ss? ss so sI sI}", "name", row->name, "type",
                     types[row->type], "decimals", (int)row->decimals, "labels", row->labels[0],
                     row->labels[1], "title", row->title, "meaning", metric_meanings[m], "alarm",
                     row->alarm == ALARM_CODES ? NULL : alarm_row_of(row->alarm)->code, "sign",
                     signs[row->comparison], "thresholds", thresholds, "window_s",
                     (json_int_t)row->window_s, "least", (json_int_t)row->observations_min);
}

static json_t *metrics_json(void)
{
    json_t *list = json_array();
    for (enum metric m = 0; m < METRICS; m++) json_array_append_new(list, metric_json(m));
    return list;
}

static json_t *findings_json(void)
{
    json_t *list = json_array();
    for (enum screening_finding_code f = 0; f < SCREENING_CODES_N; f++) {
        const struct screening_finding_definition *row = screening_finding_definition_of(f);
        json_array_append_new(list,
                              json_pack("{ss ss ss ss ss ss ss ss ss}", "source",
                                        screening_source_name(row->source), "code", row->code,
                                        "grade", screening_severity_name(row->level), "level",
                                        screening_severity_label(row->level), "who",
                                        name_of_who_can_resolve_screening_problem(row->resolved_by),
                                        "title", row->title, "says", row->message, "effect",
                                        row->effect, "remedy", row->remedy));
    }
    return list;
}

static json_t *permission_json(enum act act)
{
    static const char *const reaches[] = {[REACH_ANY] = "any",
                                          [REACH_HOUSE] = "house",
                                          [REACH_UNIT] = "unit",
                                          [REACH_OWN] = "own",
                                          [REACH_TIER] = "tier"};
    const struct permission *p = permission_of(act);
    json_t                  *roles = json_array();
    for (enum role r = ROLE_NOBODY; r < ROLES; r++)
        if (permission_names(act, r)) json_array_append_new(roles, json_string(role_name(r)));
    return json_pack("{ss si sb ss so ss ss?}", "act", p->name, "code", (int)p->code, "reason",
                     p->needs_reason, "what", p->what, "roles", roles, "reach", reaches[p->reach],
                     "other_than",
                     p->other_than == ACT_NONE ? NULL : permission_of(p->other_than)->name);
}

static json_t *permissions_json(void)
{
    json_t *list = json_array();
    for (enum act act = ACT_NONE + 1; act < ACTS; act++)
        json_array_append_new(list, permission_json(act));
    return list;
}

static json_t *role_labels(void)
{
    json_t *labels = json_object();
    for (enum role r = ROLE_NOBODY; r < ROLES; r++)
        json_object_set_new(labels, role_name(r), json_string(role_label(r)));
    return labels;
}

static json_t *agreement_labels(void)
{
    json_t *labels = json_object();
    for (enum agreement a = AGREEMENT_NONE; a < AGREEMENTS; a++)
        json_object_set_new(labels, agreement_words[a], json_string(agreement_label(a)));
    return labels;
}

int main(void)
{
    json_t *tables =
        json_pack("{so so so so so so so}", "config", config_json(), "alarms", alarms_json(),
                  "metrics", metrics_json(), "findings", findings_json(), "permissions",
                  permissions_json(), "roles", role_labels(), "agreements", agreement_labels());
    const int failed = json_dumpf(tables, stdout, JSON_INDENT(1));
    json_decref(tables);
    return failed == 0 ? 0 : 1;
}
