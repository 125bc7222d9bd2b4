#include "api/people/staff_accounts_view.h"

#include "api/ui_action_button.h"
#include "app/people/second_factor.h"
#include "app/people/staff_ldap.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum {
    BULK_ACTION_TEXT_SIZE = 512,
    UNUSED_WARNING_DAYS = 60,
    TRAINING_WARNING_DAYS = 30,
    STORY_EVENTS_MAX = 20,
    TO_THE_MINUTE = 16
};
enum staff_list_group {
    STAFF_AWAITING_APPROVAL,
    STAFF_NEEDING_ATTENTION,
    STAFF_ACTIVE,
    STAFF_DISABLED,
    STAFF_GROUPS
};

/* For each kind of account event: the label on its button and in the history, and the explanation
 * in its form. */
static const struct {
    const char *name, *text;
} account_event_texts[] = {
    [ACCOUNT_CREATE_FIRST] = {"首次启用", NULL},
    [ACCOUNT_INVITE] = {"申请开立账号", "审批通过后，本人须在 7 日内凭激活码设置密码和动态口令。"},
    [ACCOUNT_MOVE] = {"申请调岗",
                      "审批通过后生效，本人须重新登录。调岗后无权办理的案件，由审批人指定接手人。"},
    [ACCOUNT_RESET] = {"申请重置", "审批通过后，原密码和动态口令失效，本人凭新的激活码重新设置。"},
    [ACCOUNT_EMERGENCY_RESET] = {"应急重置", NULL},
    [ACCOUNT_APPROVE] = {"审批通过", "请核对姓名、角色和机构。开立或重置的激活码只显示一次。"},
    [ACCOUNT_DENY] = {"不予通过", "申请作废，安全管理员可更正后重新申请。"},
    [ACCOUNT_ACCEPT] = {"激活账号", NULL},
    [ACCOUNT_SIGN_IN_FAILED] = {"锁定", NULL},
    [ACCOUNT_SIGNED_IN] = {"登录", NULL},
    [ACCOUNT_UNLOCK] = {"解锁", "请先向本人核实，确认连续输入错误的是其本人。"},
    [ACCOUNT_TRAIN] = {"登记培训", "培训在有效期内，方可办理需要动态口令的操作。"},
    [ACCOUNT_MARK_DORMANT] = {"休眠", NULL},
    [ACCOUNT_LEAVE] = {"离职注销", "账号立即停用且不能恢复，办理记录保留。"},
};

static const char *account_event_explanation(enum account_event_kind    kind,
                                             const struct staff_member *s)
{
    if (kind == ACCOUNT_INVITE && staff_ldap_is_used())
        return "登录名须与统一身份认证中的相同。审批通过后，本人须在 7 日内凭激活码激活。";
    if (kind == ACCOUNT_RESET && s != NULL && staff_ldap_holds_passwords_for_role(&s->account))
        return "审批通过后，原动态口令失效，本人凭新的激活码重新绑定。统一身份密码不变。";
    return account_event_texts[kind].text;
}

bool account_event_is_allowed(const struct staff_change_context *o, const struct staff_member *s,
                              enum account_event_kind kind)
{
    struct staff_account_roster roster = o->roster;
    struct staff_account_status life = s->lifecycle;
    const struct account_event  trial = {
        .kind = kind, .by = staff_change_actor(o), .trained_until = INT64_MAX};
    return account_handle_event(&roster, &life, &trial, &(struct account_event_side_effects){0}) ==
           STEP_ACCEPTED;
}

/* Returns whether the person cannot sign in because the external single sign-on directory is no
 * longer used and the account has no local password. */
static bool needs_local_password(const struct staff_member *s)
{
    return !staff_ldap_is_used() && staff_lacks_local_password(&s->account);
}

bool account_bulk_event_is_allowed(const struct staff_change_context *o,
                                   const struct staff_member *s, enum account_event_kind kind)
{
    return (s->lifecycle.last_used_on == 0 || needs_local_password(s)) &&
           s->lifecycle.pending_request != REQUESTED_MOVE && account_event_is_allowed(o, s, kind);
}

