/* Turns the data that a person views during a recording into robot script steps that read that
 * data. Field names come from the built-in script that reads the same data, if there is one. Each
 * step also gets checks for a wrong or incomplete page. */
#include <stdlib.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_read_step_descriptions.h"
#include "robot/flow_recorder_internal.h"

enum { NAMESAKES_MAX = 1000 };

static json_t *find_step_by_output_name(const struct flow_recorder *r, const char *name)
{
    JSON_EACH(step, r->steps) {
        if (strcmp(json_member_str(step, "存为"), name) == 0) return step;
    }
    return NULL;
}

/* Returns true if a recorded script cannot use this name for a new output. The built-in scripts'
 * output names are reserved too, because the server interprets data under those names. */
static bool is_output_name_taken(const struct flow_recorder *r, const char *name)
{
    return find_step_by_output_name(r, name) != NULL ||
           flow_find_built_in_read_step(r->built_in_flows, name) != NULL ||
           json_object_get(r->parameter_values, name) != NULL || strcmp(name, "客户") == 0;
}

json_t *recorder_unique_output_name(const struct flow_recorder *r, const char *base)
{
    for (int i = 1; i < NAMESAKES_MAX; i++) {
        json_t *name = i == 1 ? json_string(base) : json_sprintf("%s%d", base, i);
        if (name == NULL || !is_output_name_taken(r, json_string_value(name))) return name;
        json_decref(name);
    }
    return NULL;
}

const json_t *recorder_find_matching_built_in_step(const struct flow_recorder *r,
                                                   const json_t               *step)
{
    return recorded_step_has_key(step, "@model")
               ? flow_find_built_in_read_step(r->built_in_flows, json_member_str(step, "存为"))
               : NULL;
}

/* Returns the recorded click that led to the page now being viewed, or NULL. */
static const json_t *find_last_recorded_click(const struct flow_recorder *r)
{
    size_t n = json_array_size(r->steps);
    while (n > 0 && is_read_or_upload(json_array_get(r->steps, n - 1))) n--;
    return json_array_get(r->steps, n - 1);
}

/* --- Matching the viewed data to a read step -------------------------------------------------- */

/* Returns true if the person selected a row in this table during the recording. */
static bool is_table_used_to_navigate(const struct flow_recorder *r, const json_t *viewed_data)
{
    JSON_EACH(step, r->steps)
        if (json_equal(json_object_get(step, "@heads"), json_object_get(viewed_data, "heads")))
            return true;
    return false;
}

static bool has_required_names(const json_t *model, const json_t *seen)
{
    DEFER(json_unref) json_t *lacking =
        name_array_difference(json_object_get(model, "must"), json_object_get(seen, "found"));
    return json_array_size(lacking) == 0;
}

/* Identifies the data that the person is viewing, and returns the step of a built-in robot script
 * that reads such data, or NULL. Tables can have the same columns (customers and guarantors, or
 * planned and actual repayments), so the tab that the person clicked is also checked. A repayment
 * plan never matches. */
static const json_t *match_built_in_read_step(const struct flow_recorder *r,
                                              const json_t               *viewed_data)
{
    static const char *const plans[] = {"计划", "安排", "试算", "应还", "待还"};
    const json_t            *seen = json_object_get(viewed_data, "model"),
                 *click = find_last_recorded_click(r);
    const json_t *model =
        flow_find_built_in_read_step(r->built_in_flows, json_member_str(seen, "as"));
    if (model == NULL || r->purpose != FLOW_COLLECT) return NULL;
    for (size_t i = 0; i < COUNT_OF(plans); i++)
        if (strstr(json_member_str(click, "点击"), plans[i]) != NULL) return NULL;
    if (*json_member_str(model, "result") == 0 && !json_member_bool(model, "isLogin")) return NULL;
    const bool is_behind_tab =
        name_array_contains(json_object_get(click, "@known"), json_member_str(model, "via"));
    /* A list of loans resembles a list of notes, so it has to have the very columns. */
    const bool is_search_list = is_table_used_to_navigate(r, viewed_data) ||
                                (json_member_bool(viewed_data, "isUsed") && !is_behind_tab);
    if (is_search_list && !has_required_names(model, seen)) return NULL;
    return json_member_bool(seen, "isSure") || is_behind_tab ? model : NULL;
}

/* Returns the recorded step that already reads the data on the viewed page, or NULL. The pages for
 * firms and for individuals share one step, although their labels differ. */
static json_t *find_recorded_read_step(const struct flow_recorder *r, const json_t *viewed_data)
{
    const json_t *seen = json_object_get(viewed_data, "model");
    json_t *step = seen == NULL ? NULL : find_step_by_output_name(r, json_member_str(seen, "as"));
    size_t  i;
    if (step != NULL &&
        (*json_member_str(recorder_find_matching_built_in_step(r, step), "part") != 0 ||
         json_equal(json_object_get(json_object_get(step, "@model"), "found"),
                    json_object_get(seen, "found"))))
        return step;
    json_array_foreach(r->steps, i, step) {
        if (json_equal(json_object_get(step, json_member_str(viewed_data, "verb")),
                       json_object_get(viewed_data, "names")))
            return step;
    }
    return NULL;
}

static void set_step_option_if_not_empty(json_t *step, const char *name, json_t *value)
{
    if (json_array_size(value) + json_object_size(value) > 0) json_object_set(step, name, value);
}

