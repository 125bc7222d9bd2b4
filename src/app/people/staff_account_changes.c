#include "app/people/staff_account_changes.h"

#include <ctype.h>
#include <stdio.h>

#include "app/audit_note.h"
#include "app/people/assurance.h"
#include "app/people/staff_ldap.h"
#include "app/people/staff_password.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "store/people/sign_in_session.h"
#include "store/people/stand_in.h"

static enum gz_err add_account_to_roster(struct staff_change_context       *o,
                                         const struct staff_account_status *lifecycle)
{
    TRY(buf_add(&o->roster_storage, (struct bytes){(const uint8_t *)lifecycle, sizeof *lifecycle}));
    o->roster.all = (const void *)o->roster_storage.p;
    o->roster.n++;
    return GZ_OK;
}

static enum gz_err update_account_in_roster(struct staff_change_context       *o,
                                            const struct staff_account_status *lifecycle)
{
    struct staff_account_status *all = (void *)o->roster_storage.p;
    for (size_t i = 0; i < o->roster.n; i++) {
        if (strcmp(all[i].name, lifecycle->name) != 0) continue;
        all[i] = *lifecycle;
        return GZ_OK;
    }
    return add_account_to_roster(o, lifecycle);
}

enum gz_err staff_change_load_accounts(struct staff_change_context *o)
{
    DEFER(wiped_buf_fini) struct buf list = {0};
    TRY(staff_account_list(o->db, &list));
    const struct staff_member *all = (const void *)list.p;
    for (size_t i = 0; i < list.n / sizeof *all; i++) {
        if (all[i].lifecycle.state == ACCOUNT_NONE) continue;
        TRY(add_account_to_roster(o, &all[i].lifecycle));
        if (all[i].lifecycle.last_used_on != 0)
            o->roster.roles_ever_used |= account_role_bit(&all[i].account);
    }
    return GZ_OK;
}

void staff_change_context_fini(struct staff_change_context *o)
{
    buf_fini(&o->roster_storage);
    wiped_buf_fini(&o->invitations);
}

bool staff_has_password(const struct staff_member *s)
{
    return s->account.password[0] == '$';
}

enum gz_err staff_prepare_account_for_login_name(struct db *db, const char *name,
                                                 const char *person, struct staff_member *out,
                                                 struct buf *why)
{
    const enum gz_err e = staff_account_get(db, bytes_str(name), out);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_MISSING) *out = (struct staff_member){.account.is_disabled = true};
    /* An invitation that was withdrawn before activation frees its login name. */
    if (out->lifecycle.state == ACCOUNT_LEFT && out->lifecycle.last_used_on == 0)
        out->lifecycle.state = ACCOUNT_NONE;
    if (out->lifecycle.state == ACCOUNT_LEFT)
        return refusef(
            why, GZ_CONFLICT,
            "“登录名”%s 属于已离职注销的%s，不能恢复：确属重新入职或另有其人的，请另填一个登录名",
            name, out->account.person);
    const bool is_own = staff_has_password(out) && strcmp(out->account.person, person) == 0 &&
                        out->account.role != ROLE_BORROWER;
    if (out->lifecycle.state != ACCOUNT_NONE || (out->account.password[0] != 0 && !is_own))
        return refusef(why, GZ_CONFLICT, "“登录名”%s 已由%s使用：请另填一个登录名", name,
                       out->account.person);
    (void)snprintf(out->account.name, sizeof out->account.name, "%s", name);
    (void)snprintf(out->lifecycle.name, sizeof out->lifecycle.name, "%s", name);
    (void)snprintf(out->account.person, sizeof out->account.person, "%s", person);
    return GZ_OK;
}

struct hash activation_code_hash(struct bytes typed)
{
    uint8_t plain[ACTIVATION_CODE_SIZE] = {0};
    for (size_t i = 0, n = 0; i < typed.n && n < sizeof plain; i++)
        if (isalnum(typed.p[i])) plain[n++] = (uint8_t)toupper(typed.p[i]);
    return hash_of(SUITE_GM, BYTES_OF(plain));
}

void activation_code_draw(char out[ACTIVATION_CODE_SIZE])
{
    static const char letters[] = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789";
    uint8_t           drawn[ACTIVATION_CODE_SIZE - 1];
    random_bytes(drawn, sizeof drawn);
    for (size_t i = 0; i < sizeof drawn; i++)
        out[i] = (char)(i % 5 == 4 ? '-' : letters[drawn[i] % (sizeof letters - 1)]);
    out[sizeof drawn] = 0;
}

