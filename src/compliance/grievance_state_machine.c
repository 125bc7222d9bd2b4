#include "compliance/procedure.h"

enum {
    UNANSWERED = STEP_BIT(GRIEVANCE_OPEN) | STEP_BIT(GRIEVANCE_PAUSED),
    UNCLOSED = UNANSWERED | STEP_BIT(GRIEVANCE_ANSWERED) | STEP_BIT(GRIEVANCE_REVIEW),
    COMPLAINERS = ROLES_OF_STAFF | STEP_BIT(ROLE_BORROWER),
    HANDLERS = STEP_BIT(ROLE_PROTECTION) | STEP_BIT(ROLE_CHIEF),
};
static const struct state_machine_event_rule grievance_rows[] = {
    [GRIEVANCE_RECEIVE] = {"receive", STEP_BIT(PROCEDURE_NEW), COMPLAINERS},
    [GRIEVANCE_ASSIGN] = {"assign", UNANSWERED, HANDLERS},
    [GRIEVANCE_ANSWER] = {"answer", UNANSWERED, HANDLERS},
    [GRIEVANCE_EXTEND] = {"extend", STEP_BIT(GRIEVANCE_OPEN), HANDLERS},
    [GRIEVANCE_PAUSE] = {"pause", STEP_BIT(GRIEVANCE_OPEN), HANDLERS},
    [GRIEVANCE_RESUME] = {"resume", STEP_BIT(GRIEVANCE_PAUSED), HANDLERS},
    [GRIEVANCE_ADD] = {"add", UNANSWERED, COMPLAINERS},
    [GRIEVANCE_ASK_WITHDRAWAL] = {"ask_withdrawal", UNANSWERED, HANDLERS},
    [GRIEVANCE_WITHDRAW] = {"withdraw", UNANSWERED, COMPLAINERS},
    [GRIEVANCE_APPEAL] = {"appeal", STEP_BIT(GRIEVANCE_ANSWERED), COMPLAINERS},
    [GRIEVANCE_DECIDE] = {"decide", STEP_BIT(GRIEVANCE_REVIEW),
                          STEP_BIT(ROLE_REVIEWER) | STEP_BIT(ROLE_CHIEF)},
    [GRIEVANCE_ACCUSE] = {"accuse", UNCLOSED, HANDLERS},
    [GRIEVANCE_CLEAR] = {"clear", UNCLOSED, HANDLERS},
    [GRIEVANCE_LAPSE] = {"lapse", STEP_BIT(GRIEVANCE_ANSWERED), STEP_BIT(ROLE_TIMER)},
    {0}};

static int64_t statutory_answer_period_days(const struct customer_grievance *g, unsigned extensions)
{
    if (extensions == 0) return GRIEVANCE_LEGAL_DAYS;
    return extensions == 1 && g->channel != VIA_PBC ? GRIEVANCE_EXTENDED_DAYS
                                                    : GRIEVANCE_LONGEST_DAYS;
}

static int64_t statutory_answer_deadline(const struct customer_grievance *g)
{
    return g->received_on + g->paused_days + statutory_answer_period_days(g, g->extensions);
}

static int64_t reply_deadline_promised_to_customer(const struct customer_grievance *g)
{
    const int64_t day =
        day_number_after_working_days(g->received_on, GRIEVANCE_PROMISED_WORKING_DAYS);
    return day < g->received_on + GRIEVANCE_LEGAL_DAYS ? day
                                                       : g->received_on + GRIEVANCE_LEGAL_DAYS;
}

bool grievance_is_late(const struct procedure *p, int64_t today)
{
    return p->grievance.is_late || (p->state < GRIEVANCE_ANSWERED &&
                                    today > reply_deadline_promised_to_customer(&p->grievance));
}

static enum event_refusal check_deadline_extension(const struct customer_grievance *g,
                                                   const struct event_actor        *by)
{
    if (statutory_answer_period_days(g, g->extensions) == GRIEVANCE_LONGEST_DAYS)
        return STEP_NO_MORE;
    if (event_beijing_day_number(by) > statutory_answer_deadline(g)) return STEP_LATE;
    if (statutory_answer_period_days(g, g->extensions + 1) != GRIEVANCE_LONGEST_DAYS)
        return STEP_ACCEPTED;
    if (by->role != ROLE_CHIEF) return STEP_CHIEF;
    return bytes_eq(by->account, g->handler) ? STEP_SAME_PERSON : STEP_ACCEPTED;
}

static enum event_refusal check_grievance_event(const struct procedure       *p,
                                                const struct procedure_event *e)
{
    const struct customer_grievance *g = &p->grievance;
    const int64_t                    today = event_beijing_day_number(&e->by);
    const bool                       is_handler = bytes_eq(e->by.account, g->handler);
    switch (e->kind) {
    case GRIEVANCE_RECEIVE: return e->day > today ? STEP_DATE : STEP_ACCEPTED;
    case GRIEVANCE_ASSIGN:
        return account_names_contain(&p->accused_accounts, e->assignee) ? STEP_INTERESTED
                                                                        : STEP_ACCEPTED;
    case GRIEVANCE_EXTEND: return check_deadline_extension(g, &e->by);
    case GRIEVANCE_ANSWER: return is_handler ? STEP_ACCEPTED : STEP_HANDLER;
    case GRIEVANCE_APPEAL: return today > g->appeal_deadline ? STEP_LATE : STEP_ACCEPTED;
    case GRIEVANCE_DECIDE: return is_handler ? STEP_SAME_PERSON : STEP_ACCEPTED;
    case GRIEVANCE_LAPSE: return today <= g->appeal_deadline ? STEP_EARLY : STEP_ACCEPTED;
    default: return STEP_ACCEPTED;
    }
}

