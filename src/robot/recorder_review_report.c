/* The recorder's final report: what it wrote, and what a person still has to check. */
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_lint.h"
#include "robot/flow_read_step_descriptions.h"
#include "robot/flow_recorder_internal.h"

static enum gz_err append_name_list_sentence(const char *prefix, const json_t *names,
                                             const char *suffix, struct buf *out)
{
    if (json_array_size(names) == 0) return GZ_OK;
    TRY(buf_add_str(out, prefix));
    TRY(name_array_join(names, "、", out));
    return buf_add_str(out, suffix);
}

/* Returns the recorded step at index `i`, or NULL past the end. The steps that run once per login
 * session come first, and the main steps follow. */
static const json_t *recorded_step_at(const struct flow_recorder *r, size_t i)
{
    const size_t once = json_array_size(r->per_session_steps);
    return i < once ? json_array_get(r->per_session_steps, i) : json_array_get(r->steps, i - once);
}

static const json_t *find_recorded_step_by_output(const struct flow_recorder *r,
                                                  const char                 *output_name)
{
    const json_t *step;
    for (size_t i = 0; (step = recorded_step_at(r, i)) != NULL; i++)
        if (strcmp(json_member_str(step, "存为"), output_name) == 0) break;
    return step;
}

static enum gz_err report_recorded_login(const struct flow_recorder *r, struct buf *out)
{
    DEFER(json_unref) json_t *lost = recorder_session_expiry_phrases(r);
    const char               *first = json_string_value(json_array_get(lost, 0));
    if (json_array_size(r->login) == 0) return GZ_OK;
    if (recorder_login_success_text(r) != NULL)
        TRY(buf_addf(out, "  登录后出现“%s”，即视为登录成功\n", recorder_login_success_text(r)));
    if (first != NULL && recorded_step_has_key(r->confirmed_expiry_texts, first))
        return buf_addf(out, "  出现“%s”时重新登录\n", first);
    return buf_add_str(out, "  会话失效时重新登录；录制时未遇到，“会话失效”填写的是常见提示\n");
}

static enum gz_err write_read_step_summary(const struct flow_recorder *r, const json_t *read_step,
                                           struct buf *out)
{
    const char   *as = json_member_str(read_step, "as");
    const json_t *step = find_recorded_step_by_output(r, as);
    const size_t  n = json_array_size(json_object_get(read_step, "names"));
    TRY(buf_addf(out, "  第 %d 行：", (int)json_member_int(read_step, "line")));
    const bool is_each =
        recorded_step_has_key(step, "@files") && !recorded_step_has_key(step, "只取首行");
    if (n == 0) return buf_addf(out, "下载%s文件，存为“%s”\n", is_each ? "列表中每一行的" : "", as);
    TRY(buf_addf(out, "%s读取“%s”的 %zu 项", *json_member_str(read_step, "part") ? "对每一位" : "",
                 as, n));
    TRY(append_name_list_sentence("，必有 ", json_object_get(read_step, "must"), "", out));
    const char *same = json_object_iter_key(json_object_iter(json_object_get(step, "核对")));
    if (same != NULL) TRY(buf_addf(out, "；核对%s", same));
    return buf_add_str(out,
                       recorded_step_has_key(step, "看明文") ? "；被遮盖的内容点击查看\n" : "\n");
}

/* --- Listing what a person must still check in the flow --------------------------------------- */

/* Lists the page labels that only resemble a needed field's name, which a person must confirm:
 * 应还本金 (principal due) looks much like 实还本金 (principal paid). */
static enum gz_err report_guessed_labels(const json_t *page_match, const char *location_prefix,
                                         struct buf *out)
{
    json_t     *guesses = json_object_get(page_match, "guesses"), *label;
    const char *name, *between = "";
    if (json_object_size(guesses) == 0) return GZ_OK;
    TRY(buf_add_all(out, location_prefix, "词典未收录以下名称，须先用下面的 learn 确认："));
    json_object_foreach(guesses, name, label) {
        TRY(buf_addf(out, "%s“%s”疑似%s", between, json_string_value(label), name));
        between = "，";
    }
    return buf_add_byte(out, '\n');
}

static enum gz_err report_read_step_warnings(const struct flow_recorder *r, const json_t *read_step,
                                             struct buf *out)
{
    const char   *as = json_member_str(read_step, "as");
    const json_t *step = find_recorded_step_by_output(r, as),
                 *seen = json_object_get(step, "@model");
    const int                 line = (int)json_member_int(read_step, "line");
    DEFER(json_unref) json_t *place = json_sprintf("  第 %d 行（%s）：", line, as);
    const char               *where = json_string_value(place);
    if (where == NULL) return GZ_MEMORY;
    if (recorded_step_has_key(step, "只取首行"))
        TRY(buf_addf(out, "%s录制时只下载了列表的第一行；须下载每一行的，请删去 只取首行\n",
                     where));
    TRY(report_guessed_labels(seen, where, out));
    DEFER(json_unref) json_t *absent = name_array_difference(
        json_object_get(seen, "absent"), json_object_get(read_step, "optional"));
    TRY(append_name_list_sentence(where, absent,
                                  " 在本页面上未识别：如有其他名称，请用 learn 选定\n", out));
    TRY(append_name_list_sentence(where, json_object_get(seen, "unused"),
                                  " 银行不需要或未能识别，未读取\n", out));
    if (json_array_size(r->per_session_steps) == 0)
        TRY(append_name_list_sentence(where, json_object_get(seen, "codes"),
                                      " 显示的是代码：请重新录制，登录后先打开系统的代码表\n",
                                      out));
    if (json_member_bool(step, "@masked") && !recorded_step_has_key(step, "看明文"))
        TRY(buf_addf(out, "%s部分值被遮盖；如需读取明文，请在该步骤添加一行 看明文: 诉讼\n",
                     where));
    return GZ_OK;
}

