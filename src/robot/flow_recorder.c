#include <stdlib.h>
#include <string.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_read_step_descriptions.h"
#include "robot/flow_recorder_internal.h"

enum gz_err flow_recorder_new(const json_t *parameter_values, enum flow_purpose purpose,
                              struct flow_recorder **out)
{
    struct flow_recorder *r = calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    r->parameter_values = json_incref((json_t *)(uintptr_t)parameter_values);
    r->purpose = purpose;
    r->login = json_array();
    r->steps = json_array();
    r->per_session_steps = json_array();
    r->dropped_actions = json_array();
    r->built_in_flows = flow_describe_built_in_flows();
    r->pending_expiry_texts = json_object();
    r->harmless_expiry_texts = json_object();
    r->confirmed_expiry_texts = json_object();
    *out = r;
    return GZ_OK;
}

void flow_recorder_free(struct flow_recorder **r)
{
    if (*r == NULL) return;
    json_t *const held[] = {(json_t *)(uintptr_t)(*r)->parameter_values,
                            (*r)->login,
                            (*r)->steps,
                            (*r)->visible_data,
                            (*r)->upload_files,
                            (*r)->dropped_actions,
                            (*r)->dropped_click,
                            (*r)->per_session_steps,
                            (*r)->built_in_flows,
                            (*r)->sign_in_page_text,
                            (*r)->signed_in_labels,
                            (*r)->pending_expiry_texts,
                            (*r)->harmless_expiry_texts,
                            (*r)->confirmed_expiry_texts};
    for (size_t i = 0; i < COUNT_OF(held); i++) json_decref(held[i]);
    free((*r)->unmask_reason);
    free(*r);
    *r = NULL;
}

/* Remembers which fields and tables are readable on the page that the person is viewing. Reports
 * from the main window are ignored while the person works in another window. */
static enum gz_err record_visible_data(struct flow_recorder *r, const json_t *act)
{
    if (r->is_in_other_window && json_member_bool(act, "first")) return GZ_OK;
    r->is_in_other_window = json_is_false(json_object_get(act, "first"));
    json_decref(r->visible_data);
    r->visible_data = json_incref(json_object_get(act, "reads"));
    return GZ_OK;
}

/* --- Dropping recorded steps that led nowhere ------------------------------------------------- */

static bool has_read_or_upload_step_since(const struct flow_recorder *r, size_t from)
{
    for (size_t i = from; i < json_array_size(r->steps); i++)
        if (is_read_or_upload(json_array_get(r->steps, i))) return true;
    return false;
}

/* Returns true if both steps do the same thing to the same element. */
static bool is_same_step_action(const json_t *a, const json_t *b)
{
    static const char *const members[] = {"点击", "在", "填写", "选中", "@kind"};
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        const json_t *one = json_object_get(a, members[i]), *other = json_object_get(b, members[i]);
        if (one != other && !json_equal(one, other)) return false;
    }
    return true;
}

/* Returns true if the text is a variable, and so comes from the flow's parameters. */
static bool is_variable_reference(const char *text)
{
    return strncmp(text, "${", 2) == 0;
}

/* Drops the steps of an abandoned search when the person types into the same search field again. A
 * search counts as abandoned if no data was read after it, or if it used a fixed text while the new
 * search uses a script parameter. */
static void drop_abandoned_search(struct flow_recorder *r, const json_t *act)
{
    const char *name = json_member_str(act, "name");
    for (size_t i = 0; i < json_array_size(r->steps); i++) {
        const json_t *step = json_array_get(r->steps, i);
        const char   *before = json_member_str(json_object_get(step, "填写"), name);
        const json_t *kind = json_object_get(json_object_get(step, "@kind"), name);
        if (*before == 0 || !json_equal(kind, json_object_get(act, "kind"))) continue;
        if (has_read_or_upload_step_since(r, i) &&
            (is_variable_reference(before) ||
             !is_variable_reference(json_member_str(act, "value"))))
            continue;
        truncate_recorded_steps(r->steps, i + 1);
        return;
    }
}

static bool is_fill_or_select_step(const json_t *step)
{
    return json_object_get(step, "填写") != NULL || json_object_get(step, "选中") != NULL;
}

/* Drops an earlier recorded click that the person's new click corrects:
 * - If the new click is a repeat and no data was read in between, the earlier click and all later
 * steps are dropped.
 * - The same applies if the earlier click chose the wrong table row, and the new click chooses the
 * row named by a script parameter.
 * - If only fields were filled in between two equal clicks, just the first click is dropped. */