static void report_grievance_to_regulator(const struct customer_grievance *g,
                                          struct procedure_side_effects   *effects)
{
    static const char *const codes[] = {
        [VIA_PBC] = "pbc", [VIA_NFRA] = "nfra", [VIA_PCAC] = "pcac"};
    if (codes[g->channel] != NULL)
        procedure_add_side_effect(effects, THEN_REPORT, codes[g->channel]);
}

static void answer_grievance(struct customer_grievance *g, const struct procedure_event *e,
                             struct procedure_side_effects *effects)
{
    const int64_t today = event_beijing_day_number(&e->by);
    const int64_t arrives = today + (e->method == REPLIED_BY_POST ? GRIEVANCE_POST_DAYS : 0);
    g->appeal_deadline = day_number_after_working_days(arrives + GRIEVANCE_APPEAL_DAYS - 1, 1);
    g->is_late |= today > reply_deadline_promised_to_customer(g);
    if (e->method != REPLIED_IN_VAIN)
        procedure_add_side_effect(effects, THEN_TELL_CUSTOMER, "answered");
    report_grievance_to_regulator(g, effects);
    procedure_add_side_effect(effects, THEN_COUNT, g->is_late ? "late" : "in_time");
    if (e->has_loss && e->choice <= GRIEVANCE_PARTLY)
        procedure_add_side_effect(effects, THEN_OPEN_COMPENSATION, NULL);
}

/* For each event of a customer's complaint: the complaint's next state (0 if unchanged), and the
 * notification that the customer gets (NULL for none). */
static const struct {
    unsigned    state;
    const char *customer_notice;
} grievance_results[] = {
    [GRIEVANCE_RECEIVE] = {GRIEVANCE_OPEN, "received"},
    [GRIEVANCE_ANSWER] = {GRIEVANCE_ANSWERED, NULL},
    [GRIEVANCE_EXTEND] = {GRIEVANCE_OPEN, "extended"},
    [GRIEVANCE_PAUSE] = {GRIEVANCE_PAUSED, "paused"},
    [GRIEVANCE_RESUME] = {GRIEVANCE_OPEN, "resumed"},
    [GRIEVANCE_ASK_WITHDRAWAL] = {0, "withdrawal_asked"},
    [GRIEVANCE_WITHDRAW] = {GRIEVANCE_CLOSED, "withdrawn"},
    [GRIEVANCE_APPEAL] = {GRIEVANCE_REVIEW, "appeal_received"},
    [GRIEVANCE_DECIDE] = {GRIEVANCE_CLOSED, "decided"},
    [GRIEVANCE_LAPSE] = {GRIEVANCE_CLOSED, NULL},
};

static void apply_grievance_event(struct procedure *p, const struct procedure_event *e,
                                  struct procedure_side_effects *effects)
{
    struct customer_grievance *g = &p->grievance;
    const int64_t              today = event_beijing_day_number(&e->by);
    if (grievance_results[e->kind].state != 0) p->state = grievance_results[e->kind].state;
    if (grievance_results[e->kind].customer_notice != NULL)
        procedure_add_side_effect(effects, THEN_TELL_CUSTOMER,
                                  grievance_results[e->kind].customer_notice);
    switch (e->kind) {
    case GRIEVANCE_RECEIVE:
        g->channel = e->choice;
        g->received_on = e->day != 0 ? e->day : today;
        break;
    case GRIEVANCE_ASSIGN:
        g->handler = e->assignee;
        procedure_add_side_effect(effects, THEN_TELL, "handler assigned");
        break;
    case GRIEVANCE_ANSWER: answer_grievance(g, e, effects); break;
    case GRIEVANCE_EXTEND: g->extensions++; break;
    case GRIEVANCE_PAUSE: g->paused_on = today; break;
    case GRIEVANCE_RESUME: g->paused_days += today - g->paused_on; break;
    case GRIEVANCE_ADD:
        if (e->choice == ADDED_BY_STAFF) break;
        g->is_late |= today > reply_deadline_promised_to_customer(g);
        g->received_on = g->paused_on = today;
        g->paused_days = g->extensions = 0;
        procedure_add_side_effect(effects, THEN_TELL_CUSTOMER, "restarted");
        break;
    case GRIEVANCE_WITHDRAW:
        g->is_late |= today > reply_deadline_promised_to_customer(g);
        report_grievance_to_regulator(g, effects);
        break;
    case GRIEVANCE_APPEAL:
        g->appeal_deadline = today + GRIEVANCE_REVIEW_DAYS;
        procedure_add_side_effect(effects, THEN_TELL, "chief appeal");
        break;
    case GRIEVANCE_DECIDE:
        report_grievance_to_regulator(g, effects);
        if (e->has_loss && e->choice == GRIEVANCE_CHANGED)
            procedure_add_side_effect(effects, THEN_OPEN_COMPENSATION, NULL);
        break;
    default: break;
    }
}

static int64_t grievance_next_deadline_day(const struct procedure *p)
{
    const struct customer_grievance *g = &p->grievance;
    if (p->state == GRIEVANCE_OPEN)
        return g->extensions > 0 || g->paused_days > 0 ? statutory_answer_deadline(g)
                                                       : reply_deadline_promised_to_customer(g);
    return p->state == GRIEVANCE_ANSWERED || p->state == GRIEVANCE_REVIEW ? g->appeal_deadline : 0;
}

const struct procedure_state_machine grievance_machine = {
    grievance_rows, check_grievance_event, apply_grievance_event, grievance_next_deadline_day};
