/* Carries out each type of flow step in the browser. */
#include <string.h>
#include <time.h>

#include "base/refusal.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_download_step.h"
#include "robot/flow_website_form_draft.h"
#include "robot/flow_missing_label_report.h"
#include "robot/flow_ask_about_unknown_labels.h"
#include "robot/flow_runner_internal.h"
#include "robot/flow_page_value_extraction.h"
#include "robot/flow_file_upload_step.h"
#include "robot/flow_variable_expansion.h"
#include "robot/website_url_origins.h"

enum {
    PAGES_MAX = 500,
    SAME_PAGE_MS = 6000,
    AGAIN_MS = 4000,
    REVEAL_MS = 30000,
};

typedef enum gz_err (*flow_action_handler)(struct flow_runner *p, const struct flow_action *a,
                                           json_t **answer, struct buf *why);

static json_t *look_up_label_synonyms(const struct flow_runner *p, const json_t *labels)
{
    return label_dictionary_list_synonyms(p->execution->dictionary, json_string_bytes(labels));
}

/* Opens a URL, which must belong to the website of the robot's account. */
static enum gz_err do_open_url_step(struct flow_runner *p, const struct flow_action *a, json_t **,
                                    struct buf *why)
{
    DEFER(buf_fini) struct buf url = {0};
    const struct bytes home = json_string_bytes(json_object_get(p->execution->account, "地址"));
    const struct bytes wanted = json_string_bytes(a->argument), origin = url_origin_part(home);
    if (bytes_eq(wanted, BYTES_LIT("首页"))) TRY(buf_add(&url, home));
    else if (bytes_starts(wanted, BYTES_LIT("/"))) {
        TRY(buf_add(&url, origin));
        TRY(buf_add(&url, wanted));
    } else if (bytes_starts(wanted, origin) && wanted.n > origin.n && wanted.p[origin.n] == '/')
        TRY(buf_add(&url, wanted));
    else {
        return refuse(why, GZ_CONFLICT, "该网址不属于本系统");
    }
    TRY(buf_add_byte(&url, 0));
    return browser_open_url(p->execution->browser, (const char *)url.p, why);
}

/* Returns the value as a JSON array (a new reference): NULL gives an empty array, a single value
 * gives an array of one, and an array is returned as it is. */
static json_t *wrap_in_json_array(json_t *value)
{
    if (value == NULL) return json_array();
    return json_is_array(value) ? json_incref(value) : json_pack("[O]", value);
}

/* The option 不猜测 (do not guess) makes a step take its texts literally. */
static bool is_strict(const struct flow_action *a)
{
    return json_object_get(a->options, "不猜测") != NULL;
}

static json_t *build_click_options(const struct flow_runner *p, const struct flow_action *a)
{
    return json_pack("{s:o, s:o, s:O*, s:b}", "words", look_up_label_synonyms(p, a->argument),
                     "near", wrap_in_json_array(json_object_get(a->options, "在")), "over",
                     json_object_get(a->options, "悬停"), "isStrict", is_strict(a));
}

/* Opens each menu listed in the step's option 悬停 (hover), by hovering over them in turn. */
static enum gz_err hover_to_open_menus(struct flow_runner *p, const struct flow_action *a,
                                       struct buf *why)
{
    JSON_EACH(head, json_object_get(a->options, "悬停")) {
        DEFER(json_unref) json_t *options =
            json_pack("{s:o}", "words", look_up_label_synonyms(p, head));
        TRY(flow_runner_run_page_action(p, "hover", options, flow_action_timeout_ms(a), NULL, why));
    }
    return GZ_OK;
}

void flow_runner_forget_last_click(struct flow_runner *p)
{
    json_decref(p->last_click);
    p->last_click = NULL;
}