static void drop_click_superseded_by_new_one(struct flow_recorder *r, const json_t *click)
{
    const char *name = json_member_str(click, "点击"), *near = json_member_str(click, "在");
    const bool  is_of_flow = is_variable_reference(name) || is_variable_reference(near);
    size_t      typed = 0;
    for (size_t i = json_array_size(r->steps); *name != 0 && i > 0; i--) {
        const json_t *step = json_array_get(r->steps, i - 1);
        const size_t  since = json_array_size(r->steps) - i;
        const bool    is_other = !is_variable_reference(json_member_str(step, "点击")) &&
                                 !is_variable_reference(json_member_str(step, "在"));
        typed += is_fill_or_select_step(step) ? 1 : 0;
        if (!json_equal(json_object_get(step, "@kind"), json_object_get(click, "@kind"))) continue;
        const bool is_again = is_same_step_action(step, click);
        if ((is_of_flow && is_other) ||
            (is_again && typed == 0 && !has_read_or_upload_step_since(r, i)))
            truncate_recorded_steps(r->steps, i - 1);
        else if (is_again && typed == since) json_array_remove(r->steps, i - 1);
    }
}

/* Detects that the person read a page, left it, and reopened it by the same route. Drops the
 * detour, so that the page simply stays open, and returns true. */
static bool drop_steps_that_left_and_reopened_page(struct flow_recorder *r, const json_t *click)
{
    const size_t n = json_array_size(r->steps);
    size_t       opened = n, left;
    while (opened > 0 && !is_same_step_action(json_array_get(r->steps, opened - 1), click))
        opened--;
    for (left = opened; left < n && is_read_or_upload(json_array_get(r->steps, left));) left++;
    const size_t route_length = n - left - 1;
    if (opened == 0 || left == n || !is_back_or_close_step(json_array_get(r->steps, left)) ||
        route_length >= opened)
        return false;
    for (size_t i = 0; i < route_length; i++)
        if (!is_same_step_action(json_array_get(r->steps, left + 1 + i),
                                 json_array_get(r->steps, opened - 1 - route_length + i)))
            return false;
    r->is_in_other_window = json_object_get(json_array_get(r->steps, left), "关闭窗口") != NULL;
    truncate_recorded_steps(r->steps, left);
    return true;
}

/* Drops the last recorded click if it only opened a tab on the page, and the person now clicks on a
 * neighbouring tab instead. */
static void drop_superseded_tab_click(struct flow_recorder *r, const json_t *act)
{
    const json_t *beside = json_object_get(last_recorded_step(r->steps), "@beside");
    JSON_EACH(item, beside)
        if (json_equal(item, json_object_get(act, "says"))) {
            truncate_recorded_steps(r->steps, json_array_size(r->steps) - 1);
            return;
        }
}

/* Handles a session that expired during the recording. Drops the steps recorded since data was last
 * read or uploaded, and adds a step that returns to the start page. */
static void drop_steps_of_expired_session(struct flow_recorder *r)
{
    while (json_array_size(r->steps) > 0 && !is_read_or_upload(last_recorded_step(r->steps)))
        truncate_recorded_steps(r->steps, json_array_size(r->steps) - 1);
    if (json_array_size(r->steps) == 0) return;
    json_array_append_new(r->steps, json_pack("{s:s}", "关闭窗口", ""));
    json_array_append_new(r->steps, json_pack("{s:b}", "@begin", 1));
}

/* Marks the start of a login attempt in the recording. The steps recorded before the first attempt
 * become login steps. A retry keeps the failed attempt's steps, because the page may ask again only
 * for the field that was wrong. */
static void begin_login_attempt(struct flow_recorder *r)
{
    if (r->is_in_login_attempt) return;
    if (json_array_size(r->login) == 0) {
        json_t *before = r->login;
        r->login = r->steps;
        r->steps = before;
        r->login_attempt_start = json_array_size(r->login);
    } else if (json_array_size(r->login) > r->login_attempt_start &&
               is_click(last_recorded_step(r->login)))
        truncate_recorded_steps(r->login, json_array_size(r->login) - 1);
    if (r->purpose != FLOW_FILE) drop_steps_of_expired_session(r);
    r->is_in_login_attempt = true;
}

/* Sets step[member][name], or deletes it if `value` is NULL. */
static void set_nested_step_member(json_t *step, const char *member, const char *name,
                                   json_t *value)
{
    json_t *all = json_object_get(step, member);
    if (all == NULL) json_object_set_new(step, member, all = json_object());
    if (value == NULL) json_object_del(all, name);
    else json_object_set(all, name, value);
}

