#include "robot/flow_lint.h"

#include <string.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_read_step_descriptions.h"

/* The state that the linter keeps while it walks through a flow's steps to find missing
 * safeguards. */
struct flow_lint_state {
    const struct flow *f;
    struct buf        *out;
    const struct yaml_node
        *searched_parameter; /* The parameter that the flow has just searched for. */
    /* The input field into which the flow typed the parameter that it searched for. */
    const struct yaml_node *search_field;
    bool                    has_unsent_form; /* A form has been filled in but not yet sent. */
    const struct yaml_node *password_step;   /* The login step that types the password. */
    const struct yaml_node *login_click;     /* The click that follows the password. */
    const struct yaml_node *signed_in_text;  /* The text that shows a successful login. */
};

static enum gz_err append_lint_warning_prefix(const struct flow_lint_state *a, unsigned line)
{
    return buf_addf(a->out, "%s:%u: 请注意：", a->f->path, line);
}

static bool node_contains_text(const struct yaml_node *node, const char *part)
{
    if (node == NULL) return false;
    if (node->kind == YAML_SCALAR) return strstr((const char *)node->text.p, part) != NULL;
    for (const struct yaml_node *m = node->first; m != NULL; m = m->next)
        if (node_contains_text(m, part)) return true;
    return false;
}

static bool yaml_list_contains(const struct yaml_node *list, struct bytes name)
{
    for (const struct yaml_node *m = list->first; m != NULL; m = m->next)
        if (bytes_eq(m->text, name)) return true;
    return false;
}

static enum gz_err collect_login_steps_for_lint(void *ctx, const struct yaml_node *step,
                                                enum flow_verb verb)
{
    struct flow_lint_state *a = ctx;
    if (verb == VERB_FILL && node_contains_text(step->first, "${账号.密码}"))
        a->password_step = step;
    if (verb == VERB_CLICK && a->password_step != NULL && a->login_click == NULL)
        a->login_click = step;
    if (a->signed_in_text != NULL) return GZ_OK;
    if (verb == VERB_REPEAT) a->signed_in_text = yaml_get(yaml_get(step, "直到"), "看到");
    if (verb == VERB_REPEAT && a->signed_in_text == NULL)
        a->signed_in_text = yaml_get(yaml_get(step, "直到"), "能点");
    if (verb == VERB_WAIT && a->password_step != NULL && yaml_get(step, "可没有") == NULL)
        a->signed_in_text = step->first;
    return GZ_OK;
}

/* Finds the label of the first element that the robot script clicks or fills in after logging in.
 * The linter suggests this label as the sign of a successful login. */
static enum gz_err find_first_clicked_or_filled_label(void *ctx, const struct yaml_node *step,
                                                      enum flow_verb verb)
{
    const char **name = ctx;
    if (*name == NULL && verb == VERB_FILL) *name = (const char *)step->first->first->key.p;
    if (*name == NULL && verb == VERB_CLICK && !node_contains_text(step->first, "${"))
        *name = (const char *)step->first->text.p;
    return GZ_OK;
}

/* Returns what is wrong with the flow's check for a successful login, or NULL. */
static const char *describe_login_detection_flaw(const struct flow_lint_state *a)
{
    if (a->signed_in_text == NULL) return "登录后未校验是否成功，密码错误时也会继续执行";
    const char *text = (const char *)a->signed_in_text->text.p;
    if (yaml_get(a->password_step->first, text) != NULL ||
        (a->login_click != NULL && bytes_eq(a->login_click->first->text, a->signed_in_text->text)))
        return "所等待的文字在登录页上同样存在，无法判断是否登录成功";
    const bool is_day = strstr(text, "20") != NULL && strstr(text, "css=") == NULL;
    return is_day ? "所等待的文字含日期或编号，更换日期或账号后将无法匹配" : NULL;
}