static json_t *account_action_json(const struct accounts_view_input *from,
                                   const struct staff_member *s, enum account_event_kind kind)
{
    DEFER(form_fini) struct form form = {0};
    DEFER(buf_fini) struct buf   text = {0};
    const bool                   converts = kind == ACCOUNT_INVITE && s != NULL;
    enum gz_err                  e = buf_add_str(&text, account_event_explanation(kind, s));
    staff_form_add_fields(&form, from->organisation, kind, s);
    if (e == GZ_OK && (kind == ACCOUNT_LEAVE || kind == ACCOUNT_APPROVE))
        e = suit_handover_add_successor_field(
            from->cases, s,
            kind == ACCOUNT_LEAVE ? HANDOVER_STAFF_LEAVES : HANDOVER_STAFF_TRANSFERS, &form, &text);
    if (e != GZ_OK || buf_add_byte(&text, 0) != GZ_OK) return NULL;
    return ui_action_button_json(&(struct ui_action_button){
        .key = account_rows[kind].name,
        .extra_body_fields = kind == ACCOUNT_APPROVE
                                 ? json_pack("{sI}", "seen", (json_int_t)s->request_event_id)
                                 : NULL,
        .name = converts ? "转为实名账号" : account_event_texts[kind].name,
        .says = (const char *)text.p,
        .is_primary = kind == ACCOUNT_APPROVE || kind == ACCOUNT_INVITE,
        .fields_json = json_incref(form.fields)});
}

/* Adds a button to hand over the suits that this staff member can no longer work on, if a colleague
 * can take them. *message receives a sentence about those suits, if there are any. */
static enum gz_err add_button_to_hand_over_suits(const struct accounts_view_input *from,
                                                 const struct staff_member *s, struct buf *message,
                                                 json_t *actions)
{
    DEFER(form_fini) struct form form = {0};
    TRY(suit_handover_add_successor_field(from->cases, s, HANDOVER_ACCESS_LOST, &form, message));
    if (message->n == 0) return GZ_OK;
    TRY(buf_add_byte(message, 0));
    if (form.fields == NULL || !account_role_allows(from->change_context->actor, ACT_ACCOUNT_ASK))
        return GZ_OK;
    return json_append(actions,
                       ui_action_button_json(&(struct ui_action_button){
                           "hand_over", .name = "移交案件", .says = (const char *)message->p,
                           .is_primary = true, .fields_json = json_incref(form.fields)}));
}

struct staff_status_caption {
    enum staff_list_group group;
    const char           *state, *tone, *next_step;
};

static struct staff_status_caption status_of_active_staff(const struct staff_member *s,
                                                          struct time                now)
{
    const int64_t today = date_to_days(date_in_beijing(now)), trained = s->lifecycle.trained_until;
    const bool    needs_training =
        role_is_bank_staff(s->account.role) || s->account.role == ROLE_AUDITOR;
    if (s->account.is_disabled)
        return (struct staff_status_caption){STAFF_DISABLED, "已停用", "wait", "无"};
    if (s->lifecycle.state == ACCOUNT_NONE && people_are_named())
        return (struct staff_status_caption){STAFF_NEEDING_ATTENTION, "待转实名", "warn",
                                             "须在启用实名管理后 30 日内转为实名账号，逾期停用。"};
    if (needs_local_password(s))
        return (struct staff_status_caption){
            STAFF_NEEDING_ATTENTION, "待重置", "warn",
            "统一身份认证已停用，本人没有本系统的密码，须重置后登录。"};
    if (staff_lacks_local_password(&s->account))
        return (struct staff_status_caption){
            STAFF_NEEDING_ATTENTION, "待设置密码", "warn",
            "请本人尽快登录并设置密码，否则统一身份认证故障时无法登录。"};
    if (staff_is_locked(s, now))
        return (struct staff_status_caption){STAFF_NEEDING_ATTENTION, "已锁定", "bad",
                                             "锁定 30 分钟后可再次登录，也可由安全管理员解锁。"};
    if (!people_are_named()) return (struct staff_status_caption){STAFF_ACTIVE, "在用", "ok", "无"};
    if (today - s->lifecycle.last_used_on >= UNUSED_WARNING_DAYS)
        return (struct staff_status_caption){STAFF_NEEDING_ATTENTION, "60 天以上未登录", "warn",
                                             "满 90 天未登录的账号将休眠；已离职的请注销。"};
    if (needs_training && trained <= today + TRAINING_WARNING_DAYS)
        return (struct staff_status_caption){STAFF_NEEDING_ATTENTION,
                                             trained < today ? "待培训" : "培训即将到期", "warn",
                                             "完成培训后，由安全管理员登记。"};
    return (struct staff_status_caption){STAFF_ACTIVE, "在用", "ok", "无"};
}