static enum gz_err issue_activation_code(struct staff_change_context *o, struct staff_member *s)
{
    struct staff_invitation given = {.account = s->account, .last_day = s->lifecycle.invited_until};
    activation_code_draw(given.code);
    s->activation_code_hash = activation_code_hash(bytes_str(given.code));
    random_bytes(s->totp_seed.b, sizeof s->totp_seed.b);
    return buf_add(&o->invitations, (struct bytes){(const uint8_t *)&given, sizeof given});
}

static const char *account_refusal_text(enum event_refusal refusal)
{
    static const char *const texts[] = {
        [STEP_ROLE] = PERMISSION_REFUSAL,
        [STEP_BEGUN] = "该角色已有账号：请在“人员与权限”页面申请",
        [STEP_PERSON_TWICE] = "该“工号”已有账号：一人只能有一个账号",
        [STEP_HOUSE] = "该角色只能设在本级机构：“机构”请留空",
        [STEP_SELF] = "不能为本人办理：请由另一位安全管理员办理",
        [STEP_NEEDLESS] = "该角色无须应急重置：请由安全管理员在页面申请重置",
        [STEP_TWO] = "须由另外两人办理，且分属运维岗、安全管理员、审计管理员、负责人中的两个角色",
        [STEP_NOTHING] = "该账号没有待审批的申请：请刷新页面",
        [STEP_SAME_PERSON] = "不能审批本人提出或涉及本人的申请：请由另一位审批人办理",
        [STEP_LAST] = "该角色仅此一人：请先为接任者开立并激活账号",
        [STEP_PAST] = "“培训有效期”早于今日：请核对日期",
    };
    return refusal < COUNT_OF(texts) && texts[refusal] != NULL
               ? texts[refusal]
               : "账号的当前状态不允许此操作：请刷新页面";
}

/* Updates the account's row to match its lifecycle state. An existing account that is being
 * converted to a real-name account stays unchanged until the conversion is approved. Needless
 * writes are avoided, because each write makes the server rebuild every to-do list. */
static enum gz_err sync_account_row_with_lifecycle_state(struct db *db, struct staff_member *s,
                                                         const struct staff_account_status *before)
{
    struct account *a = &s->account;
    const bool      is_moved =
        a->role != s->lifecycle.post.role || strcmp(a->branch, s->lifecycle.post.unit) != 0;
    if (s->lifecycle.state == ACCOUNT_REQUESTED && staff_has_password(s)) return GZ_OK;
    if (s->lifecycle.state == before->state && !is_moved) return GZ_OK;
    if (is_moved && staff_has_password(s) && staff_ldap_holds_passwords_for_role(a))
        TRY(staff_switch_from_local_password_to_ldap(db, s));
    a->role = s->lifecycle.post.role;
    memcpy(a->branch, s->lifecycle.post.unit, sizeof a->branch);
    if (s->lifecycle.state != before->state)
        a->is_disabled = !account_is_active_or_locked(&s->lifecycle);
    return a->id == 0 ? account_add(db, a) : account_update(db, a);
}

static enum gz_err add_event_to_account_history(const struct staff_change_context *o,
                                                struct staff_member               *s,
                                                const struct account_event        *e)
{
    DEFER(buf_fini) struct buf detail = {0};
    char                       day[DATE_TEXT_SIZE];
    if (e->kind == ACCOUNT_SIGNED_IN ||
        (e->kind == ACCOUNT_SIGN_IN_FAILED && s->lifecycle.state != ACCOUNT_LOCKED))
        return GZ_OK;
    if (e->post.role != ROLE_NOBODY)
        TRY(buf_add_all(&detail, role_label(e->post.role), "，", e->post.unit, "。"));
    if (e->trained_until != 0)
        TRY(buf_add_all(&detail, "培训有效期至 ", date_encode(date_of_days(e->trained_until), day),
                        "。"));
    TRY(buf_add(&detail, o->reason));
    struct staff_account_event row = {.account = s->account.id,
                                      .at_s = o->now.s,
                                      .kind = e->kind,
                                      .actor =
                                          bytes_str(o->actor == NULL ? "系统" : o->actor->person),
                                      .detail = buf_bytes(&detail)};
    TRY(staff_event_add(o->db, &row));
    if (e->kind == ACCOUNT_INVITE || e->kind == ACCOUNT_MOVE || e->kind == ACCOUNT_RESET)
        s->request_event_id = row.id;
    return GZ_OK;
}