static enum gz_err do_click_step(struct flow_runner *p, const struct flow_action *a, json_t **,
                                 struct buf *why)
{
    DEFER(json_unref) json_t *options = build_click_options(p, a);
    TRY(hover_to_open_menus(p, a, why));
    TRY(flow_runner_run_page_action(p, "click", options, flow_action_timeout_ms(a), NULL, why));
    flow_runner_forget_last_click(p);
    if (!p->has_begun_once_only_step) p->last_click = json_incref(options);
    return GZ_OK;
}

/* Reads content that the previous click should have loaded. If it does not appear soon, repeats
 * that click, which the page may have ignored or overridden. */
static enum gz_err read_page_retrying_last_click(struct flow_runner *p, const char *action_name,
                                                 const json_t *options, unsigned wait_ms,
                                                 json_t **found, struct buf *why)
{
    const unsigned    first = wait_ms < AGAIN_MS ? wait_ms : AGAIN_MS;
    const size_t      why_length = why->n;
    const enum gz_err e = flow_runner_run_page_action(p, action_name, options, first, found, why);
    if (e != GZ_MISSING || first == wait_ms) return e;
    why->n = why_length;
    if (p->last_click != NULL) {
        json_object_set_new(p->last_click, "isAgain", json_true());
        const enum gz_err clicked =
            flow_runner_run_page_action(p, "click", p->last_click, AGAIN_MS, NULL, why);
        if (clicked != GZ_MISSING) TRY(clicked);
        /* Discard the error message of the repeated click. A missing button is no error here,
         * because it shows that the first click worked. */
        why->n = why_length;
    }
    return flow_runner_run_page_action(p, action_name, options, wait_ms - first, found, why);
}

static enum gz_err do_select_table_row_step(struct flow_runner *p, const struct flow_action *a,
                                            json_t **, struct buf                           *why)
{
    DEFER(json_unref) json_t *options =
        json_pack("{s:o, s:b}", "near", wrap_in_json_array(a->argument), "isStrict", is_strict(a));
    return flow_runner_run_page_action(p, "tick", options, flow_action_timeout_ms(a), NULL, why);
}

static enum gz_err do_accept_terms_step(struct flow_runner *p, const struct flow_action *a,
                                        json_t **, struct buf                           *why)
{
    DEFER(json_unref) json_t *options =
        json_pack("{s:o}", "words", look_up_label_synonyms(p, a->argument));
    return flow_runner_run_page_action(p, "agree", options, flow_action_timeout_ms(a), NULL, why);
}

static enum gz_err do_wait_for_text_step(struct flow_runner *p, const struct flow_action *a,
                                         json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *options =
        json_pack("{s:o}", "words", look_up_label_synonyms(p, a->argument));
    *answer = json_true();
    return flow_runner_run_page_action(p, "wait", options, flow_action_timeout_ms(a), NULL, why);
}

enum gz_err flow_runner_sleep(const struct flow_runner *p, unsigned seconds)
{
    const struct flow_callbacks *host = p->execution->callbacks;
    for (uint64_t tenth = 0; tenth < 10 * (uint64_t)seconds; tenth++) {
        const struct timespec t = {0, 100 * 1000 * 1000};
        if (host->should_continue != NULL && !host->should_continue(host->ctx)) return GZ_BUSY;
        (void)nanosleep(&t, NULL);
    }
    return GZ_OK;
}

static enum gz_err do_pause_step(struct flow_runner *p, const struct flow_action *a, json_t **,
                                 struct buf *)
{
    uint64_t seconds = (uint64_t)json_integer_value(a->argument);
    if (json_is_string(a->argument))
        TRY(text_to_u64(json_string_bytes(a->argument), INT32_MAX, &seconds));
    return flow_runner_sleep(p, (unsigned)seconds);
}

static enum gz_err do_close_other_windows_step(struct flow_runner *p, const struct flow_action *,
                                               json_t **, struct buf *)
{
    return browser_close_other_windows(p->execution->browser);
}