/* Builds a step that reads data, by copying the equivalent step of a built-in robot script. All
 * fields are copied, since another loan's page may show more of them.
 * A required field that the recorded page lacks normally becomes optional. It stays required if
 * most labels had to be guessed and others were not matched, because the field may merely have been
 * overlooked. */
static json_t *build_read_step_from_built_in(const json_t *built_in_step, json_t *page_match)
{
    DEFER(json_unref) json_t *there = json_copy(json_object_get(page_match, "found"));
    json_t                   *needed = json_object_get(built_in_step, "must"), *label;
    const char               *name;
    json_object_foreach(json_object_get(page_match, "guesses"), name, label)
        json_array_append_new(there, json_string(name));
    const bool is_strange = json_object_size(json_object_get(page_match, "guesses")) >
                                json_array_size(json_object_get(page_match, "found")) &&
                            json_array_size(json_object_get(page_match, "unused")) > 0;
    DEFER(json_unref) json_t *must = name_array_intersection(needed, is_strange ? needed : there);
    json_t                   *step = json_pack("{s:O}", json_member_str(built_in_step, "verb"),
                                               json_object_get(built_in_step, "names"));
    set_step_option_if_not_empty(step, "必有", json_array_size(must) > 0 ? must : there);
    set_step_option_if_not_empty(step, "可缺", json_object_get(built_in_step, "optional"));
    set_step_option_if_not_empty(step, "核对", json_object_get(page_match, "same"));
    json_object_update_new(step,
                           json_pack("{s:O, s:O}", "存为", json_object_get(built_in_step, "as"),
                                     "@model", page_match));
    return step;
}

/* Builds a step that reads data which the person viewed but no built-in robot script covers. The
 * step's output variable is named after the last clicked label, if that label is descriptive. */
static json_t *make_custom_read_step(const struct flow_recorder *r, const json_t *viewed_data)
{
    const char *clicked = json_member_str(find_last_recorded_click(r), "点击");
    const bool  names_it =
        *clicked != 0 && strpbrk(clicked, "$=. ?}") == NULL && !flow_is_search_button(clicked);
    json_t *step = json_pack("{s:O}", json_member_str(viewed_data, "verb"),
                             json_object_get(viewed_data, "names"));
    set_step_option_if_not_empty(step, "必有", json_object_get(viewed_data, "must"));
    set_step_option_if_not_empty(step, "核对", json_object_get(viewed_data, "same"));
    json_object_set_new(step, "存为", recorder_unique_output_name(r, names_it ? clicked : "资料"));
    return step;
}

static enum gz_err add_read_step_if_new(struct flow_recorder *r, const json_t *viewed_data)
{
    json_t       *step = find_recorded_read_step(r, viewed_data);
    const json_t *model = match_built_in_read_step(r, viewed_data);
    if (model != NULL && find_step_by_output_name(r, json_member_str(model, "as")) != NULL)
        model = NULL;
    if (step == NULL && model == NULL &&
        (!recorded_step_has_key(viewed_data, "names") || is_table_used_to_navigate(r, viewed_data)))
        return GZ_OK;
    if (step == NULL) {
        step = model == NULL
                   ? make_custom_read_step(r, viewed_data)
                   : build_read_step_from_built_in(model, json_object_get(viewed_data, "model"));
        TRY(add_step(r->steps, step));
    }
    if (json_member_bool(viewed_data, "isMasked"))
        json_object_set_new(step, "@masked", json_true());
    if (r->unmask_reason == NULL || !recorded_step_has_key(step, "读取")) return GZ_OK;
    json_object_set_new(step, "看明文", json_string(r->unmask_reason));
    free(r->unmask_reason);
    r->unmask_reason = NULL;
    return GZ_OK;
}

enum gz_err recorder_add_steps_for_viewed_data(struct flow_recorder *r)
{
    DEFER(json_unref) json_t *view = r->visible_data;
    const bool                is_passed = r->is_searching || r->purpose == FLOW_FILE;
    r->visible_data = NULL;
    r->is_searching = false;
    if (is_passed || json_array_size(r->steps) == 0) return GZ_OK;
    JSON_EACH(reading, view) TRY(add_read_step_if_new(r, reading));
    return GZ_OK;
}

/* Moves a step that is needed only once per login, such as reading the website's code table, to
 * r->per_session_steps. The click directly before the step is moved too. Earlier navigation clicks
 * are copied, because the remaining steps may need them. */
void recorder_extract_once_per_login_steps(struct flow_recorder *r)
{
    size_t at = 0, from;
    while (at < json_array_size(r->steps) &&
           !json_member_bool(recorder_find_matching_built_in_step(r, json_array_get(r->steps, at)),
                             "isLogin"))
        at++;
    for (from = at; from > 0; from--) {
        const json_t *step = json_array_get(r->steps, from - 1);
        if (!is_click(step) || is_back_or_close_step(step)) break;
    }
    if (at == json_array_size(r->steps) || from == at) return;
    for (size_t i = from; i <= at; i++)
        json_array_append(r->per_session_steps, json_array_get(r->steps, i));
    if (is_back_or_close_step(json_array_get(r->steps, at + 1))) {
        json_array_append(r->per_session_steps, json_array_get(r->steps, at + 1));
        json_array_remove(r->steps, at + 1);
    }
    json_array_remove(r->steps, at);
    json_array_remove(r->steps, at - 1);
}