static enum gz_err warn_about_weak_login_detection(struct flow_lint_state *a)
{
    static const char *const usual[] = {FLOW_USUAL_LOST};
    const char              *first = NULL;
    TRY(flow_visit_steps(a->f->login, collect_login_steps_for_lint, a));
    if (a->password_step == NULL) return GZ_OK;
    if (a->f->session_expiry_texts == NULL) {
        TRY(append_lint_warning_prefix(a, a->f->login->line));
        TRY(buf_add_str(a->out, "缺少“会话失效”：系统不返回登录页时，机器人无法判断会话已失效。"
                                "请按系统的提示文字，在该行之前添加 会话失效: ["));
        for (size_t i = 0; i < COUNT_OF(usual); i++)
            TRY(buf_add_all(a->out, i == 0 ? "" : ", ", usual[i]));
        TRY(buf_add_str(a->out, "]\n"));
    }
    if (describe_login_detection_flaw(a) == NULL) return GZ_OK;
    TRY(flow_visit_steps(a->f->steps, find_first_clicked_or_filled_label, &first));
    const struct yaml_node *at = a->signed_in_text != NULL ? a->signed_in_text : a->login_click;
    TRY(append_lint_warning_prefix(a, (at == NULL ? a->password_step : at)->line));
    return buf_addf(a->out, "%s。请%s登录后首页特有的文字，如 %s%s\n",
                    describe_login_detection_flaw(a),
                    a->signed_in_text == NULL ? "在该步骤之后等待" : "改为",
                    a->signed_in_text == NULL ? "- 等待: " : "", first == NULL ? "签退" : first);
}

static bool value_refers_to_parameter(const struct yaml_node *value,
                                      const struct yaml_node *parameter)
{
    const struct bytes text = value->text;
    return text.n == parameter->text.n + 3 && bytes_starts(text, BYTES_LIT("${")) &&
           bytes_eq(bytes_slice(text, 2, text.n - 1), parameter->text);
}

static void remember_parameter_typed_into_search(struct flow_lint_state *a,
                                                 const struct yaml_node *fields)
{
    if (a->searched_parameter != NULL || a->f->parameters == NULL) return;
    for (const struct yaml_node *p = a->f->parameters->first; p != NULL; p = p->next)
        for (const struct yaml_node *m = fields->first; m != NULL; m = m->next)
            if (value_refers_to_parameter(m, p)) {
                a->searched_parameter = p;
                a->search_field = m;
                return;
            }
}

/* Returns true if the click's target uses a variable other than the value that was searched for.
 * Such a click is assumed to leave the search result. */
static bool click_navigates_away_from_search_result(const struct flow_lint_state *a,
                                                    const struct yaml_node       *step)
{
    return node_contains_text(step, "${") &&
           !node_contains_text(step, (const char *)a->search_field->text.p);
}

/* Warns if a robot script reads a search result without the option 核对 (verify), which checks that
 * the page shows the number searched for. This is only a warning, because some pages do not repeat
 * the number. */
static enum gz_err warn_if_search_result_is_not_verified(void *ctx, const struct yaml_node *step,
                                                         enum flow_verb verb)
{
    struct flow_lint_state *a = ctx;
    if (verb == VERB_FILL) remember_parameter_typed_into_search(a, step->first);
    if (a->searched_parameter == NULL) return GZ_OK;
    const char *given = (const char *)a->searched_parameter->text.p;
    if (verb == VERB_READ || verb == VERB_UPLOAD || verb == VERB_FORM ||
        (verb == VERB_CLICK && click_navigates_away_from_search_result(a, step)))
        a->searched_parameter = NULL;
    if (verb != VERB_READ || yaml_get(step, "核对") != NULL) return GZ_OK;
    const char *name = yaml_list_contains(step->first, a->search_field->key)
                           ? (const char *)a->search_field->key.p
                           : given;
    TRY(append_lint_warning_prefix(a, step->line));
    TRY(buf_add_str(a->out, "查询后的该步骤缺少“核对”，页面未刷新时会读取到上一笔的数据。"));
    if (!yaml_list_contains(step->first, bytes_str(name)))
        TRY(buf_addf(a->out, "页面上显示%s的，请一并读取；", name));
    return buf_addf(a->out, "请在该步骤添加一行 核对: {%s: '${%s}'}\n", name, given);
}

static bool is_followed_by_error_check(const struct yaml_node *step)
{
    for (const struct yaml_node *m = step->next; m != NULL; m = m->next) {
        enum flow_verb verb;
        if (!flow_verb_of_step(m, &verb)) return false;
        if (verb != VERB_WAIT && verb != VERB_PAUSE && verb != VERB_PICTURE)
            return verb == VERB_FAULTS;
    }
    return false;
}

static enum gz_err warn_if_error_check_missing(void *ctx, const struct yaml_node *step,
                                               enum flow_verb verb)
{
    struct flow_lint_state *a = ctx;
    const bool              was_filled = a->has_unsent_form;
    if (verb == VERB_FILL || verb == VERB_FORM || verb == VERB_UPLOAD) a->has_unsent_form = true;
    if (verb != VERB_CLICK && verb != VERB_AGREE) return GZ_OK;
    a->has_unsent_form = false;
    if (!was_filled || verb == VERB_AGREE || is_followed_by_error_check(step) ||
        flow_is_search_button((const char *)step->first->text.p))
        return GZ_OK;
    TRY(append_lint_warning_prefix(a, step->line));
    return buf_add_str(a->out,
                       "提交表单后缺少“检查报错”，网站拒收时也会继续执行。"
                       "除网站平时即有提示框或红字外，请在该步骤之后添加 - 检查报错: 网站指出\n");
}