static struct staff_status_caption status_of_staff(const struct staff_member *s, struct time now)
{
    static const char *const requests[] = {NULL, "开立待审批", "调岗待审批", "重置待审批"};
    if (s->lifecycle.pending_request != REQUESTED_NOTHING)
        return (struct staff_status_caption){STAFF_AWAITING_APPROVAL,
                                             requests[s->lifecycle.pending_request], "warn",
                                             "由申请人和本人以外的运维岗或负责人审批。"};
    if (s->lifecycle.state == ACCOUNT_INVITED)
        return (struct staff_status_caption){
            STAFF_ACTIVE, "待激活", "info",
            "本人在登录页面凭激活码激活；激活码遗失或过期的须重置。"};
    if (s->lifecycle.state == ACCOUNT_DORMANT)
        return (struct staff_status_caption){STAFF_NEEDING_ATTENTION, "已休眠", "wait",
                                             "继续使用须申请重置。"};
    if (s->lifecycle.state == ACCOUNT_LEFT)
        return (struct staff_status_caption){STAFF_DISABLED, "已注销", "wait", "无"};
    return status_of_active_staff(s, now);
}

static json_t *role_and_unit_text(const struct account_role_and_unit *post)
{
    return json_sprintf("%s，%s", role_label(post->role), post->unit);
}

static void add_staff_detail_row(json_t *facts, const char *name, json_t *text)
{
    json_array_append_new(facts, json_pack("{ss so}", "name", name, "says", text));
}

static json_t *day_in_chinese_json(int64_t days)
{
    const struct date day = date_of_days(days);
    return json_string(date_in_chinese(day).text);
}

static json_t *staff_details_json(const struct staff_account_status *a)
{
    json_t *facts = json_array();
    add_staff_detail_row(facts, "登录名", json_string(a->name));
    add_staff_detail_row(facts, "角色与机构", role_and_unit_text(&a->post));
    if (a->pending_request == REQUESTED_MOVE)
        add_staff_detail_row(facts, "申请调至", role_and_unit_text(&a->requested_post));
    if (a->trained_until != 0)
        add_staff_detail_row(facts, "培训有效期", day_in_chinese_json(a->trained_until));
    if (a->last_used_on != 0 && people_are_named())
        add_staff_detail_row(facts, "最近登录", day_in_chinese_json(a->last_used_on));
    return facts;
}

/* Returns the JSON array of one account's history, and creates it if needed. `histories` owns these
 * arrays, keyed by the raw bytes of the account's ID. */
static json_t *history_of_account(json_t *histories, int64_t account)
{
    const char *key = (const char *)&account;
    if (json_object_getn(histories, key, sizeof account) == NULL)
        (void)json_object_setn_new_nocheck(histories, key, sizeof account, json_array());
    return json_object_getn(histories, key, sizeof account);
}