static enum gz_err warn_about_risky_recorded_clicks(const struct flow_recorder *r,
                                                    const json_t *read_steps, struct buf *out)
{
    bool          is_each = false;
    const json_t *one;
    size_t        i;
    json_array_foreach(read_steps, i, one) is_each |= *json_member_str(one, "part") != 0;
    json_array_foreach(r->steps, i, one) {
        const char *name = json_member_str(one, "点击"), *near = json_member_str(one, "在");
        if (recorded_step_has_key(one, "@heads") && *name != 0 && *name != '$' && *near != '$' &&
            !(is_each && recorded_step_has_key(one, "@list")))
            TRY(buf_addf(out, "  “%s”每次点击的都是列表中%s的一行：其他业务未必是该行，请核对\n",
                         name, *near == 0 ? "最前面" : "文字相同"));
        /* Warn about clicks on submit buttons. Search forms are exempt, and so are scripts that
         * file a suit, where the check for an earlier submission guards the click. */
        const bool is_search = recorded_step_has_key(json_array_get(r->steps, i - 1), "填写") &&
                               json_array_size(read_steps) > 0;
        if (json_member_bool(one, "@changes") ||
            (json_member_bool(one, "@submits") && r->purpose != FLOW_FILE && !is_search))
            TRY(buf_addf(out,
                         "  “%s”可能会改动系统中的数据，且试运行也会点击：如系误点，请删去该步骤\n",
                         *name != 0 ? name : json_member_str(one, "读完")));
        if (r->purpose == FLOW_FILE && json_member_bool(one, "@remark") &&
            recorded_step_has_key(json_array_get(r->steps, i - 1), "填写"))
            TRY(buf_addf(out, "  点击“%s”后网站平时即有提示框或红字，因此未写入“检查报错”\n",
                         name));
    }
    if (r->purpose != FLOW_FILE) return GZ_OK;
    return buf_add_str(out, "  “先查”和提交步骤须人工编写：见流程中的“停止”\n");
}

static enum gz_err report_constants_and_unused_params(const struct flow_recorder *r,
                                                      struct buf                 *out)
{
    DEFER(json_unref) json_t *literals = recorder_fields_with_constant_values(r);
    const char               *name;
    json_t                   *value;
    TRY(append_name_list_sentence("  每次均按原值填写的项：", literals, "\n", out));
    json_object_foreach((json_t *)(uintptr_t)r->parameter_values, name, value) {
        if (!recorder_uses_parameter(r, name))
            TRY(buf_addf(out, "  %s 未使用：录制时未输入过该值\n", name));
    }
    return GZ_OK;
}

enum gz_err recorder_write_review_report(const struct flow_recorder *r, const struct flow *f,
                                         struct buf *out)
{
    DEFER(json_unref) json_t  *readings = flow_describe_read_steps(f);
    DEFER(buf_fini) struct buf done = {0}, left = {0};
    TRY(append_name_list_sentence("  以下操作未能录制，请在流程中补写：", r->dropped_actions, "\n",
                                  &left));
    TRY(report_recorded_login(r, &done));
    JSON_EACH(reading, readings) {
        TRY(write_read_step_summary(r, reading, &done));
        TRY(report_read_step_warnings(r, reading, &left));
    }
    if (r->purpose == FLOW_COLLECT && json_array_size(readings) == 0)
        TRY(buf_add_str(&left, "  未录制到待读取的内容：请重新录制，在需读取的页面上停留一秒\n"));
    TRY(warn_about_risky_recorded_clicks(r, readings, &left));
    TRY(report_constants_and_unused_params(r, &left));
    TRY(flow_append_lint_warnings(f, &left));
    if (done.n > 0) TRY(buf_add_str(out, "已写入的内容：\n"));
    TRY(buf_add(out, buf_bytes(&done)));
    TRY(buf_add_str(out, left.n > 0 ? "需人工核对的内容：\n" : "无需修改。\n"));
    return buf_add(out, buf_bytes(&left));
}

bool recorder_has_guessed_labels(const struct flow_recorder *r)
{
    const json_t *step;
    for (size_t i = 0; (step = recorded_step_at(r, i)) != NULL; i++)
        if (json_object_size(json_object_get(json_object_get(step, "@model"), "guesses")) > 0)
            return true;
    return false;
}

json_t *recorder_list_login_credential_fields(const struct flow_recorder *r)
{
    static const char mark[] = "${账号.";
    json_t           *names = json_array(), *value;
    const char       *field;
    JSON_EACH(step, r->login) {
        json_object_foreach(json_object_get(step, "填写"), field, value) {
            const char *text = json_string_value(value);
            if (text == NULL || strncmp(text, mark, strlen(mark)) != 0) continue;
            text += strlen(mark);
            json_array_append_new(names, json_stringn(text, strcspn(text, "}")));
        }
    }
    return names;
}
