#include "app/procedure/case_recusal.h"

#include "base/refusal.h"
#include "host/json_type_conversions.h"

bool case_recusal_is_barred(const struct compliance_case *f, const struct account *who)
{
    return barred_staff_contains(&f->barred, bytes_str(who->name));
}

static bool has_entered(const struct compliance_case *f, const struct account *who,
                        unsigned event_kind)
{
    for (size_t i = 0; i < json_array_size(f->events); i++) {
        const struct procedure_event e = compliance_case_event_at(f, i);
        if (e.kind == event_kind && bytes_eq(e.by.account, bytes_str(who->name))) return true;
    }
    return false;
}

/* A claim that an upheld complaint has opened is the bank's own act, and not the customer's. */
bool case_recusal_entered_case(const struct compliance_case *f, const struct account *who)
{
    if (f->row.kind == PROCEDURE_GRIEVANCE) return has_entered(f, who, GRIEVANCE_RECEIVE);
    return f->row.kind == PROCEDURE_COMPENSATION && has_entered(f, who, COMPENSATION_CLAIM) &&
           json_object_get(json_array_get(f->events, 0), "grievance") == NULL;
}

/* Whether the account entered, for the customer, the complaint, appeal or claim that now awaits a
 * decision. */
static bool awaits_decision_on_own_entry(const struct compliance_case *f, const struct account *who)
{
    const unsigned state = f->state_machine.state;
    if (f->row.kind == PROCEDURE_GRIEVANCE && state == GRIEVANCE_REVIEW)
        return case_recusal_entered_case(f, who) || has_entered(f, who, GRIEVANCE_APPEAL);
    return f->row.kind == PROCEDURE_COMPENSATION && state == COMPENSATION_FOUND &&
           case_recusal_entered_case(f, who);
}

bool case_recusal_bars_decision(const struct compliance_case *f, const struct account *who)
{
    const struct procedure *p = &f->state_machine;
    const struct bytes      login = bytes_str(who->name);
    const bool              reviews_own_answer = p->kind == PROCEDURE_GRIEVANCE &&
                                                 p->state == GRIEVANCE_REVIEW &&
                                                 bytes_eq(login, p->grievance.handler);
    return case_recusal_is_barred(f, who) || awaits_decision_on_own_entry(f, who) ||
           reviews_own_answer;
}

bool case_recusal_is_clearing(enum procedure_kind kind, unsigned event_kind)
{
    return (kind == PROCEDURE_GRIEVANCE && event_kind == GRIEVANCE_CLEAR) ||
           (kind == PROCEDURE_COMPENSATION && event_kind == COMPENSATION_CLEAR);
}

static bool is_accusation(enum procedure_kind kind, unsigned event_kind)
{
    return (kind == PROCEDURE_GRIEVANCE && event_kind == GRIEVANCE_ACCUSE) ||
           (kind == PROCEDURE_COMPENSATION && event_kind == COMPENSATION_ACCUSE);
}

static bool asks_for_withdrawal(enum procedure_kind kind, unsigned event_kind)
{
    return (kind == PROCEDURE_GRIEVANCE && event_kind == GRIEVANCE_ASK_WITHDRAWAL) ||
           (kind == PROCEDURE_COMPENSATION && event_kind == COMPENSATION_ASK_WITHDRAWAL);
}

/* A later step of the customer shows that he goes on, and so voids the entry. */
struct bytes case_recusal_withdrawal_asker(const struct compliance_case *f)
{
    for (size_t i = json_array_size(f->events); i-- > 0;) {
        const struct procedure_event e = compliance_case_event_at(f, i);
        if (json_member_is(json_array_get(f->events, i), "role", "customer")) break;
        if (asks_for_withdrawal(f->row.kind, e.kind) &&
            !barred_staff_contains(&f->barred, e.by.account))
            return e.by.account;
    }
    return (struct bytes){0};
}

static enum case_recusal check_withdrawal(const struct compliance_case *f,
                                          const struct account         *who)
{
    const struct bytes asker = case_recusal_withdrawal_asker(f);
    if (asker.n == 0) return RECUSAL_WITHDRAWAL_UNASKED;
    return bytes_eq(asker, bytes_str(who->name)) ? RECUSAL_OWN_WITHDRAWAL : RECUSAL_NONE;
}

static enum case_recusal check_assignment(const struct compliance_case *f,
                                          const struct account         *who,
                                          const struct procedure_event *e)
{
    if (account_names_contain(&e->accused_accounts, bytes_str(who->name))) return RECUSAL_ACCUSED;
    if (account_names_contain(&e->accused_accounts, e->assignee) ||
        barred_staff_contains(&f->barred, e->assignee))
        return RECUSAL_ASSIGNEE;
    const bool takes_it_himself = bytes_eq(e->assignee, bytes_str(who->name));
    return takes_it_himself && case_recusal_entered_case(f, who) ? RECUSAL_OWN_COMPLAINT
                                                                 : RECUSAL_NONE;
}

