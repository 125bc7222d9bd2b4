/* Derives the login part of a robot script from a recording: the login steps, and the page texts
 * that indicate a successful login or an expired session. */
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "robot/flow_lint.h"
#include "robot/flow_read_step_descriptions.h"
#include "robot/flow_recorder_internal.h"

/* Stores the texts that could prove a successful login. The page after the login loads piece by
 * piece, so the latest texts replace earlier ones. */
enum gz_err recorder_store_login_success_texts(struct flow_recorder *r, const json_t *act)
{
    if (r->has_acted_since_login || r->is_in_login_attempt || json_array_size(r->login) == 0)
        return GZ_OK;
    json_decref(r->signed_in_labels);
    r->signed_in_labels = json_incref(json_object_get(act, "signs"));
    return GZ_OK;
}

enum gz_err recorder_store_session_timeout_message(struct flow_recorder *r, const json_t *act)
{
    json_t *set =
        json_member_bool(act, "login") ? r->confirmed_expiry_texts : r->pending_expiry_texts;
    return json_put(set, json_member_str(act, "words"), json_true());
}

/* A phrase like 会话超时 (session timeout) means an expired session only if a login follows.
 * Elsewhere it may just be the name of a setting. */
void recorder_classify_session_timeout_messages(struct flow_recorder *r, const json_t *act)
{
    const bool is_login = json_member_bool(act, "login");
    if (is_login && r->sign_in_page_text == NULL)
        r->sign_in_page_text = json_incref(json_object_get(act, "text"));
    if (!is_login &&
        (json_member_bool(act, "isNotice") || strstr(json_member_str(act, "name"), "登录")))
        return;
    r->has_acted_since_login |= !is_login && json_array_size(r->login) > 0;
    json_object_update(is_login ? r->confirmed_expiry_texts : r->harmless_expiry_texts,
                       r->pending_expiry_texts);
    json_object_clear(r->pending_expiry_texts);
}

static bool is_text_on_sign_in_page(const struct flow_recorder *r, const char *text)
{
    return json_is_string(r->sign_in_page_text) &&
           strstr(json_string_value(r->sign_in_page_text), text) != NULL;
}

/* Returns a text that appears only after a successful login, or NULL. The robot also accepts a
 * text's synonyms, so neither the text nor any synonym may appear on the sign-in page. */
const char *recorder_login_success_text(const struct flow_recorder *r)
{
    JSON_EACH(sign, r->signed_in_labels) {
        bool is_both = false;
        JSON_EACH(word, json_object_get(sign, "words"))
            is_both |= !json_is_string(word) || is_text_on_sign_in_page(r, json_string_value(word));
        if (!is_both) return json_member_str(sign, "name");
    }
    return NULL;
}

json_t *recorder_session_expiry_phrases(const struct flow_recorder *r)
{
    static const char *const  usual[] = {FLOW_USUAL_LOST};
    DEFER(json_unref) json_t *all = json_copy(r->confirmed_expiry_texts);
    json_t                   *phrases = json_array(), *value;
    const char               *word;
    for (size_t i = 0; i < COUNT_OF(usual); i++) json_object_set_new(all, usual[i], json_true());
    json_object_foreach(all, word, value) {
        if (!recorded_step_has_key(r->harmless_expiry_texts, word))
            json_array_append_new(phrases, json_string(word));
    }
    return phrases;
}

/* Builds a step that stops the flow if the site reports a wrong password, because retrying the
 * password with each new captcha would lock the account. The step ignores phrases that the sign-in
 * page always shows. */
static json_t *build_stop_on_wrong_password_step(const struct flow_recorder *r,
                                                 const char                 *signed_in_text)
{
    static const char *const   wrong[] = {"密码错误", "密码不正确", "密码不对", "密码有误"};
    DEFER(json_unref) json_t  *phrases = json_array();
    DEFER(buf_fini) struct buf any = {0};
    for (size_t i = 0; i < COUNT_OF(wrong); i++)
        if (!is_text_on_sign_in_page(r, wrong[i]))
            json_array_append_new(phrases, json_string(wrong[i]));
    if (name_array_join(phrases, "|", &any) != GZ_OK || any.n == 0) return NULL;
    return json_pack("{s:{s:s*, s:s%}, s:[{s:s}]}", "如果", "没看到", signed_in_text, "看到", any.p,
                     any.n, "那么", "停止", "系统不接受该账号或密码");
}

/* Builds a loop that tries the login up to five times, because a captcha may be misread. */
static json_t *build_login_retry_loop(const struct flow_recorder *r, json_t *attempt_steps,
                                      const char *signed_in_text)
{
    if (signed_in_text != NULL)
        json_array_append_new(attempt_steps,
                              json_pack("{s:s, s:s}", "等待", signed_in_text, "可没有", "是"));
    json_array_append_new(attempt_steps, build_stop_on_wrong_password_step(r, signed_in_text));
    return json_pack("{s:s, s:{s:s}, s:O, s:[{s:s}]}", "重复", "5", "直到",
                     signed_in_text == NULL ? "没看到" : "看到",
                     signed_in_text == NULL ? "css=input[type=password]" : signed_in_text, "步骤",
                     attempt_steps, "不成", "稍后", "验证码多次输入错误");
}

json_t *recorder_build_login_steps(const struct flow_recorder *r)
{
    const char               *sign = recorder_login_success_text(r);
    json_t                   *all = json_pack("[{s:s}]", "打开", "首页");
    DEFER(json_unref) json_t *before =
        recorder_convert_to_flow_steps(r->login, 0, r->login_attempt_start, NULL);
    DEFER(json_unref) json_t *attempt =
        recorder_convert_to_flow_steps(r->login, r->login_attempt_start, SIZE_MAX, NULL);
    DEFER(json_unref) json_t *once =
        recorder_convert_to_flow_steps(r->per_session_steps, 0, SIZE_MAX, NULL);
    json_array_extend(all, before);
    if (recorded_step_has_key(json_array_get(attempt, 0), "问人"))
        json_array_append_new(all, build_login_retry_loop(r, attempt, sign));
    else {
        json_array_extend(all, attempt);
        if (sign != NULL) json_array_append_new(all, json_pack("{s:s}", "等待", sign));
    }
    json_array_extend(all, once);
    return all;
}