static unsigned line_of_read_step(const json_t *read_step)
{
    return (unsigned)json_member_int(read_step, "line");
}

/* Suggests which fields a read step should list as 必有 (required): those of its fields that the
 * built-in flows require, or else its first field. */
static json_t *suggest_required_fields(const json_t *reference_flows, const json_t *read_step)
{
    DEFER(json_unref) json_t *needed = json_array();
    const json_t             *names = json_object_get(read_step, "names");
    JSON_EACH(model, reference_flows) {
        JSON_EACH(other, json_object_get(model, "readings")) {
            if (json_equal(json_object_get(other, "verb"), json_object_get(read_step, "verb")))
                json_array_extend(needed, json_object_get(other, "must"));
        }
    }
    json_t *must = name_array_intersection(names, needed);
    if (json_array_size(must) == 0) json_array_append(must, json_array_get(names, 0));
    return must;
}

/* Warns of a read step with two or more fields and no 必有 (required) option. A read succeeds if
 * half of its fields are found, so one may be missing unnoticed. */
static enum gz_err warn_if_no_required_fields(const struct flow_lint_state *a,
                                              const json_t                 *reference_flows,
                                              const json_t                 *read_step)
{
    if (*json_member_str(read_step, "result") == 0 ||
        json_array_size(json_object_get(read_step, "names")) < 2 ||
        json_array_size(json_object_get(read_step, "must")) > 0)
        return GZ_OK;
    DEFER(json_unref) json_t *must = suggest_required_fields(reference_flows, read_step);
    TRY(append_lint_warning_prefix(a, line_of_read_step(read_step)));
    TRY(buf_add_str(a->out,
                    "该步骤缺少“必有”，缺失关键项时也会照常返回。请在该步骤添加一行 必有: ["));
    TRY(name_array_join(must, ", ", a->out));
    return buf_add_str(a->out, "]\n");
}

/* --- Checking custom scripts that replace one shipped with the product ------------------------ */

/* Finds the step in a custom robot script (`read_steps`) that produces the same output as a step of
 * a built-in script. Download steps match regardless of their output's name. */
static const json_t *find_read_step_with_same_output(const json_t *read_steps,
                                                     const json_t *built_in_step)
{
    const bool is_file = strcmp(json_member_str(built_in_step, "verb"), "下载") == 0;
    JSON_EACH(one, read_steps) {
        if (!json_equal(json_object_get(one, "verb"), json_object_get(built_in_step, "verb")))
            continue;
        if (is_file && *json_member_str(one, "result") != 0) return one;
        if (json_equal(json_object_get(one, "result"), json_object_get(built_in_step, "result")) &&
            json_equal(json_object_get(one, "part"), json_object_get(built_in_step, "part")))
            return one;
    }
    return NULL;
}

/* Returns true if the flow looks like a replacement for the given built-in flow: it has the same
 * file name, flow name or target system, or returns an output of the same name. */
static bool flow_seems_to_replace_built_in_flow(const struct flow *f, const json_t *built_in_flow)
{
    const char *slash = strrchr(f->path, '/');
    if (strcmp(slash == NULL ? f->path : slash + 1, json_member_str(built_in_flow, "file")) == 0 ||
        bytes_eq(f->name, json_member_bytes(built_in_flow, "name")) ||
        bytes_eq(f->system, json_member_bytes(built_in_flow, "system")))
        return true;
    JSON_EACH(wanted, json_object_get(built_in_flow, "readings")) {
        if (f->results != NULL &&
            yaml_list_contains(f->results, json_member_bytes(wanted, "result")))
            return true;
    }
    return false;
}

