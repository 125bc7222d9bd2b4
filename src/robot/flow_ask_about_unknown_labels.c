#include "robot/flow_ask_about_unknown_labels.h"

#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Asks the user which label on the web page corresponds to each label that the robot could not
 * find. Stops at the first match, because a match changes the best suggestions for the remaining
 * labels. */
static enum gz_err learn_one_label(struct flow_runner *p, const struct flow_action *a,
                                   const json_t                  *missing_labels,
                                   enum flow_label_prompt_result *result)
{
    const struct flow_label_prompt *teacher = p->execution->callbacks->label_prompt;
    *result = LABEL_PROMPT_NO_MATCH;
    for (size_t i = 0; i < json_array_size(missing_labels) && *result == LABEL_PROMPT_NO_MATCH; i++)
        TRY(teacher->choose(teacher->ctx, a->line, json_array_get(missing_labels, i), result));
    return GZ_OK;
}

/* Fills in only the form fields whose labels are known for certain. A choice in a form can reveal
 * more fields, and the person must be asked about those before anything is typed into them. */
static enum gz_err fill_recognised_fields(struct flow_runner *p, const struct flow_action *a,
                                          const json_t *field_names)
{
    DEFER(buf_fini) struct buf none = {0};
    DEFER(json_unref) json_t  *options = json_pack("{s:[], s:b}", "fields", "all", false);
    JSON_EACH(item, field_names) {
        const char *name = json_string_value(item);
        json_array_append_new(
            json_object_get(options, "fields"),
            flow_runner_describe_field(p, name, json_object_get(a->argument, name)));
    }
    const enum gz_err e =
        flow_runner_run_page_action(p, "fill", options, FLOW_WAIT_MS, NULL, &none);
    /* Only fatal errors are returned. The flow step that runs next will report any others. */
    return e == GZ_IO || e == GZ_BUSY || e == GZ_MEMORY ? e : GZ_OK;
}

enum gz_err flow_ask_about_unknown_labels(struct flow_runner *p, const struct flow_action *a,
                                          enum label_search_timing when, bool *has_learned_label)
{
    size_t filled = 0;
    *has_learned_label = false;
    for (;;) {
        DEFER(json_unref) json_t     *found = NULL;
        enum flow_label_prompt_result lesson;
        TRY(flow_find_labels_missing_on_page(p, a, when, &found));
        TRY(learn_one_label(p, a, json_object_get(found, "lacks"), &lesson));
        *has_learned_label |= lesson == LABEL_PROMPT_LEARNED;
        if (when == LABEL_SEARCH_BEFORE_STEP) when = LABEL_SEARCH_NOW;
        if (lesson != LABEL_PROMPT_NO_MATCH) continue;
        const json_t *sure = json_object_get(found, "sure");
        if (json_array_size(sure) <= filled) return GZ_OK;
        filled = json_array_size(sure);
        TRY(fill_recognised_fields(p, a, sure));
    }
}