static enum gz_err do_browser_back_step(struct flow_runner *p, const struct flow_action *,
                                        json_t **, struct buf *why)
{
    return browser_back(p->execution->browser, why);
}

/* Evaluates one page condition: {"看到": names} (visible), {"没看到": names} (not visible) or
 * {"能点": names} (clickable). */
static enum gz_err evaluate_page_condition(struct flow_runner *p, const struct flow_action *a,
                                           json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *seen = NULL;
    const char               *key = json_object_iter_key(json_object_iter(a->argument));
    const bool                is_button = strcmp(key, "能点") == 0;
    json_t *synonyms = look_up_label_synonyms(p, json_object_get(a->argument, key));
    DEFER(json_unref) json_t *options =
        is_button ? json_pack("{s:o}", "words", synonyms) : json_pack("{s:[o]}", "any", synonyms);
    TRY(flow_runner_run_page_action(p, is_button ? "has" : "see", options, 0, &seen, why));
    const bool is_there = json_member_int(seen, "seen") >= 0;
    *answer = json_boolean(is_there == (strcmp(key, "没看到") != 0));
    return GZ_OK;
}

static json_t *describe_fields_to_fill(const struct flow_runner *p, json_t *map)
{
    json_t     *fields = json_array(), *value;
    const char *name;
    json_object_foreach(map, name, value) {
        if (!json_is_object(value) && !json_is_array(value))
            json_array_append_new(fields, flow_runner_describe_field(p, name, value));
    }
    return fields;
}

static enum gz_err fill_form_fields(struct flow_runner *p, const struct flow_action *a,
                                    bool requires_all_fields, struct buf *why)
{
    DEFER(json_unref) json_t *filled = NULL;
    DEFER(json_unref) json_t *options =
        json_pack("{s:o, s:b, s:b}", "fields", describe_fields_to_fill(p, a->argument), "all",
                  requires_all_fields, "isStrict", is_strict(a));
    if (!requires_all_fields)
        TRY(flow_draft_clear_obsolete_fields(p, a, json_object_get(options, "fields")));
    TRY(flow_runner_run_page_action(p, "fill", options, flow_action_timeout_ms(a), &filled, why));
    flow_runner_watch_for_rejected_password(p, json_object_get(filled, "hints"));
    const json_t *unknown = json_object_get(filled, "unknown");
    JSON_EACH(item, unknown)
        json_array_append_new(p->out->unparsed_values,
                              json_pack("{s:O, s:i}", "label", item, "line", (int)a->line));
    if (json_array_size(unknown) > 0) TRY(flow_record_missing_labels(p, a));
    const json_t *faults = json_object_get(filled, "faults");
    for (size_t i = 0; i < json_array_size(faults); i++)
        TRY(buf_addf(why, "%s%s", i == 0 ? "" : "；",
                     json_string_value(json_array_get(faults, i))));
    return json_array_size(faults) > 0 ? GZ_CONFLICT : GZ_OK;
}

static enum gz_err do_fill_all_fields_step(struct flow_runner *p, const struct flow_action *a,
                                           json_t **, struct buf                           *why)
{
    return fill_form_fields(p, a, true, why);
}

static enum gz_err do_fill_matching_fields_step(struct flow_runner *p, const struct flow_action *a,
                                                json_t **, struct buf *why)
{
    return fill_form_fields(p, a, false, why);
}

/* Fails if a dialog appeared since the last step, or if the page shows error text in red. */
static enum gz_err do_check_page_errors_step(struct flow_runner *p, const struct flow_action *a,
                                             json_t **, struct buf                           *why)
{
    DEFER(json_unref) json_t *found = NULL;
    TRY(flow_runner_run_page_action(p, "faults", NULL, 0, &found, why));
    const json_t *dialog_text = json_object_get(p->vars, "提示");
    const json_t *faults = json_object_get(found, "faults");
    if (json_string_length(dialog_text) == 0 && json_array_size(faults) == 0) return GZ_OK;
    TRY(flow_append_value_as_text(a->argument, why));
    TRY(buf_add_str(why, "："));
    TRY(flow_append_value_as_text(dialog_text, why));
    JSON_EACH(fault, faults) TRY(buf_addf(why, " %s", json_string_value(fault)));
    return GZ_CONFLICT;
}

