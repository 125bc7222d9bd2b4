/* The user's own account page (我的账号), and the QR code for activating an account. */
#include "api/ui_action_button.h"
#include "api/people/staff_accounts_page.h"
#include "api/socket_command_helpers.h"
#include "api/sign_in_limiter.h"
#include "app/people/staff_absence_delegation.h"
#include "app/people/staff_ldap.h"
#include "app/people/staff_password.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "host/json_type_conversions.h"
#include "store/people/staff_absence.h"

/* Appends a row with a label, a text and an optional button to the account page. Takes ownership of
 * `text` and `action`; `action` may be NULL. */
static enum gz_err add_account_page_row(json_t *rows, const char *name, json_t *text,
                                        json_t *action)
{
    return json_append(rows,
                       json_pack("{ss so s[o*]}", "name", name, "says", text, "acts", action));
}

static struct staff_absence_context absence_context_of(struct db *db, const struct page_call *call)
{
    return (struct staff_absence_context){db, &call->who, call->permit.head_branch,
                                          date_in_beijing(call->now)};
}

static enum gz_err add_leave_of_absence_row(const struct staff_absence_context *d, json_t *rows)
{
    DEFER(staff_absences_fini) struct staff_absences all = {0};
    DEFER(form_fini) struct form                     form = {0};
    struct account                                   deputy;
    TRY(staff_absences_read_current_and_future(d->db, date_to_days(d->today), &all));
    const struct staff_absence *own = staff_absences_find(&all, d->absent_user->id);
    if (own != NULL) {
        const struct date from = date_of_days(own->first_day), to = date_of_days(own->last_day);
        TRY(account_get_by_id(d->db, own->deputy, &deputy));
        return add_account_page_row(
            rows, "休假或出差",
            json_sprintf("%d月%d日至%d月%d日由%s代办", from.month, from.day, to.month, to.day,
                         deputy.person),
            ui_action_button_json(&(struct ui_action_button){.key = "back", .name = "取消代办"}));
    }
    const enum gz_err e = staff_absence_build_deputy_form(d, &form);
    if (e == GZ_MISSING)
        return add_account_page_row(rows, "休假或出差",
                                    json_string("暂无角色和权限相同的同事可代办"), NULL);
    TRY(e);
    const struct ui_action_button away = {
        "away", .name = "指定代办人", .fields_json = json_incref(form.fields),
        .says = "期间您的待办和期限提醒转给代办人，结束后自动转回。"};
    return add_account_page_row(rows, "休假或出差", json_string("在岗"),
                                ui_action_button_json(&away));
}

static json_t *valid_until_text(int64_t last_day)
{
    const struct date day = date_of_days(last_day);
    return json_sprintf("有效期至%s", date_in_chinese(day).text);
}

static enum gz_err add_password_row(const struct staff_member *s, json_t *rows)
{
    const struct form_field code = {"code", .label = "动态口令"}, end = {0};
    const struct form_field fields[] = {
        {"password", "当前密码", .type = TYPED_SECRET},
        {"new_password", "新密码", TYPED_SECRET, .hint = "至少 12 个字符，可以是一句话。"},
        {"repeated", "确认新密码", .type = TYPED_SECRET},
        staff_has_second_factor(s) ? code : end,
        end};
    const bool is_named = staff_has_real_name_account(s);
    if (staff_ldap_holds_passwords_for_role(&s->account))
        return add_account_page_row(
            rows, "密码",
            json_string("使用统一身份密码。修改或找回，请在本单位的统一身份认证系统中办理。"),
            NULL);
    return add_account_page_row(rows, "密码",
                                is_named
                                    ? valid_until_text(s->password_changed_day + PASSWORD_DAYS - 1)
                                    : json_string("长期有效"),
                                ui_action_button_json(&(struct ui_action_button){
                                    .key = "password",
                                    .name = "修改密码",
                                    .success_text = "密码已修改，其他设备上的登录已退出。",
                                    .fields = fields}));
}

