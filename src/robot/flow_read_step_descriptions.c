#include "robot/flow_read_step_descriptions.h"

#include <string.h>

#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "robot/built_in_flows.h"

bool name_array_contains(const json_t *names, const char *name)
{
    JSON_EACH(item, names) {
        const char *one = json_string_value(item);
        if (one != NULL && strcmp(one, name) == 0) return true;
    }
    return false;
}

json_t *name_array_difference(const json_t *names, const json_t *others)
{
    json_t *some = json_array();
    JSON_EACH(name, names) {
        if (!name_array_contains(others, json_string_value(name))) json_array_append(some, name);
    }
    return some;
}

json_t *name_array_intersection(const json_t *names, const json_t *others)
{
    DEFER(json_unref) json_t *rest = name_array_difference(names, others);
    return name_array_difference(names, rest);
}

enum gz_err name_array_join(const json_t *names, const char *between, struct buf *out)
{
    for (size_t i = 0; i < json_array_size(names); i++)
        TRY(buf_add_all(out, i == 0 ? "" : between, json_string_value(json_array_get(names, i))));
    return GZ_OK;
}

struct read_step_collector {
    const struct flow *flow;
    json_t            *output_names, *read_steps;
    const char        *last_clicked;
    bool               is_login;
};

static json_t *yaml_list_to_json_strings(const struct yaml_node *list)
{
    json_t *texts = json_array();
    for (const struct yaml_node *m = list == NULL ? NULL : list->first; m != NULL; m = m->next)
        if (m->kind == YAML_SCALAR)
            json_array_append_new(texts, json_string((const char *)m->text.p));
    return texts;
}

static enum gz_err add_read_step_description(struct read_step_collector *w,
                                             const struct yaml_node     *step)
{
    const char *as = (const char *)yaml_get(step, "存为")->text.p;

    json_t *reading = JSON_OBJECT_OF(
        PUT("flow", w->flow->name), PUT("verb", step->first->key), PUT("line", step->line),
        PUT("as", as), PUT("names", yaml_list_to_json_strings(step->first)),
        PUT("must", yaml_list_to_json_strings(yaml_get(step, "必有"))),
        PUT("optional", yaml_list_to_json_strings(yaml_get(step, "可缺"))),
        PUT("via", w->last_clicked), PUT("isLogin", w->is_login),
        PUT("result", name_array_contains(w->output_names, as) ? as : ""), PUT("part", ""));
    return json_append(w->read_steps, reading);
}

/* If `value` refers to a variable filled by a step that reads data, marks that step as the source
 * of the script's output `output_name`. */
static void mark_read_step_as_output_source(struct read_step_collector *w,
                                            const struct yaml_node *value, const char *output_name,
                                            const char *item_key)
{
    if (value->kind != YAML_SCALAR || !name_array_contains(w->output_names, output_name)) return;
    JSON_EACH(reading, w->read_steps) {
        DEFER(json_unref) json_t *variable = json_sprintf("${%s}", json_member_str(reading, "as"));
        if (variable != NULL && bytes_eq(value->text, bytes_str(json_string_value(variable))))
            json_object_update_new(
                reading, json_pack("{s:s, s:s}", "result", output_name, "part", item_key));
    }
}

static enum gz_err collect_read_step(void *ctx, const struct yaml_node *step, enum flow_verb verb)
{
    struct read_step_collector *w = ctx;
    if (verb == VERB_CLICK) w->last_clicked = (const char *)step->first->text.p;
    if (verb == VERB_READ || verb == VERB_TABLE || verb == VERB_DOWNLOAD)
        return add_read_step_description(w, step);
    if (verb != VERB_ADD && verb != VERB_NOTE) return GZ_OK;
    for (const struct yaml_node *to = step->first->first; to != NULL; to = to->next) {
        mark_read_step_as_output_source(w, to, (const char *)to->key.p, "");
        for (const struct yaml_node *m = to->first; m != NULL && to->kind == YAML_MAP; m = m->next)
            mark_read_step_as_output_source(w, m, (const char *)to->key.p, (const char *)m->key.p);
    }
    return GZ_OK;
}

json_t *flow_describe_read_steps(const struct flow *f)
{
    DEFER(json_unref) json_t  *results = yaml_list_to_json_strings(f->results);
    DEFER(json_unref) json_t  *readings = json_array();
    struct read_step_collector w = {f, results, readings, "", true};
    if (flow_visit_steps(f->login, collect_read_step, &w) != GZ_OK) return NULL;
    w.is_login = false;
    return flow_visit_steps(f->steps, collect_read_step, &w) == GZ_OK ? json_incref(readings)
                                                                      : NULL;
}

json_t *flow_describe_built_in_flows(void)
{
    json_t *models = json_array();
    for (size_t i = 0; i < built_in_flows_n; i++) {
        DEFER(flow_free) struct flow *f = NULL;
        DEFER(buf_fini) struct buf    why = {0};
        const char                   *path = built_in_flows[i].name;
        /* Skip the built-in YAML files that are not robot scripts, such as the list of label
         * synonyms. */
        if (flow_parse_yaml(path, built_in_flows[i].content, &f, &why) != GZ_OK) continue;
        if (f->purpose != FLOW_COLLECT) continue;
        json_array_append_new(models,
                              json_pack("{s:s, s:s, s:s, s:o}", "file", strrchr(path, '/') + 1,
                                        "name", f->name.p, "system", f->system.p, "readings",
                                        flow_describe_read_steps(f)));
    }
    return models;
}

const json_t *flow_find_built_in_read_step(const json_t *reference_flows, const char *result_name)
{
    JSON_EACH(model, reference_flows) {
        JSON_EACH(reading, json_object_get(model, "readings")) {
            if (strcmp(json_member_str(reading, "as"), result_name) == 0) return reading;
        }
    }
    return NULL;
}