/* Builds the JSON options for reading fields from a web page: the fields to look for, and how many
 * of them must be found. The default is half; the step's option 至少 (at least) overrides it. */
static json_t *build_page_read_options(const struct flow_runner *p, const struct flow_action *a)
{
    json_t       *names = json_array();
    const size_t  n = json_array_size(a->argument);
    uint64_t      least = (n + 1) / 2;
    const json_t *min_count_option = json_object_get(a->options, "至少");
    const json_t *must = json_object_get(a->options, "必有");
    const json_t *same = json_object_get(a->options, "核对");
    const json_t *labels = json_object_get(a->options, "标签");
    for (size_t i = 0; i < n; i++) {
        const json_t *name = json_array_get(a->argument, i);
        json_t       *is = json_object_get(same, json_string_value(name));
        json_t       *one = flow_runner_describe_field(p, json_string_value(name), NULL);
        if (is != NULL || json_array_contains(must, name))
            json_object_set_new(one, "must", json_true());
        if (is != NULL) json_object_set(one, "is", is);
        json_t *label = json_object_get(labels, json_string_value(name));
        if (label != NULL) json_object_set_new(one, "label", json_incref(label));
        json_array_append_new(names, one);
    }
    if (min_count_option != NULL)
        (void)!text_to_u64(json_string_bytes(min_count_option), n, &least);
    return json_pack("{s:o, s:I, s:I}", "names", names, "least", (json_int_t)least, "turn",
                     (json_int_t)clock_monotonic_ms());
}

static enum gz_err do_read_fields_step(struct flow_runner *p, const struct flow_action *a,
                                       json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *options = build_page_read_options(p, a);
    DEFER(json_unref) json_t *found = NULL;
    const json_t             *reason = json_object_get(a->options, "看明文");
    TRY(read_page_retrying_last_click(p, "fields", options, flow_action_timeout_ms(a), &found,
                                      why));
    /* If the step asks for it, read the fields again with their masked values revealed. Values are
     * revealed one by one, so this read has a longer timeout. */
    if (reason != NULL) {
        json_decref(found);
        found = NULL;
        json_object_set_new(options, "reveal", look_up_label_synonyms(p, reason));
        TRY(flow_runner_run_page_action(p, "fields", options, REVEAL_MS, &found, why));
    }
    if (json_array_size(json_object_get(found, "fields")) < json_array_size(a->argument))
        TRY(flow_record_missing_labels(p, a));
    return flow_extract_page_field_values(p, a, found, answer, why);
}

/* Reads the rows that the table draws now. When the wait is over, the page script is asked once
 * more, because only then can it tell a table that has ended from one that a request has spoilt. A
 * spoilt table fails as the site does, so that the run signs in again and reads a fresh page. */
static enum gz_err read_drawn_rows(struct flow_runner *p, const struct flow_action *a,
                                   const json_t *options, json_t **found, struct buf *why)
{
    const size_t why_length = why->n;
    enum gz_err  e =
        json_object_get(options, "seen") == NULL
            ? read_page_retrying_last_click(p, "table", options, flow_action_timeout_ms(a), found,
                                            why)
            : flow_runner_run_page_action(p, "table", options, SAME_PAGE_MS, found, why);
    if (e == GZ_MISSING) {
        DEFER(json_unref) json_t *late = flow_runner_build_script_options(p, options);
        json_object_set_new(late, "isLate", json_true());
        why->n = why_length;
        e = browser_run_page_action(p->execution->browser, "table", late, 0, found, why);
    }
    TRY(e);
    const char *reason = json_member_str(*found, "refused");
    p->is_table_spoilt = *reason != 0;
    return p->is_table_spoilt ? refuse(why, GZ_MALFORMED, reason) : GZ_OK;
}

