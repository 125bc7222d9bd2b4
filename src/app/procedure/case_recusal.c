#include "app/procedure/case_recusal.h"

#include "host/json_type_conversions.h"

static bool is_named_in_unassigned_complaint(const struct compliance_case *f,
                                             const struct account         *who)
{
    if (f->row.kind != PROCEDURE_GRIEVANCE || who->person[0] == 0) return false;
    for (size_t i = 0; i < json_array_size(f->events); i++)
        if (compliance_case_event_at(f, i).kind == GRIEVANCE_ASSIGN) return false;
    return strstr(json_member_str(json_array_get(f->events, 0), "reason"), who->person) != NULL;
}

bool case_recusal_is_accused(const struct compliance_case *f, const struct account *who)
{
    return account_names_contain(&f->state_machine.accused_accounts, bytes_str(who->name)) ||
           is_named_in_unassigned_complaint(f, who);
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

bool case_recusal_bars_decision(const struct compliance_case *f, const struct account *who)
{
    const unsigned state = f->state_machine.state;
    if (f->row.kind == PROCEDURE_GRIEVANCE && state == GRIEVANCE_REVIEW)
        return case_recusal_entered_case(f, who) || has_entered(f, who, GRIEVANCE_APPEAL);
    return f->row.kind == PROCEDURE_COMPENSATION && state == COMPENSATION_FOUND &&
           case_recusal_entered_case(f, who);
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
            !account_names_contain(&f->state_machine.accused_accounts, e.by.account))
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
    if (account_names_contain(&e->accused_accounts, bytes_str(who->name)) ||
        account_names_contain(&e->accused_accounts, e->assignee))
        return RECUSAL_ACCUSED;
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
    if (case_recusal_is_accused(f, who)) return RECUSAL_ACCUSED;
    if (asks_for_withdrawal(f->row.kind, e->kind))
        return case_recusal_withdrawal_asker(f).n > 0 ? RECUSAL_WITHDRAWAL_ASKED : RECUSAL_NONE;
    const bool is_complaint = f->row.kind == PROCEDURE_GRIEVANCE;
    if (e->kind == (is_complaint ? GRIEVANCE_WITHDRAW : COMPENSATION_WITHDRAW))
        return check_withdrawal(f, who);
    if (is_complaint && e->kind == GRIEVANCE_ASSIGN) return check_assignment(f, who, e);
    return case_recusal_bars_decision(f, who) ? RECUSAL_OWN_ENTRY : RECUSAL_NONE;
}

const char *case_recusal_message(enum case_recusal recusal)
{
    static const char *const messages[] = {
        [RECUSAL_ACCUSED] = "被投诉的员工须回避：请由他人办理",
        [RECUSAL_OWN_ENTRY] = "代客户登记的人不能作出决定：请由另一人办理",
        [RECUSAL_OWN_COMPLAINT] = "登记投诉的人不能指定本人处理：请指定他人，或由他人指定",
        [RECUSAL_OWN_WITHDRAWAL] = "撤回由本人登记，须由另一名消保岗或负责人确认",
        [RECUSAL_WITHDRAWAL_UNASKED] =
            "员工代为撤回须两人办理：请先“登记客户撤回” (ask_withdrawal)，再由另一人撤回",
        [RECUSAL_WITHDRAWAL_ASKED] = "撤回已登记，待另一人确认"};
    assert(recusal != RECUSAL_NONE);
    return messages[recusal];
}
