#include "compliance/procedure.h"

enum {
    CLAIMERS = ROLES_OF_STAFF | STEP_BIT(ROLE_BORROWER),
    UNDECIDED = STEP_BIT(COMPENSATION_CLAIMED) | STEP_BIT(COMPENSATION_FOUND),
    UNPAID = UNDECIDED | STEP_BIT(COMPENSATION_APPROVED),
    HANDLERS = STEP_BIT(ROLE_PROTECTION) | STEP_BIT(ROLE_CHIEF),
};
static const struct state_machine_event_rule compensation_rows[] = {
    [COMPENSATION_CLAIM] = {"claim", STEP_BIT(PROCEDURE_NEW), CLAIMERS},
    [COMPENSATION_FIND] = {"find", STEP_BIT(COMPENSATION_CLAIMED), STEP_BIT(ROLE_PROTECTION)},
    [COMPENSATION_APPROVE] = {"approve", STEP_BIT(COMPENSATION_FOUND), STEP_BIT(ROLE_CHIEF)},
    [COMPENSATION_RETURN] = {"return", STEP_BIT(COMPENSATION_FOUND), STEP_BIT(ROLE_CHIEF)},
    [COMPENSATION_PAY] = {"pay", STEP_BIT(COMPENSATION_APPROVED), STEP_BIT(ROLE_TREASURER)},
    [COMPENSATION_BOUNCE] = {"bounce", STEP_BIT(COMPENSATION_PAID), STEP_BIT(ROLE_TREASURER)},
    [COMPENSATION_ASK_WITHDRAWAL] = {"ask_withdrawal", UNDECIDED, HANDLERS},
    [COMPENSATION_WITHDRAW] = {"withdraw", UNDECIDED, CLAIMERS},
    [COMPENSATION_ACCUSE] = {"accuse", UNPAID, HANDLERS},
    [COMPENSATION_CLEAR] = {"clear", UNPAID, HANDLERS},
    [FUND_FILL] = {"fill", STEP_BIT(PROCEDURE_NEW), STEP_BIT(ROLE_TREASURER)},
    [FUND_RELEASE] = {"release", STEP_BIT(PROCEDURE_NEW), STEP_BIT(ROLE_CHIEF)},
    {0}};

static enum event_refusal check_compensation_event(const struct procedure       *p,
                                                   const struct procedure_event *e)
{
    const struct compensation_claim *c = &p->compensation;
    switch (e->kind) {
    case COMPENSATION_APPROVE:
    case COMPENSATION_RETURN:
    case COMPENSATION_PAY:
        return bytes_eq(e->by.account, c->assessor) || bytes_eq(e->by.account, c->approver)
                   ? STEP_SAME_PERSON
                   : STEP_ACCEPTED;
    case FUND_RELEASE:
        if (c->open_cases > 0) return STEP_OPEN_CASES;
        return e->fen > c->fund_fen ? STEP_TOO_MUCH : STEP_ACCEPTED;
    default: return STEP_ACCEPTED;
    }
}

static void apply_compensation_event(struct procedure *p, const struct procedure_event *e,
                                     struct procedure_side_effects *effects)
{
    struct compensation_claim *c = &p->compensation;
    const int64_t              today = event_beijing_day_number(&e->by);
    if (e->kind == COMPENSATION_ACCUSE || e->kind == COMPENSATION_CLEAR) return;
    if (e->kind != COMPENSATION_ASK_WITHDRAWAL)
        c->due_on = day_number_after_working_days(today, COMPENSATION_STEP_WORKING_DAYS);
    switch (e->kind) {
    case COMPENSATION_CLAIM:
        p->state = COMPENSATION_CLAIMED;
        c->claimed_fen = e->fen;
        c->due_on = day_number_after_working_days(today, COMPENSATION_FINDING_WORKING_DAYS);
        procedure_add_side_effect(effects, THEN_TELL_CUSTOMER, "received");
        break;
    case COMPENSATION_FIND:
        p->state = COMPENSATION_FOUND;
        c->assessor = e->by.account;
        c->amount_fen = e->fen - e->fen * e->whole_number / 100;
        procedure_add_side_effect(effects, THEN_TELL, "chief found");
        break;
    case COMPENSATION_RETURN:
        p->state = COMPENSATION_CLAIMED;
        procedure_add_side_effect(effects, THEN_TELL, "finder returned");
        break;
    case COMPENSATION_APPROVE:
        p->state = c->amount_fen > 0 ? COMPENSATION_APPROVED : COMPENSATION_REFUSED;
        c->approver = e->by.account;
        procedure_add_side_effect(effects, THEN_TELL_CUSTOMER,
                                  c->amount_fen > 0 ? "approved" : "refused");
        if (c->amount_fen > 0) procedure_add_side_effect(effects, THEN_TELL, "treasurer pay");
        break;
    case COMPENSATION_PAY:
        p->state = COMPENSATION_PAID;
        c->fund_fen -= c->amount_fen;
        procedure_add_side_effect(effects, THEN_TELL_CUSTOMER, "paid");
        if (c->fund_fen < 0) procedure_add_side_effect(effects, THEN_TELL, "chief fund_short");
        break;
    case COMPENSATION_BOUNCE:
        p->state = COMPENSATION_APPROVED;
        c->fund_fen += c->amount_fen;
        procedure_add_side_effect(effects, THEN_TELL_CUSTOMER, "bounced");
        break;
    case COMPENSATION_ASK_WITHDRAWAL:
        procedure_add_side_effect(effects, THEN_TELL_CUSTOMER, "withdrawal_asked");
        break;
    case COMPENSATION_WITHDRAW:
        p->state = COMPENSATION_WITHDRAWN;
        procedure_add_side_effect(effects, THEN_TELL_CUSTOMER, "withdrawn");
        break;
    default: c->fund_fen += e->kind == FUND_FILL ? e->fen : -e->fen;
    }
}

static int64_t compensation_deadline_day(const struct procedure *p)
{
    return p->state != PROCEDURE_NEW && p->state < COMPENSATION_PAID ? p->compensation.due_on : 0;
}

const struct procedure_state_machine compensation_machine = {
    compensation_rows, check_compensation_event, apply_compensation_event,
    compensation_deadline_day};
