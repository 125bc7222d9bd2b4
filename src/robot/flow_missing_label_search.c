#include "robot/flow_missing_label_search.h"

#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "robot/flow_variable_expansion.h"

/* For each type of flow step, the Chinese name of the element that it looks for (button, input
 * field and so on), for use in messages. */
static const char *const element_type_names[FLOW_VERBS_N] = {
    [VERB_CLICK] = "按钮", [VERB_AGREE] = "按钮",  [VERB_DOWNLOAD] = "按钮", [VERB_IF] = "按钮",
    [VERB_WAIT] = "文字",  [VERB_FILL] = "输入框", [VERB_ASK] = "输入框",    [VERB_FORM] = "表单",
    [VERB_READ] = "标签",  [VERB_TABLE] = "栏目",  [VERB_UPLOAD] = "材料"};

/* Describes a form field as JSON, for the in-page script that searches for the field's label. The
 * member "expected" lists values that the field is likely to hold. */
static json_t *describe_field_for_label_search(const struct flow_runner *p, const char *name,
                                               const json_t *value)
{
    const struct label_dictionary_entry *word =
        label_dictionary_find_entry(p->execution->dictionary, bytes_str(name));
    json_t *one = flow_runner_describe_field(p, name, value), *expected = json_array();
    if (json_is_string(value)) json_array_append(expected, (json_t *)(uintptr_t)value);
    for (const struct yaml_node *m = word == NULL || word->codes == NULL ? NULL
                                                                         : word->codes->first;
         m != NULL; m = m->next)
        json_array_append_new(expected, json_of_bytes(m->key.n > 0 ? m->key : m->text));
    json_object_set_new(one, "expected", expected);
    return one;
}

/* Splits a list of alternative labels such as "A|B", and adds at most max_count of them to `names`.
 * For a step that waits for a text, max_count is 1, because the further alternatives are the
 * website's failure messages. Variables and CSS selectors are skipped, since they have no
 * synonyms. */
static void add_alternative_labels(const struct flow_runner *p, struct bytes alternatives,
                                   size_t max_count, json_t *names)
{
    for (size_t at = 0, n = 0; at < alternatives.n && n < max_count; n++) {
        const struct bytes        rest = bytes_slice(alternatives, at, alternatives.n);
        const struct bytes        one = bytes_slice(rest, 0, bytes_find(rest, '|'));
        DEFER(json_unref) json_t *text = json_of_bytes(one);
        const char               *name = json_string_value(text);
        if (name != NULL && strstr(name, "${") == NULL && !bytes_starts(one, BYTES_LIT("css=")))
            json_array_append_new(names, describe_field_for_label_search(p, name, NULL));
        at += one.n + 1;
    }
}

static json_t *describe_labels_that_step_needs(const struct flow_runner *p,
                                               const struct flow_action *a)
{
    json_t     *names = json_array(), *value;
    const char *name;
    size_t      i;
    if (a->verb == VERB_IF)
        add_alternative_labels(p, json_member_bytes(a->argument, "能点"), SIZE_MAX, names);
    else if (a->verb == VERB_ASK)
        add_alternative_labels(p, json_member_bytes(a->options, "图"), 1, names);
    else if (json_is_string(a->argument))
        add_alternative_labels(p, a->raw_argument, a->verb == VERB_WAIT ? 1 : SIZE_MAX, names);
    else if (json_is_array(a->argument)) {
        json_array_foreach(a->argument, i, value) {
            name = json_string_value(value);
            const json_t *is = json_object_get(json_object_get(a->options, "核对"), name);
            if (name != NULL)
                json_array_append_new(names, describe_field_for_label_search(p, name, is));
        }
    } else {
        json_object_foreach(a->argument, name, value) {
            /* The value to be typed helps to identify the form field whose label is missing. Login
             * values are withheld, because they must not appear in questions to staff. */
            const json_t *clue = a->verb == VERB_FORM && !p->is_signing_in ? value : NULL;
            if (a->verb == VERB_UPLOAD || !(json_is_array(value) || json_is_object(value)))
                json_array_append_new(names, describe_field_for_label_search(p, name, clue));
        }
    }
    return names;
}

static json_t *list_all_labels_and_synonyms(const struct label_dictionary *w)
{
    json_t *all = json_array();
    for (size_t i = 0; w != NULL && i < label_dictionary_entry_count(w); i++) {
        DEFER(json_unref) json_t *names =
            label_dictionary_list_synonyms(w, label_dictionary_entry_at(w, i)->name);
        json_array_extend(all, names);
    }
    return all;
}