/* Clicks on the pager's button, where the table has one. */
static enum gz_err turn_page(struct flow_runner *p, const json_t *part, struct buf *why)
{
    json_t *point = json_object_get(part, "next");
    if (!json_is_object(point)) return GZ_OK;
    DEFER(json_unref) json_t *there = json_pack("{s:O}", "point", point);
    return flow_runner_run_page_action(p, "at", there, FLOW_WAIT_MS, NULL, why);
}

enum gz_err flow_runner_walk_table(struct flow_runner *p, const struct flow_action *a,
                                   json_t *options, const struct flow_table_visitor *v,
                                   struct buf *why)
{
    json_object_set_new(
        options, "next",
        label_dictionary_list_synonyms(p->execution->dictionary, BYTES_LIT("下一页")));
    json_object_set_new(options, "isTrusting",
                        json_boolean(json_object_get(a->options, "不查请求") != NULL));
    json_object_set_new(options, "asksNothing",
                        json_boolean(json_object_get(a->options, "数据随页面") != NULL));
    json_object_set_new(options, "isOptional",
                        json_boolean(json_object_get(a->options, "可没有") != NULL));
    for (int parts = 0; parts < PAGES_MAX; parts++) {
        DEFER(json_unref) json_t *part = NULL;
        DEFER(json_unref) json_t *moved = NULL;
        TRY(read_drawn_rows(p, a, options, &part, why));
        TRY(v->visit(v->ctx, part, json_is_object(json_object_get(options, "anchor")), why));
        json_t *progress = json_object_get(part, "progress");
        if (!json_is_object(progress)) return GZ_OK;
        /* The visitor's clicks may have scrolled the pager's button elsewhere. */
        if (v->clicks && json_is_object(json_object_get(part, "next")))
            TRY(read_drawn_rows(p, a, options, &moved, why));
        json_object_update(options, progress);
        TRY(turn_page(p, moved == NULL ? part : moved, why));
    }
    return refusef(why, GZ_CONFLICT, "表格超过 %d 页，请先在系统中缩小查询范围", PAGES_MAX);
}

static enum gz_err keep_rows(void *pages, const json_t *part, bool, struct buf *)
{
    return json_append(pages, json_incref((json_t *)(uintptr_t)part));
}

static enum gz_err do_read_table_step(struct flow_runner *p, const struct flow_action *a,
                                      json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *options = build_page_read_options(p, a);
    DEFER(json_unref) json_t *pages = json_array();
    TRY(flow_runner_walk_table(
        p, a, options, &(struct flow_table_visitor){.visit = keep_rows, .ctx = pages}, why));
    why->n = 0;
    const json_t *heads = json_object_get(json_array_get(pages, 0), "heads");
    if (json_object_size(heads) < json_array_size(a->argument))
        TRY(flow_record_missing_labels(p, a));
    return flow_extract_page_table_rows(p, a, pages, answer, why);
}

static enum gz_err do_download_step(struct flow_runner *p, const struct flow_action *a,
                                    json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *options = build_click_options(p, a);
    TRY(hover_to_open_menus(p, a, why));
    return flow_download_files(p, a, options, answer, why);
}