enum case_recusal case_recusal_check(const struct compliance_user_context *u,
                                     const struct compliance_case         *f,
                                     const struct procedure_event         *e)
{
    const struct account *who = u->account;
    if (f->row.kind > PROCEDURE_COMPENSATION || compliance_user_is_customer(u)) return RECUSAL_NONE;
    if (case_recusal_is_barred(f, who)) return RECUSAL_ACCUSED;
    if (is_accusation(f->row.kind, e->kind)) return RECUSAL_NONE;
    if (case_recusal_is_clearing(f->row.kind, e->kind))
        return barred_staff_newest_mention(&f->barred, f->row.number) == 0 ? RECUSAL_NO_MENTION
                                                                           : RECUSAL_NONE;
    if (asks_for_withdrawal(f->row.kind, e->kind))
        return case_recusal_withdrawal_asker(f).n > 0 ? RECUSAL_WITHDRAWAL_ASKED : RECUSAL_NONE;
    const bool is_complaint = f->row.kind == PROCEDURE_GRIEVANCE;
    if (e->kind == (is_complaint ? GRIEVANCE_WITHDRAW : COMPENSATION_WITHDRAW))
        return check_withdrawal(f, who);
    if (is_complaint && e->kind == GRIEVANCE_ASSIGN) return check_assignment(f, who, e);
    if (awaits_decision_on_own_entry(f, who)) return RECUSAL_OWN_ENTRY;
    /* An approval would make the finding of somebody who is now barred final. */
    const bool approves = !is_complaint && e->kind == COMPENSATION_APPROVE;
    return approves && barred_staff_contains(&f->barred, f->state_machine.compensation.assessor)
               ? RECUSAL_FINDER
               : RECUSAL_NONE;
}

static bool is_named_here(const struct compliance_case *f, struct bytes login)
{
    POOL_EACH(bar, f->barred.bars)
        if (bytes_eq(login, bytes_str(bar->login)) && barred_staff_may_clear(bar, f->row.number))
            return true;
    return false;
}

enum gz_err case_recusal_check_names(const struct compliance_case *f,
                                     const struct procedure_event *e, int64_t seen, struct buf *why)
{
    const struct account_names *names = &e->cleared_accounts;
    if (is_accusation(f->row.kind, e->kind) && e->accused_accounts.n == 0)
        return refuse(why, GZ_MALFORMED, "请写明“被投诉员工”的姓名或登录名");
    if (!case_recusal_is_clearing(f->row.kind, e->kind)) return GZ_OK;
    if (names->n == 0) return refuse(why, GZ_MALFORMED, "请写明“无须回避的员工”的姓名或登录名");
    if (seen != 0 && seen < barred_staff_newest_mention(&f->barred, f->row.number))
        return refuse(why, GZ_CONFLICT, "客户又提到了员工：请刷新页面，阅读新的内容后再登记");
    for (size_t i = 0; i < names->n; i++) {
        const bool is_accused = barred_staff_is_accused(&f->barred, names->of[i]);
        if (is_accused || !is_named_here(f, names->of[i]))
            return refusef(why, GZ_CONFLICT, "“无须回避的员工”中的账号 %.*s %s",
                           (int)names->of[i].n, (const char *)names->of[i].p,
                           is_accused ? "已登记为被投诉员工，不能解除回避"
                                      : "在本工单中未提到，或已解除回避：请对照“暂须回避”");
    }
    return GZ_OK;
}

const char *case_recusal_message(enum case_recusal recusal)
{
    static const char *const messages[] = {
        [RECUSAL_ACCUSED] = "被该客户投诉或提到的员工须回避：请由他人办理",
        [RECUSAL_ASSIGNEE] =
            "“处理人”须回避：请指定他人。客户只是提到而未投诉的，请先“登记无须回避” (clear)",
        [RECUSAL_FINDER] = "作出认定的人现须回避：请退回，由他人重新认定",
        [RECUSAL_NO_MENTION] =
            "本工单没有可解除的回避：被投诉员工不能解除；其他工单提到的，请在该工单登记",
        [RECUSAL_OWN_ENTRY] = "代客户登记的人不能作出决定：请由另一人办理",
        [RECUSAL_OWN_COMPLAINT] = "登记投诉的人不能指定本人处理：请指定他人，或由他人指定",
        [RECUSAL_OWN_WITHDRAWAL] = "撤回由本人登记，须由另一名消保岗或负责人确认",
        [RECUSAL_WITHDRAWAL_UNASKED] =
            "员工代为撤回须两人办理：请先“登记客户撤回” (ask_withdrawal)，再由另一人撤回",
        [RECUSAL_WITHDRAWAL_ASKED] = "撤回已登记，待另一人确认"};
    assert(recusal != RECUSAL_NONE);
    return messages[recusal];
}