/* Drops an earlier recorded input into the same form field, if that input was recorded under a
 * different label. The label that the recorder detects for a field can change with the field's
 * content. */
static void drop_earlier_input_of_same_field(json_t *step, const json_t *act)
{
    const json_t *kind = json_object_get(act, "kind");
    const char   *name;
    json_t       *other;
    void         *next;
    json_object_foreach_safe(json_object_get(step, "@kind"), next, name, other)
    {
        if (json_equal(other, kind) && strcmp(name, json_member_str(act, "name")) != 0)
            json_object_del(json_object_get(step, "填写"), name);
    }
}

static enum gz_err record_field_input(struct flow_recorder *r, const json_t *act)
{
    const bool  is_login = json_member_bool(act, "login");
    const char *name = json_member_str(act, "name");
    recorder_classify_session_timeout_messages(r, act);
    if (is_login) begin_login_attempt(r);
    else if (r->purpose != FLOW_FILE) drop_abandoned_search(r, act);
    json_t *steps = is_login ? r->login : r->steps;
    r->is_searching = true;
    if (json_object_get(last_recorded_step(steps), "填写") == NULL ||
        json_array_size(steps) == (is_login ? r->login_attempt_start : 0))
        TRY(add_step(steps,
                     json_pack("{s:{}, s:O*}", "填写", "@page", json_object_get(act, "page"))));
    json_t *step = last_recorded_step(steps);
    drop_earlier_input_of_same_field(step, act);
    set_nested_step_member(step, "填写", name, json_object_get(act, "value"));
    set_nested_step_member(step, "@from", name, json_object_get(act, "from"));
    set_nested_step_member(step, "@kind", name, json_object_get(act, "kind"));
    return GZ_OK;
}

/* Records that the person typed a captcha. In the generated flow, a step asks a person to solve the
 * captcha, and that step comes before the login form is filled in. */
static enum gz_err record_captcha_input(struct flow_recorder *r, const json_t *act)
{
    json_t                   *name = json_object_get(act, "name");
    DEFER(json_unref) json_t *fill =
        json_pack("{s:O, s:s, s:b}", "name", name, "value", "${验证码}", "login", 1);
    TRY(record_field_input(r, fill));
    if (json_object_get(json_array_get(r->login, r->login_attempt_start), "问人") != NULL)
        return GZ_OK;
    json_t *ask =
        json_pack("{s:s, s:O, s:s}", "问人", "请输入图中的验证码", "图", name, "存为", "验证码");
    return json_array_insert_new(r->login, r->login_attempt_start, ask) == 0 ? GZ_OK : GZ_MEMORY;
}

static json_t *build_click_step(const json_t *action)
{
    static const char *const known[][2] = {
        {"page", "@page"},   {"kind", "@kind"}, {"beside", "@beside"}, {"known", "@known"},
        {"heads", "@heads"}, {"list", "@list"}, {"files", "@files"}};
    const char *name = json_member_str(action, "name"), *near = json_member_str(action, "near");
    json_t     *over = json_object_get(action, "over");
    json_t     *step = json_member_bool(action, "agrees")
                           ? json_pack("{s:s, s:s}", "读完", name, "最多", "60")
                           : json_pack("{s:s}", "点击", name);
    if (*near != 0 && !json_member_bool(action, "agrees"))
        json_object_set_new(step, "在", json_string(near));
    if (json_array_size(over) > 0 && !json_member_bool(action, "agrees"))
        json_object_set(step, "悬停", over);
    if (json_member_bool(action, "isNotice"))
        json_object_update_new(step, json_pack("{s:s, s:s}", "最多", "1", "可没有", "是"));
    if (json_member_bool(action, "submits")) json_object_set_new(step, "@submits", json_true());
    if (json_member_bool(action, "changes")) json_object_set_new(step, "@changes", json_true());
    for (size_t i = 0; i < COUNT_OF(known); i++)
        json_object_set(step, known[i][1], json_object_get(action, known[i][0]));
    return step;
}