static enum gz_err get_own_account(void *ctx, struct page_call *call, json_t **answer)
{
    DB_SESSION(db, ((const struct page_site *)ctx)->pool);
    const struct staff_absence_context desk = absence_context_of(db, call);
    struct staff_member                s = {.account = call->who};
    TRY(staff_read_lifecycle(db, &s));
    *answer = json_pack("{s[]}", "rows");
    json_t *rows = json_object_get(*answer, "rows");
    if (account_role_allows(&call->who, ACT_SUIT_ENTER)) TRY(add_leave_of_absence_row(&desk, rows));
    if (s.lifecycle.trained_until != 0)
        TRY(add_account_page_row(rows, "培训", valid_until_text(s.lifecycle.trained_until), NULL));
    TRY(add_password_row(&s, rows));
    return add_account_page_row(rows, "登录", json_sprintf("登录名 %s", s.account.name),
                                ui_action_button_json(&(struct ui_action_button){
                                    .key = "end_sessions",
                                    .name = "全部退出",
                                    .says = "退出本账号在所有电脑和命令行上的登录，包括本页。"}));
}

static enum gz_err end_own_sessions(struct db *db, const struct page_call *call,
                                    int64_t kept_session_id)
{
    DB_BEGIN(db);
    TRY(session_end_others(db, call->who.id, kept_session_id));
    return db_commit(db);
}

static enum gz_err post_own_account_action(void *ctx, struct page_call *call, json_t **)
{
    DB_SESSION(db, ((const struct page_site *)ctx)->pool);
    const struct staff_absence_context desk = absence_context_of(db, call);
    if (json_member_is(call->body, "act", "away"))
        return staff_absence_begin(&desk, call->body, &call->why);
    if (json_member_is(call->body, "act", "back")) return staff_absence_end(&desk);
    if (json_member_is(call->body, "act", "end_sessions")) return end_own_sessions(db, call, 0);
    return refuse(&call->why, GZ_MALFORMED, "没有此项操作：请刷新页面");
}

static enum gz_err change_own_password(void *ctx, struct page_call *call, json_t **)
{
    const struct page_site *site = ctx;
    DB_SESSION(db, site->pool);
    struct credentials c = command_read_credentials(call->body);
    c.user = bytes_str(call->who.name);
    if (c.new_password.n == 0 ||
        !bytes_eq(c.new_password, command_request_string_field(call->body, "repeated")))
        return refuse(&call->why, GZ_MALFORMED, "“确认新密码”与新密码不一致：请重新输入");
    struct rate_limited_sign_in pass =
        sign_in_limiter_classify_attempt(site->listener, call->request, NULL, call->now);
    enum gz_err e = sign_in_limiter_admit_attempt(&pass, call->reply);
    if (e == GZ_OK)
        e = sign_in_limiter_finish_attempt(
            &pass, staff_sign_in(db, &c, call->now, &call->who, &call->why), call->reply);
    if (e != GZ_OK) return call->reply->status != 0 ? GZ_OK : e;
    return end_own_sessions(db, call, call->security_state.session);
}

static enum gz_err get_activation_qr_code(void *ctx, struct page_call *call, json_t **answer)
{
    const struct page_site *site = ctx;
    DB_SESSION(db, site->pool);
    DEFER(buf_fini) struct buf path = {0};
    const struct credentials   c = command_read_credentials(call->body);
    struct totp_enrolment      shown;
    if (c.invitation.n == 0) return refuse(&call->why, GZ_MALFORMED, "请填写激活码");
    struct rate_limited_sign_in pass =
        sign_in_limiter_classify_attempt(site->listener, call->request, NULL, call->now);
    enum gz_err e = sign_in_limiter_admit_attempt(&pass, call->reply);
    if (e == GZ_OK)
        e = sign_in_limiter_finish_attempt(
            &pass, staff_start_totp_enrolment(db, &c, call->now, &shown, &call->why), call->reply);
    if (e != GZ_OK) return call->reply->status != 0 ? GZ_OK : e;
    const size_t width = shown.qr.width;
    for (size_t y = 0; y < width; y++)
        for (size_t x = 0; x < width; x++)
            if (shown.qr.dark[y * width + x] != 0) TRY(buf_addf(&path, "M%zu %zuh1v1h-1z", x, y));
    *answer =
        json_pack("{ss si ss% so*}", "secret", shown.secret, "width", (int)width, "path", path.p,
                  path.n, "uses_directory", shown.uses_directory ? json_true() : NULL);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

const struct page_route own_account_routes[] = {
    {"GET /api/me", get_own_account},
    {"POST /api/me", post_own_account_action},
    {"POST /api/password", change_own_password},
    {"POST /api/invitation", get_activation_qr_code},
};
const size_t own_account_routes_n = COUNT_OF(own_account_routes);