static enum gz_err add_staff_event_to_history(void *histories, const struct staff_account_event *e)
{
    json_t *story = history_of_account(histories, e->account);
    char    at[TIME_TEXT_SIZE];
    if (json_array_size(story) == STORY_EVENTS_MAX) return GZ_OK;
    (void)time_encode((struct time){e->at_s, 0}, BEIJING_MINUTES, at);
    json_t *row = json_pack("{ss# ss ss% ss%}", "at", at, TO_THE_MINUTE, "what",
                            account_event_texts[e->kind].name, "by", e->actor.p, e->actor.n, "says",
                            e->detail.n == 0 ? "" : (const char *)e->detail.p, e->detail.n);
    return json_array_insert_new(story, 0, row) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Returns the role and branch that the person has, or will have if the pending request is
 * approved. */
static const struct account_role_and_unit *role_and_unit_after_approval(
    const struct staff_account_status *a)
{
    return a->pending_request == REQUESTED_MOVE ? &a->requested_post : &a->post;
}

static bool is_staff_branch_name_unknown(const struct staff_organisation   *organisation,
                                         const struct staff_account_status *a)
{
    return organisation->units != NULL && a->state != ACCOUNT_LEFT &&
           !known_branches_is_in_contracts_or_config(
               organisation->units, bytes_str(role_and_unit_after_approval(a)->unit));
}

/* Sets the columns of the person's row in the table of staff. */
static enum gz_err set_columns_of_staff_table_row(const struct accounts_view_input *from,
                                                  const struct staff_member *s, json_t *item)
{
    DEFER(buf_fini) struct buf         warning = {0};
    const struct staff_account_status *a = &s->lifecycle;
    if (is_staff_branch_name_unknown(from->organisation, a))
        TRY(known_branches_warn_if_unknown(
            from->organisation->units, bytes_str(role_and_unit_after_approval(a)->unit), &warning));
    return json_put(
        item, "staff",
        JSON_OBJECT_OF(
            PUT("number", a->number), PUT("role", role_label(a->post.role)),
            PUT("unit", a->post.unit),
            PUT("cases", officer_caseloads_open_suits_of(&from->cases->load, s->account.id).n),
            PUT_IF(a->last_used_on != 0 && people_are_named(), "used_on",
                   date_of_days(a->last_used_on)),
            PUT_IF(a->trained_until != 0, "trained_until", date_of_days(a->trained_until)),
            PUT_IF(warning.n > 0, "unit_warning", buf_bytes(&warning))));
}

static enum gz_err add_staff_member_to_group(const struct accounts_view_input *from,
                                             const struct staff_member *s, json_t *histories,
                                             json_t *groups)
{
    const struct staff_change_context *o = from->change_context;
    const struct staff_account_status *a = &s->lifecycle;
    struct staff_status_caption        is = status_of_staff(s, o->now);
    DEFER(buf_fini) struct buf         stranded = {0};
    DEFER(json_unref) json_t          *actions = json_array();
    char                               day[DATE_TEXT_SIZE];
    TRY(add_button_to_hand_over_suits(from, s, &stranded, actions));
    if (stranded.n > 0 && is.group != STAFF_AWAITING_APPROVAL && a->state != ACCOUNT_INVITED) {
        is.group = STAFF_NEEDING_ATTENTION;
        is.next_step = (const char *)stranded.p;
    }
    for (enum account_event_kind kind = ACCOUNT_INVITE; kind <= ACCOUNT_LEAVE; kind++)
        if (account_event_is_allowed(o, s, kind))
            TRY(json_append(actions, account_action_json(from, s, kind)));

    json_t *item = json_pack(
        "{ss ss ss ss ss ss so so sO sO ss*}", "key", a->name, "number",
        a->number[0] != 0 ? a->number : a->name, "title", s->account.person, "state", is.state,
        "tone", is.tone, "next", is.next_step, "says",
        role_and_unit_text(role_and_unit_after_approval(a)), "facts", staff_details_json(a), "acts",
        actions, "story", history_of_account(histories, s->account.id), "due",
        a->state == ACCOUNT_INVITED ? date_encode(date_of_days(a->invited_until), day) : NULL);
    TRY(json_append(json_object_get(json_array_get(groups, is.group), "items"), item));
    return set_columns_of_staff_table_row(from, s, item);
}

static void add_bulk_account_actions(const struct accounts_view_input *from,
                                     const struct staff_member *all, size_t n, json_t *actions)
{
    static const struct {
        enum account_event_kind kind;
        const char             *name, *text;
    } offers[] = {
        {ACCOUNT_APPROVE, "通过全部开立申请", "请先核对待审批的全部新账号。激活码只显示一次。"},
        {ACCOUNT_DENY, "退回全部开立申请", "新账号的申请全部作废，可更正名单后重新导入。"},
        {ACCOUNT_RESET, "申请补发全部激活码",
         "适用于所有尚未激活或待重置的人员。审批通过后原激活码失效。"},
    };
    for (size_t k = 0; k < COUNT_OF(offers); k++) {
        struct ui_action_button act = {account_rows[offers[k].kind].name, .name = offers[k].name,
                                       .says = offers[k].text};
        json_int_t              seen = 0, covered = 0;
        unsigned                doubtful = 0;
        char                    text[BULK_ACTION_TEXT_SIZE];
        for (size_t i = 0; i < n; i++) {
            if (all[i].request_event_id > seen) seen = all[i].request_event_id;
            if (!account_bulk_event_is_allowed(from->change_context, &all[i], offers[k].kind))
                continue;
            covered++;
            doubtful += is_staff_branch_name_unknown(from->organisation, &all[i].lifecycle);
        }
        if (covered < 2) continue;
        if (doubtful > 0 && offers[k].kind == ACCOUNT_APPROVE) {
            (void)snprintf(text, sizeof text,
                           "%s其中 %u 人的机构未见于借款合同或诉讼设置，已标为“待核对”。", act.says,
                           doubtful);
            act.says = text;
        }
        act.extra_body_fields = json_pack("{sI}", "seen", seen);
        json_array_append_new(actions, ui_action_button_json(&act));
    }
}

static json_t *accounts_page_buttons_json(const struct accounts_view_input *from,
                                          const struct staff_member *all, size_t n)
{
    static const struct form_field file[] = {
        {"file", "人员名单", TYPED_FILE, .accept = ".xlsx,.csv,.txt",
         .hint = "Excel 或 CSV，表头须有工号、姓名、角色、机构，无关的列将被忽略。"},
        {0}};
    static const struct ui_action_button import = {
        "import", .name = "导入人员名单", .fields = file,
        .says = "已有账号的人员只更新培训有效期。任一行有误时，整份名单均不导入。"};
    json_t *actions = json_array();
    if (account_role_allows(from->change_context->actor, ACT_ACCOUNT_ASK)) {
        json_array_append_new(actions, account_action_json(from, NULL, ACCOUNT_INVITE));
        json_array_append_new(actions, ui_action_button_json(&import));
    }
    add_bulk_account_actions(from, all, n, actions);
    return actions;
}

static enum gz_err write_accounts_intro_text(const struct staff_account_roster *roster,
                                             struct buf                        *out)
{
    const char *between = "";
    TRY(buf_add_str(out, "账号由安全管理员申请，另一人审批。"));
    if (staff_ldap_is_used()) TRY(buf_add_str(out, "管理员以外的人员使用统一身份密码。"));
    if (!people_are_named())
        return buf_add_str(out, "尚未启用实名管理，未绑定动态口令的账号仅凭密码登录。");
    for (size_t i = 0; i < roster->n; i++) {
        if (!account_is_last_administrator(roster, &roster->all[i])) continue;
        TRY(buf_add_all(out, between, role_label(roster->all[i].post.role)));
        between = "、";
    }
    return between[0] == 0 ? GZ_OK : buf_add_str(out, "角色仅有一人，建议增设备岗。");
}

enum gz_err accounts_page_json(const struct accounts_view_input *from, json_t **out)
{
    const struct staff_change_context *o = from->change_context;
    static const char *const names[STAFF_GROUPS] = {"待审批", "需关注", "其他人员", "已停用"};
    DEFER(wiped_buf_fini) struct buf list = {0}, context = {0};
    DEFER(json_unref) json_t        *stories = json_object();
    TRY(staff_account_list(o->db, &list));
    TRY(staff_events_visit_all(o->db, add_staff_event_to_history, stories));
    TRY(write_accounts_intro_text(&o->roster, &context));
    const struct staff_member *all = (const void *)list.p;
    const size_t               n = list.n / sizeof *all;
    size_t                     waiting = 0;
    *out = json_pack("{ss% so s[]}", "context", context.p, context.n, "begin",
                     accounts_page_buttons_json(from, all, n), "groups");
    json_t *groups = json_object_get(*out, "groups");
    for (size_t i = 0; i < STAFF_GROUPS; i++)
        json_array_append_new(groups, json_pack("{ss s[]}", "name", names[i], "items"));
    for (size_t i = 0; i < n; i++) {
        if (all[i].lifecycle.state == ACCOUNT_NONE && !staff_has_password(&all[i])) continue;
        TRY(add_staff_member_to_group(from, &all[i], stories, groups));
        waiting += all[i].lifecycle.pending_request != REQUESTED_NOTHING;
    }
    json_t *title = waiting > 0 ? json_sprintf("%zu 人待审批", waiting) : json_string("人员与权限");
    return json_put(*out, "title", title);
}