static enum gz_err record_click_action(struct flow_recorder *r, const json_t *act)
{
    json_decref(r->dropped_click);
    r->dropped_click = NULL;
    recorder_classify_session_timeout_messages(r, act);
    if (json_member_bool(act, "login")) {
        begin_login_attempt(r);
        r->is_in_login_attempt = false;
        return add_step(r->login, build_click_step(act));
    }
    if (r->unmask_reason != NULL && json_member_bool(act, "isReason")) {
        /* This click chose the reason that the website demands before it reveals masked data. Store
         * that reason, and do not record the click as a step. */
        free(r->unmask_reason);
        r->unmask_reason = strdup(json_member_str(act, "name"));
        return GZ_OK;
    }
    const size_t n = json_array_size(r->steps);
    const bool   was_seen = json_array_size(r->visible_data) > 0;
    TRY(recorder_add_steps_for_viewed_data(r));
    DEFER(json_unref) json_t *step = build_click_step(act);
    if (r->purpose != FLOW_FILE) {
        if (was_seen && json_array_size(r->steps) == n) drop_superseded_tab_click(r, act);
        if (drop_steps_that_left_and_reopened_page(r, step)) return GZ_OK;
        drop_click_superseded_by_new_one(r, step);
    }
    return add_step(r->steps, json_incref(step));
}

static enum gz_err record_row_selection(struct flow_recorder *r, const json_t *act)
{
    r->is_searching = true;
    if (json_member_bool(act, "isOnly") &&
        json_object_get(last_recorded_step(r->steps), "选中") != NULL)
        truncate_recorded_steps(r->steps, json_array_size(r->steps) - 1);
    return add_step(r->steps, json_pack("{s:s, s:O*}", "选中", json_member_str(act, "near"),
                                        "@heads", json_object_get(act, "heads")));
}

/* Removes the last click from the recording because it had no effect: it only opened a menu, was
 * cancelled, or was rejected. Red text counts as a rejection only while a suit is being filed,
 * since on other pages it may be ordinary data. */
static enum gz_err drop_cancelled_or_rejected_click(struct flow_recorder *r, const json_t *act)
{
    const bool is_sure = !json_member_bool(act, "isRed") || r->purpose == FLOW_FILE;
    if (is_sure && is_click(last_recorded_step(r->steps)))
        truncate_recorded_steps(r->steps, json_array_size(r->steps) - 1);
    return GZ_OK;
}

/* Drops the clicks that only chose a field's value, as in a date picker. */
static enum gz_err drop_clicks_that_only_picked_a_value(struct flow_recorder *r, const json_t *act)
{
    for (json_int_t n = json_member_int(act, "clicks");
         n > 0 && is_click(last_recorded_step(r->steps)); n--)
        truncate_recorded_steps(r->steps, json_array_size(r->steps) - 1);
    return GZ_OK;
}

/* Handles the browser's back button. If nothing was done or read since the last click, that click
 * was a mistake and is dropped. */
static enum gz_err record_back_button(struct flow_recorder *r, const json_t *act)
{
    TRY(recorder_add_steps_for_viewed_data(r));
    if (is_click(last_recorded_step(r->steps))) return drop_cancelled_or_rejected_click(r, act);
    return json_array_size(r->steps) == 0 ? GZ_OK
                                          : add_step(r->steps, json_pack("{s:s}", "后退", ""));
}