static enum gz_err apply_account_event_effect(struct staff_change_context   *o,
                                              struct staff_member           *s,
                                              enum account_event_side_effect effect)
{
    switch (effect) {
    case DO_HAND_CODE: return issue_activation_code(o, s);
    case DO_END_SESSIONS: return session_end_all_of_user(o->db, s->account.id);
    /* Nothing to do: tasks leave a user's to-do list by themselves once the user's role or branch
     * no longer qualifies (account_may_take_todo). */
    case DO_HAND_BACK_TASKS:
    /* Nothing is sent for these notifications. Users see them as reminders, which
     * staff_add_account_reminders derives from the stored accounts. */
    case DO_TELL_ALLOWER_ASKED:
    case DO_TELL_HOUSE_RESCUED:
    case DO_TELL_SECURITY_LOCKED: break;
    }
    return GZ_OK;
}

struct event_actor staff_change_actor(const struct staff_change_context *o)
{
    if (o->actor == NULL) return (struct event_actor){o->now, BYTES_LIT(""), ROLE_TIMER};
    return (struct event_actor){o->now, bytes_str(o->actor->name),
                                stand_in_role(o->actor, ACT_ACCOUNT_READ)};
}

enum gz_err staff_apply_account_event(struct staff_change_context *o, struct staff_member *s,
                                      struct account_event e, struct buf *why)
{
    const struct staff_account_status before = s->lifecycle;
    struct account_event_side_effects effects = {0};
    e.by = staff_change_actor(o);
    const enum event_refusal no = account_handle_event(&o->roster, &s->lifecycle, &e, &effects);
    if (no != STEP_ACCEPTED) return refuse(why, GZ_CONFLICT, account_refusal_text(no));
    if (o->actor != NULL) audit_note_add_accessed_object(bytes_str(s->lifecycle.name));
    TRY(update_account_in_roster(o, &s->lifecycle));
    /* A rejected invitation frees its login name, so that a corrected invitation can use it. */
    if (e.kind == ACCOUNT_DENY && before.state == ACCOUNT_REQUESTED)
        s->lifecycle.state = ACCOUNT_NONE;
    else TRY(sync_account_row_with_lifecycle_state(o->db, s, &before));
    for (size_t i = 0; i < effects.n; i++) TRY(apply_account_event_effect(o, s, effects.of[i]));
    TRY(add_event_to_account_history(o, s, &e));
    return staff_account_put_lifecycle(o->db, s);
}

static enum gz_err deactivate_account_if_unused(struct staff_change_context *o,
                                                struct staff_member *s, int64_t named_days)
{
    DEFER(buf_fini) struct buf why = {0};
    if (s->lifecycle.state <= ACCOUNT_REQUESTED && named_days >= FORMER_ACCOUNT_DAYS &&
        !s->account.is_disabled) {
        s->account.is_disabled = true;
        return account_update(o->db, &s->account);
    }
    /* Sign-ins have been recorded only since personal staff accounts became mandatory. No account
     * counts as dormant in the first DORMANT_AFTER_DAYS after that switch. */
    if (account_is_active_or_locked(&s->lifecycle) && named_days < DORMANT_AFTER_DAYS) return GZ_OK;
    if (account_is_last_administrator(&o->roster, &s->lifecycle)) return GZ_OK;
    const enum gz_err e =
        staff_apply_account_event(o, s, (struct account_event){.kind = ACCOUNT_MARK_DORMANT}, &why);
    return e == GZ_CONFLICT ? GZ_OK : e;
}

enum gz_err staff_mark_dormant_accounts(struct db *db, struct time now)
{
    DEFER(staff_change_context_fini) struct staff_change_context o = {.db = db, .now = now};
    DEFER(wiped_buf_fini) struct buf                             list = {0};
    const int64_t                      today = date_to_days(date_in_beijing(now));
    struct dormant_account_check_dates sweep;
    if (!people_are_named()) return GZ_OK;
    TRY(dormant_account_check_get_dates(db, &sweep));
    if (sweep.last_check_day == today) return GZ_OK;
    const int64_t named_days = sweep.checks_start_day == 0 ? 0 : today - sweep.checks_start_day;
    DB_BEGIN(db);
    TRY(staff_change_load_accounts(&o));
    TRY(staff_account_list(db, &list));
    struct staff_member *all = (void *)list.p;
    for (size_t i = 0; i < list.n / sizeof *all; i++)
        TRY(deactivate_account_if_unused(&o, &all[i], named_days));
    TRY(dormant_account_check_set_last_run_day(db, today));
    return db_commit(db);
}