static enum gz_err do_ask_person_step(struct flow_runner *p, const struct flow_action *a,
                                      json_t **answer, struct buf *why)
{
    DEFER(buf_fini) struct buf   png = {0}, reply = {0};
    const json_t                *beside = json_object_get(a->options, "图");
    const struct flow_callbacks *host = p->execution->callbacks;
    if (beside != NULL) {
        DEFER(json_unref) json_t *options =
            json_pack("{s:o}", "words", look_up_label_synonyms(p, beside));
        TRY(flow_runner_run_page_action(p, "picture", options, FLOW_WAIT_MS, NULL, why));
        TRY(browser_element_screenshot(p->execution->browser, &png));
    }
    if (host->ask_person == NULL)
        return refuse(why, GZ_CONFLICT, "该步骤需人工应答，但当前无人可应答");
    const enum gz_err e =
        host->ask_person(host->ctx, json_string_value(a->argument), buf_bytes(&png), &reply);
    if (e == GZ_BUSY) (void)buf_add_str(why, "无人应答");
    TRY(e);
    *answer = json_of_bytes(buf_bytes(&reply));
    return *answer == NULL ? GZ_MALFORMED : GZ_OK;
}

static enum gz_err do_screenshot_step(struct flow_runner *p, const struct flow_action *a, json_t **,
                                      struct buf *)
{
    int64_t number = 0;
    return flow_runner_take_screenshot(p, json_string_value(a->argument), &number);
}

static const flow_action_handler handlers[FLOW_VERBS_N] = {
    [VERB_OPEN] = do_open_url_step,
    [VERB_CLICK] = do_click_step,
    [VERB_FILL] = do_fill_all_fields_step,
    [VERB_FORM] = do_fill_matching_fields_step,
    [VERB_TICK] = do_select_table_row_step,
    [VERB_AGREE] = do_accept_terms_step,
    [VERB_WAIT] = do_wait_for_text_step,
    [VERB_PAUSE] = do_pause_step,
    [VERB_READ] = do_read_fields_step,
    [VERB_TABLE] = do_read_table_step,
    [VERB_DOWNLOAD] = do_download_step,
    [VERB_UPLOAD] = flow_run_file_upload_step,
    [VERB_NOTE_DRAFT] = flow_draft_remember_form_contents,
    [VERB_FIND_DRAFT] = flow_draft_reopen_on_website,
    [VERB_EMPTY] = flow_empty_all_lists_in_web_form,
    [VERB_FAULTS] = do_check_page_errors_step,
    [VERB_PICTURE] = do_screenshot_step,
    [VERB_BACK] = do_browser_back_step,
    [VERB_CLOSE] = do_close_other_windows_step,
    [VERB_ASK] = do_ask_person_step,
    [VERB_IF] = evaluate_page_condition,
};

/* Runs a step in learning mode, in which a person identifies the page labels that the robot does
 * not know. Asks the person before the step, and again if the step fails, since the page may have
 * loaded late. */
static enum gz_err do_step_in_label_learning_mode(struct flow_runner       *p,
                                                  const struct flow_action *a, json_t **answer,
                                                  struct buf *why)
{
    bool is_taught;
    TRY(flow_ask_about_unknown_labels(p, a, LABEL_SEARCH_BEFORE_STEP, &is_taught));
    for (;;) {
        const enum gz_err e = handlers[a->verb](p, a, answer, why);
        if (e != GZ_MISSING || json_object_get(a->options, "可没有") != NULL) return e;
        TRY(flow_ask_about_unknown_labels(p, a, LABEL_SEARCH_AFTER_FAILURE, &is_taught));
        if (!is_taught) return e;
        why->n = 0;
    }
}

enum gz_err flow_runner_do_action(struct flow_runner *p, const struct flow_action *a,
                                  json_t **answer, struct buf *why)
{
    assert(handlers[a->verb] != NULL);
    flow_clear_old_missing_label_reports(p);
    const enum gz_err e = p->execution->callbacks->label_prompt != NULL
                              ? do_step_in_label_learning_mode(p, a, answer, why)
                              : handlers[a->verb](p, a, answer, why);
    if (e != GZ_MISSING) return e;
    if (json_object_get(a->options, "可没有") == NULL)
        TRY(flow_explain_missing_label_failure(p, a, why));
    else if (a->verb == VERB_READ || a->verb == VERB_TABLE) TRY(flow_record_missing_labels(p, a));
    return e;
}
