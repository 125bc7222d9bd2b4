#include "robot/flow_website_form_draft.h"

#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { BOX_PAGES_MAX = 50, STEPS_MAX = 20, LINES_MAX = 200, LOAD_MS = 30000 };
/* How many form pages the robot searches for the number of a draft saved by the website. Some
 * websites show the number only on the second page. Numbers on later pages are unrelated. */
enum { NUMBERED_PAGES = 2 };

static json_t *synonyms_of_name(const struct flow_runner *p, const char *name)
{
    return label_dictionary_list_synonyms(p->execution->dictionary, bytes_str(name));
}

static enum gz_err click_button_if_present(struct flow_runner *p, const char *name, bool *was_there,
                                           struct buf *why)
{
    DEFER(json_unref) json_t *options = json_pack("{s:o}", "words", synonyms_of_name(p, name));
    DEFER(json_unref) json_t *found = NULL;
    TRY(flow_runner_run_page_action(p, "clickIfThere", options, FLOW_WAIT_MS, &found, why));
    *was_there = json_object_get(found, "point") != NULL;
    return GZ_OK;
}

static enum gz_err remember_web_form_draft_number_and_labels(struct flow_runner *p, struct buf *why)
{
    const bool                is_first = p->draft_number_pages_left == NUMBERED_PAGES;
    DEFER(json_unref) json_t *open = NULL;
    DEFER(json_unref) json_t *options =
        json_pack("{s:O*}", "known", is_first ? NULL : json_object_get(p->draft, "marks"));
    TRY(flow_runner_run_page_action(p, "draft", options, FLOW_WAIT_MS, &open, why));
    if (is_first) {
        json_object_set(p->draft, "labels", json_object_get(open, "labels"));
        json_object_set_new(p->draft, "names", json_object());
    }
    json_object_set(p->draft, "marks", json_object_get(open, "marks"));
    p->draft_number_pages_left--;
    return GZ_OK;
}

enum gz_err flow_draft_remember_form_contents(struct flow_runner *p, const struct flow_action *a,
                                              json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *before = json_deep_copy(p->draft);
    const char               *name;
    json_t                   *value;
    if (p->draft_number_pages_left > 0) TRY(remember_web_form_draft_number_and_labels(p, why));
    json_object_foreach(a->argument, name, value) {
        if (json_is_string(value))
            json_object_set_new(json_object_get(p->draft, "names"), name, json_true());
    }
    p->draft_variable = a->raw_argument;
    *answer = json_boolean(!json_equal(before, p->draft));
    return GZ_OK;
}

enum gz_err flow_draft_clear_obsolete_fields(const struct flow_runner *p,
                                             const struct flow_action *a, json_t *fields)
{
    const char *name;
    json_t     *value;
    if (p->draft_variable.n == 0 || !bytes_eq(p->draft_variable, a->raw_argument)) return GZ_OK;
    json_object_foreach(json_object_get(p->draft, "names"), name, value) {
        if (json_object_get(a->argument, name) != NULL) continue;
        json_t *field = flow_runner_describe_field(p, name, NULL);
        json_object_set_new(field, "isGone", json_true());
        TRY(json_append(fields, field));
    }
    return GZ_OK;
}

/* --- Finding the saved draft on the website --------------------------------------------------- */

/* Looks for the draft on this page, and then on each page of the 草稿箱 (drafts list). */
static enum gz_err find_and_open_saved_draft(struct flow_runner *p, const struct flow_action *a,
                                             bool *is_open, struct buf *why)
{
    DEFER(json_unref) json_t *before = NULL;
    DEFER(json_unref) json_t *options =
        json_pack("{s:o, s:O}", "words", synonyms_of_name(p, json_string_value(a->argument)),
                  "marks", json_object_get(p->draft, "marks"));
    bool has_moved = true;
    for (int page = 0; page < BOX_PAGES_MAX && has_moved; page++) {
        DEFER(json_unref) json_t *found = NULL;
        TRY(flow_runner_run_page_action(p, "ownDraft", options, LOAD_MS, &found, why));
        *is_open = json_member_bool(found, "isFound");
        if (*is_open || (page > 1 && json_equal(before, json_object_get(found, "sign")))) break;
        json_decref(before);
        before = json_incref(json_object_get(found, "sign"));
        if (page == 0) TRY(click_button_if_present(p, "草稿箱", &has_moved, why));
        if (page > 0 || !has_moved) TRY(click_button_if_present(p, "下一页", &has_moved, why));
    }
    return GZ_OK;
}

/* Goes back to the first page of a multi-page form. The robot fills in all pages again, because the
 * bank may have edited the suit since the website saved the draft. */
static enum gz_err return_to_first_form_page(struct flow_runner *p, struct buf *why)
{
    DEFER(json_unref) json_t *options =
        json_pack("{s:O}", "labels", json_object_get(p->draft, "labels"));
    bool has_moved = true;
    for (int step = 0; step < STEPS_MAX && has_moved; step++) {
        DEFER(json_unref) json_t *found = NULL;
        TRY(flow_runner_run_page_action(p, "isFirstStep", options, LOAD_MS, &found, why));
        if (json_member_bool(found, "isIt")) return GZ_OK;
        TRY(click_button_if_present(p, "上一步", &has_moved, why));
    }
    return refuse(why, GZ_CONFLICT,
                  "机器人上次留下的草稿无法返回第一步，其中可能有过时的内容："
                  "请登录网站删除该草稿，再重新开始");
}

enum gz_err flow_draft_reopen_on_website(struct flow_runner *p, const struct flow_action *a,
                                         json_t **answer, struct buf *why)
{
    bool is_open = false;
    /* A form draft saved on the website is reopened only if its number and the labels on its first
     * page are known. The robot needs those labels to recognise the first page. */
    if (json_array_size(json_object_get(p->draft, "marks")) > 0 &&
        json_array_size(json_object_get(p->draft, "labels")) > 0)
        TRY(find_and_open_saved_draft(p, a, &is_open, why));
    if (is_open) TRY(return_to_first_form_page(p, why));
    p->draft_number_pages_left = is_open ? 0 : NUMBERED_PAGES;
    *answer = json_boolean(is_open);
    return GZ_OK;
}

enum gz_err flow_empty_all_lists_in_web_form(struct flow_runner *p, const struct flow_action *a,
                                             json_t **, struct buf                           *why)
{
    DEFER(json_unref) json_t *options = json_pack(
        "{s:o, s:o, s:[O*], s:O*}", "words", synonyms_of_name(p, json_string_value(a->argument)),
        "yes", synonyms_of_name(p, "确定"), "keep", json_object_get(a->options, "留下"), "gone",
        json_object_get(a->options, "不剩"));
    for (json_int_t before = LINES_MAX;;) {
        DEFER(json_unref) json_t *found = NULL;
        TRY(flow_runner_run_page_action(p, "emptying", options, LOAD_MS, &found, why));
        const json_t *left = json_object_get(found, "left");
        if (!json_is_integer(left)) break;
        if (json_integer_value(left) == 0) return GZ_OK;
        if (json_integer_value(left) >= before) break;
        before = json_integer_value(left);
    }
    return refuse(
        why, GZ_CONFLICT,
        "草稿中原有的被告或材料无法删除，再添加将导致重复：请登录网站删除该草稿，再重新开始");
}