static json_t *build_label_search_options(const struct flow_runner *p, const struct flow_action *a,
                                          enum label_search_timing when)
{
    json_t    *near = json_object_get(a->options, "在");
    json_t    *codes = flow_look_up_variable(p->vars, BYTES_LIT("会话.代码表"));
    /* Tell the script in the page when this step must not submit anything. Otherwise it might
     * suggest a submit button as the replacement for a missing "next page" button. */
    const bool may_not_submit = p->execution->flow->purpose != FLOW_COLLECT &&
                                !p->has_begun_once_only_step && !p->is_signing_in;
    json_t    *options = JSON_OBJECT_OF(
        PUT("sort", element_type_names[a->verb]),
        PUT("names", describe_labels_that_step_needs(p, a)),
        PUT("people", json_incref(p->texts_to_mask)),
        PUT_IF_ANY("codes", json_incref(json_is_array(codes) ? codes : NULL)),
        PUT_IF_ANY("home", json_member_as_const(p->execution->account, "地址")),
        PUT("isPatient", (bool)(when == LABEL_SEARCH_BEFORE_STEP)),
        PUT("hasFailed", (bool)(when == LABEL_SEARCH_AFTER_FAILURE)),
        PUT("isFile", (bool)(a->verb == VERB_DOWNLOAD)), PUT("mayNotSubmit", may_not_submit));
    if (near != NULL)
        json_object_set_new(options, "near",
                            json_is_array(near) ? json_incref(near) : json_pack("[O]", near));
    if (a->verb == VERB_TABLE &&
        (when == LABEL_SEARCH_AFTER_FAILURE || p->execution->callbacks->label_prompt != NULL))
        json_object_set_new(options, "next", describe_field_for_label_search(p, "下一页", NULL));
    if (!json_is_string(a->argument) && a->verb != VERB_IF) return options;
    json_object_set_new(options, "known", list_all_labels_and_synonyms(p->execution->dictionary));
    if (a->verb == VERB_WAIT)
        json_object_set_new(
            options, "any",
            label_dictionary_list_synonyms(p->execution->dictionary,
                                           bytes_str(json_string_value(a->argument))));
    return options;
}

/* A step that downloads a table's files needs the table before any link in it. */
static enum gz_err find_missing_heading(struct flow_runner *p, const struct flow_action *a,
                                        json_t *heading, json_t **found)
{
    DEFER(json_unref) json_t *columns = json_pack("[O]", heading);
    DEFER(json_unref) json_t *surveyed = NULL;
    const struct flow_action  table = {.verb = VERB_TABLE, .line = a->line, .argument = columns};
    TRY(flow_find_labels_missing_on_page(p, &table, LABEL_SEARCH_AFTER_FAILURE, &surveyed));
    if (json_array_size(json_object_get(surveyed, "lacks")) > 0) *found = json_incref(surveyed);
    return GZ_OK;
}

enum gz_err flow_find_labels_missing_on_page(struct flow_runner *p, const struct flow_action *a,
                                             enum label_search_timing when, json_t **found)
{
    DEFER(buf_fini) struct buf none = {0};
    *found = NULL;
    json_t    *heading = json_object_get(a->options, "列表");
    /* A list without rows has no link, and rightly so. */
    const bool may_be_empty = heading != NULL && when != LABEL_SEARCH_AFTER_FAILURE;
    if (element_type_names[a->verb] == NULL || may_be_empty) return GZ_OK;
    if (heading != NULL) TRY(find_missing_heading(p, a, heading, found));
    if (*found != NULL) return GZ_OK;
    DEFER(json_unref) json_t *options = build_label_search_options(p, a, when);
    if (json_array_size(json_object_get(options, "names")) == 0) return GZ_OK;
    const unsigned    wait_ms = when == LABEL_SEARCH_BEFORE_STEP ? flow_action_timeout_ms(a) : 0;
    const enum gz_err e =
        browser_run_page_action(p->execution->browser, "survey", options, wait_ms, found, &none);
    if (e == GZ_MISSING && when == LABEL_SEARCH_BEFORE_STEP)
        return flow_find_labels_missing_on_page(p, a, LABEL_SEARCH_NOW, found);
    /* An error on the page is ignored while looking for missing labels, because the flow step will
     * run into the same error and report it. */
    return e == GZ_MISSING || e == GZ_MALFORMED ? GZ_OK : e;
}