static enum gz_err record_unmasking_of_hidden_values(struct flow_recorder *r, const json_t *)
{
    free(r->unmask_reason);
    r->unmask_reason = strdup("诉讼");
    return r->unmask_reason == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err record_dropped_action(struct flow_recorder *r, const json_t *act)
{
    json_decref(r->dropped_click);
    r->dropped_click = build_click_step(act);
    return json_append(r->dropped_actions, json_string(json_member_str(act, "why")));
}

/* Finds which parameter of the robot script supplied the uploaded `file`, and appends that
 * parameter's dotted name to `path`. */
static bool find_parameter_holding_uploaded_file(const json_t *value, const char *slot,
                                                 const char *file, struct buf *path)
{
    const size_t  from = path->n;
    const json_t *paths = json_object_get(value, slot), *member;
    const char   *key, *first = json_string_value(json_array_get(paths, 0));
    const char   *slash = first == NULL ? NULL : strrchr(first, '/');
    if (slash != NULL && strcmp(slash + 1, file) == 0) return true;
    json_object_foreach((json_t *)(uintptr_t)value, key, member) {
        path->n = from;
        if (buf_addf(path, "%s%s", from == 0 ? "" : ".", key) == GZ_OK &&
            find_parameter_holding_uploaded_file(member, slot, file, path))
            return true;
    }
    path->n = from;
    return false;
}

/* Records a file upload. Consecutive uploads of files from the same flow parameter become one
 * upload step. */
static enum gz_err record_upload_action(struct flow_recorder *r, const json_t *act)
{
    DEFER(buf_fini) struct buf path = {0}, value = {0};
    const char                *slot = json_member_str(act, "slot");
    json_t                    *files = json_object_get(act, "files");
    const char                *file = json_string_value(json_array_get(files, 0));
    if (file == NULL) return GZ_OK;
    if (!find_parameter_holding_uploaded_file(r->parameter_values, slot, file, &path)) {
        if (r->upload_files == NULL) r->upload_files = json_object();
        json_object_set(r->upload_files, slot, files);
        TRY(buf_add_str(&path, RECORDER_PAPERS));
    }
    TRY(buf_addf(&value, "${%.*s}", (int)path.n, (const char *)path.p));
    DEFER(json_unref) json_t *step = json_pack("{s:s%}", "上传", (const char *)value.p, value.n);
    return json_equal(last_recorded_step(r->steps), step) ? GZ_OK
                                                          : add_step(r->steps, json_incref(step));
}

static enum gz_err record_site_message_after_click(struct flow_recorder *r, const json_t *)
{
    if (is_click(last_recorded_step(r->steps)))
        json_object_set_new(last_recorded_step(r->steps), "@remark", json_true());
    return GZ_OK;
}

/* Adds a step that checks for error messages after each click that submits a form. No check is
 * added where the website also showed a message on success, because the robot would mistake that
 * message for an error. */
static void add_error_checks_after_form_submits(struct flow_recorder *r)
{
    for (size_t i = 1; i < json_array_size(r->steps); i++) {
        const json_t *before = json_array_get(r->steps, i - 1), *step = json_array_get(r->steps, i);
        if (recorded_step_has_key(step, "点击") &&
            (recorded_step_has_key(before, "填写") || recorded_step_has_key(before, "上传")) &&
            !recorded_step_has_key(step, "@remark") &&
            !flow_is_search_button(json_member_str(step, "点击")))
            json_array_insert_new(r->steps, i + 1, json_pack("{s:s}", "检查报错", "网站指出"));
    }
}

/* Ends the recording. If anything was read, drops the final clicks, which only led out of the
 * system. */
static enum gz_err finish_flow_recording(struct flow_recorder *r, const json_t *)
{
    TRY(recorder_add_steps_for_viewed_data(r));
    recorder_extract_once_per_login_steps(r);
    if (r->purpose == FLOW_FILE) add_error_checks_after_form_submits(r);
    while (r->purpose != FLOW_FILE && has_read_or_upload_step_since(r, 0) &&
           (is_click(last_recorded_step(r->steps)) ||
            json_object_get(last_recorded_step(r->steps), "后退") != NULL))
        truncate_recorded_steps(r->steps, json_array_size(r->steps) - 1);
    return r->is_in_other_window ? add_step(r->steps, json_pack("{s:s}", "关闭窗口", "")) : GZ_OK;
}

static const struct {
    const char *name;
    enum gz_err (*take)(struct flow_recorder *r, const json_t *act);
} acts[] = {{"click", record_click_action},
            {"fill", record_field_input},
            {"captcha", record_captcha_input},
            {"tick", record_row_selection},
            {"upload", record_upload_action},
            {"view", record_visible_data},
            {"undone", drop_cancelled_or_rejected_click},
            {"reveal", record_unmasking_of_hidden_values},
            {"download", recorder_add_download},
            {"picked", drop_clicks_that_only_picked_a_value},
            {"dropped", record_dropped_action},
            {"fault", record_dropped_action},
            {"back", record_back_button},
            {"end", finish_flow_recording},
            {"remark", record_site_message_after_click},
            {"signs", recorder_store_login_success_texts},
            {"lost", recorder_store_session_timeout_message}};

/* Tracks which browser window the person is using. When the person returns to the first window,
 * adds a step that closes the other windows. */
static enum gz_err record_window_switch(struct flow_recorder *r, const json_t *act)
{
    const json_t *first = json_object_get(act, "first");
    if (!json_is_boolean(first) || r->is_in_other_window == json_is_false(first)) return GZ_OK;
    r->is_in_other_window = json_is_false(first);
    if (r->is_in_other_window) return GZ_OK;
    TRY(recorder_add_steps_for_viewed_data(r));
    return add_step(r->steps, json_pack("{s:s}", "关闭窗口", ""));
}

enum gz_err flow_recorder_add_user_action(struct flow_recorder *r, const json_t *action)
{
    const char *name = json_member_str(action, "act");
    for (size_t i = 0; i < COUNT_OF(acts); i++)
        if (strcmp(acts[i].name, name) == 0) {
            if (!space_separated_list_contains("view signs lost remark dropped fault", name))
                TRY(record_window_switch(r, action));
            return acts[i].take(r, action);
        }
    return GZ_OK;
}