static enum gz_err warn_of_missing_flow_output(const struct flow_lint_state *a,
                                               const json_t                 *built_in_step)
{
    const char *result = json_member_str(built_in_step, "result"),
               *part = json_member_str(built_in_step, "part");
    const char *as = json_member_str(built_in_step, "as");
    TRY(append_lint_warning_prefix(a, (a->f->results == NULL ? a->f->steps : a->f->results)->line));
    TRY(buf_addf(a->out,
                 "银行需要“%s%s%s”，该流程无法提供。请将 %s 写入“结果”，并添加步骤 - {%s: ", result,
                 *part == 0 ? "" : "的", part, result, json_member_str(built_in_step, "verb")));
    if (json_array_size(json_object_get(built_in_step, "names")) == 0)
        TRY(buf_add_str(a->out, "下载"));
    else {
        TRY(buf_add_byte(a->out, '['));
        TRY(name_array_join(json_object_get(built_in_step, "names"), ", ", a->out));
        TRY(buf_add_byte(a->out, ']'));
    }
    TRY(buf_addf(a->out, ", 存为: %s}", as));
    if (*part != 0)
        TRY(buf_addf(a->out, "，每读完一位再 - 记入: {%s: {%s: '${%s}'}}", result, part, as));
    return buf_add_byte(a->out, '\n');
}

static enum gz_err warn_of_missing_field_names(const struct flow_lint_state *a,
                                               const json_t *built_in_step, const json_t *read_step)
{
    const json_t             *needed = json_object_get(built_in_step, "must");
    const json_t             *must = json_object_get(read_step, "must");
    DEFER(json_unref) json_t *unread =
        name_array_difference(needed, json_object_get(read_step, "names"));
    DEFER(json_unref) json_t *unsure = name_array_difference(needed, must);
    const bool                is_read = json_array_size(unread) == 0;
    if (is_read && (json_array_size(must) == 0 || json_array_size(unsure) == 0)) return GZ_OK;
    TRY(append_lint_warning_prefix(a, line_of_read_step(read_step)));
    TRY(buf_addf(a->out, "银行需要“%s”中的 ", json_member_str(built_in_step, "as")));
    TRY(name_array_join(is_read ? unsure : unread, "、", a->out));
    TRY(buf_add_str(a->out, is_read ? "，该步骤缺少这些项时不会中止。请写成 必有: ["
                                    : "，该步骤未读取。请加入待读取的名称，并写成 必有: ["));
    DEFER(json_unref) json_t *all = json_copy((json_t *)(uintptr_t)must);
    json_array_extend(all, unsure);
    TRY(name_array_join(all, ", ", a->out));
    return buf_add_str(a->out, "]\n");
}

static bool takes_only_what_bank_gives(const struct yaml_node *parameters)
{
    if (parameters == NULL || parameters->count == 0) return false;
    for (const struct yaml_node *m = parameters->first; m != NULL; m = m->next)
        if (!space_separated_list_contains("合同编号 客户名称 借款人 证件号码",
                                           (const char *)m->text.p))
            return false;
    return true;
}

static enum gz_err warn_of_differences_from_built_in(const struct flow_lint_state *lint,
                                                     const json_t                 *built_in_flow,
                                                     const json_t                 *read_steps)
{
    JSON_EACH(wanted, json_object_get(built_in_flow, "readings")) {
        if (*json_member_str(wanted, "result") == 0) continue;
        const json_t *own = find_read_step_with_same_output(read_steps, wanted);
        TRY(own == NULL ? warn_of_missing_flow_output(lint, wanted)
                        : warn_of_missing_field_names(lint, wanted, own));
    }
    const struct yaml_node *given = lint->f->parameters;
    if (takes_only_what_bank_gives(given)) return GZ_OK;
    TRY(append_lint_warning_prefix(lint, (given == NULL ? lint->f->steps : given)->line));
    return buf_add_str(lint->out,
                       "银行交办采集时仅提供合同编号、客户名称（或写作借款人）和证件号码。"
                       "请从中选用，如 参数: [合同编号]\n");
}

enum gz_err flow_append_lint_warnings(const struct flow *f, struct buf *out)
{
    DEFER(json_unref) json_t *models = flow_describe_built_in_flows();
    DEFER(json_unref) json_t *readings = flow_describe_read_steps(f);
    struct flow_lint_state    a = {.f = f, .out = out};
    if (models == NULL || readings == NULL) return GZ_MEMORY;
    TRY(warn_about_weak_login_detection(&a));
    TRY(flow_visit_steps(f->steps, warn_if_search_result_is_not_verified, &a));
    /* Only a flow that files with a court is advised to check for error messages. On pages that are
     * only read, red text such as 未结清 (not settled) is data, not an error. */
    if (f->purpose == FLOW_FILE) TRY(flow_visit_steps(f->steps, warn_if_error_check_missing, &a));
    JSON_EACH(one, readings) TRY(warn_if_no_required_fields(&a, models, one));
    JSON_EACH(one, models) {
        if (f->purpose == FLOW_COLLECT && flow_seems_to_replace_built_in_flow(f, one))
            TRY(warn_of_differences_from_built_in(&a, one, readings));
    }
    return GZ_OK;
}
