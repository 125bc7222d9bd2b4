#include "compliance/procedure.h"

enum { SERVING = STEP_BIT(EXIT_PLANNED) | STEP_BIT(EXIT_FROZEN) };
static const struct state_machine_event_rule exit_rows[] = {
    [EXIT_PLAN] = {"plan", STEP_BIT(PROCEDURE_NEW), STEP_BIT(ROLE_CHIEF)},
    [EXIT_NOTIFY] = {"notify", SERVING, ROLES_OF_STAFF},
    [EXIT_RECEIPT] = {"receipt", SERVING, ROLES_OF_STAFF | STEP_BIT(ROLE_BORROWER)},
    /* This table allows signing off a shutdown step in every state and for every role, because
     * check_shutdown_sign_off does the real check. */
    [EXIT_SIGN] = {"sign", UINT32_MAX, UINT32_MAX},
    [EXIT_ABANDON] = {"abandon", SERVING, STEP_BIT(ROLE_CHIEF)},
    {0}};

int64_t shutdown_service_end_day_for_customer(const struct service_shutdown_plan *plan,
                                              int64_t notice_received_on)
{
    if (notice_received_on == 0) return 0;
    return notice_received_on + EXIT_NOTICE_DAYS > plan->last_day
               ? notice_received_on + EXIT_NOTICE_DAYS
               : plan->last_day;
}

enum role shutdown_step_signing_role(unsigned step)
{
    return step == EXIT_HANDED_OVER || step == EXIT_FINISHED ? ROLE_CHIEF : ROLE_OPERATOR;
}

static enum event_refusal check_shutdown_sign_off(const struct procedure       *p,
                                                  const struct procedure_event *e)
{
    const struct service_shutdown_plan *x = &p->exit;
    const unsigned                      step = EXIT_FROZEN + e->choice;
    const int64_t                       today = event_beijing_day_number(&e->by);
    if (p->state + 1 != step) return STEP_STATE;
    if (e->by.role != shutdown_step_signing_role(step)) return STEP_ROLE;
    if (e->by.role == ROLE_CHIEF && bytes_eq(e->by.account, x->signer)) return STEP_SAME_PERSON;
    if (step == EXIT_SHUT &&
        (x->customers.unreceived > 0 || x->last_day > today ||
         shutdown_service_end_day_for_customer(x, x->customers.last_received_on) > today))
        return STEP_CUSTOMERS;
    return e->whole_number != 0 ? STEP_UNDONE : STEP_ACCEPTED;
}

static enum event_refusal check_shutdown_event(const struct procedure       *p,
                                               const struct procedure_event *e)
{
    const int64_t today = event_beijing_day_number(&e->by), sent = p->exit.customer_notice_sent_on;
    switch (e->kind) {
    case EXIT_PLAN: return e->day < today + EXIT_PLAN_DAYS ? STEP_TOO_SOON : STEP_ACCEPTED;
    case EXIT_RECEIPT:
        if (sent == 0) return STEP_NOT_SENT;
        return e->method == NOTICE_WAS_PUBLISHED && today < sent + EXIT_PUBLIC_NOTICE_DAYS
                   ? STEP_EARLY
                   : STEP_ACCEPTED;
    case EXIT_SIGN: return check_shutdown_sign_off(p, e);
    default: return STEP_ACCEPTED;
    }
}

static void sign_off_shutdown_step(struct procedure *p, const struct procedure_event *e,
                                   struct procedure_side_effects *effects)
{
    p->state = EXIT_FROZEN + e->choice;
    p->exit.signer = e->by.account;
    p->exit.signed_on = event_beijing_day_number(&e->by);
    if (p->state == EXIT_FROZEN) procedure_add_side_effect(effects, THEN_STOP, NULL);
    if (p->state == EXIT_SHUT) {
        procedure_add_side_effect(effects, THEN_CLOSE_INTAKE, NULL);
        procedure_add_side_effect(effects, THEN_TELL_CUSTOMERS, "ended");
    }
    if (p->state == EXIT_FINISHED) {
        procedure_add_side_effect(effects, THEN_PUBLISH_REPORT, NULL);
        procedure_add_side_effect(effects, THEN_CLOSE_LOG, NULL);
    }
}

static void apply_shutdown_event(struct procedure *p, const struct procedure_event *e,
                                 struct procedure_side_effects *effects)
{
    switch (e->kind) {
    case EXIT_PLAN:
        p->state = EXIT_PLANNED;
        p->exit.last_day = e->day;
        procedure_add_side_effect(effects, THEN_TELL, "regulator plan");
        break;
    case EXIT_SIGN: sign_off_shutdown_step(p, e, effects); break;
    case EXIT_ABANDON:
        if (p->state == EXIT_FROZEN) procedure_add_side_effect(effects, THEN_RESUME, NULL);
        if (p->exit.customers.unsent < p->exit.customers.customers_n)
            procedure_add_side_effect(effects, THEN_TELL_CUSTOMERS, "abandoned");
        p->state = EXIT_ABANDONED;
        break;
    default: break;
    }
}

static int64_t shutdown_next_deadline_day(const struct procedure *p)
{
    const struct service_shutdown_plan *x = &p->exit;
    if (p->state >= EXIT_FINISHED) return 0;
    if (p->state >= EXIT_SHUT) return x->signed_on + EXIT_STEP_DAYS;
    return x->last_day - (x->customers.unsent > 0 ? EXIT_NOTICE_DAYS : 0);
}

const struct procedure_state_machine exit_machine = {
    exit_rows, check_shutdown_event, apply_shutdown_event, shutdown_next_deadline_day};
