#include "compliance/passwordless_sign_in_state_machine.h"

enum {
    NONE = STEP_BIT(ENTRY_STATE_NONE),
    ISSUED = STEP_BIT(TICKET_ISSUED),
    HANDED = STEP_BIT(TICKET_ACCESS_CODE),
    ASKED = STEP_BIT(AGENT_PENDING),
    LIVE = STEP_BIT(AGENT_ACTIVE),
    ENDED = STEP_BIT(ENTRY_STATE_ENDED),
    CLERK = STEP_BIT(ROLE_CLERK),
    TIMER = STEP_BIT(ROLE_TIMER),
    APPOINTERS = STEP_BIT(ROLE_OFFICER) | CLERK | STEP_BIT(ROLE_BORROWER) | STEP_BIT(ROLE_PARTY),
};

const struct state_machine_event_rule entry_rows[] = {
    [ENTRY_ISSUE_TICKET] = {"issue", NONE, STEP_BIT(ROLE_CALLER)},
    [ENTRY_ISSUE_ACCESS_CODE] = {"hand_out", NONE | HANDED | ENDED, CLERK},
    [ENTRY_WRONG_CODE] = {"wrong", HANDED, TIMER},
    [ENTRY_OPEN_SESSION] = {"open", ISSUED | HANDED, TIMER},
    [ENTRY_APPOINT_AGENT] = {"appoint", NONE | ENDED, APPOINTERS},
    [ENTRY_APPROVE_AGENT] = {"allow", ASKED, STEP_BIT(ROLE_REVIEWER) | CLERK},
    [ENTRY_REVOKE_AGENT] = {"revoke", ASKED | LIVE, APPOINTERS},
    {0},
};

static bool ticket_is_for_person_or_firm(const struct party_sign_in_ticket *t,
                                         struct bytes                       id_number)
{
    for (size_t i = 0; i < t->firm_codes_n; i++)
        if (bytes_eq(t->firm_codes[i], id_number)) return true;
    return bytes_eq(t->id_number, id_number);
}

/* Returns true if the new session may see the loan or court case `matter`. A session is limited to
 * one case if its access code was issued for that case, or if the sign-in asked for only that
 * case. */
static bool session_may_see_loan_or_case(const struct party_sign_in_ticket *t,
                                         const struct party_sign_in_event *e, struct bytes matter)
{
    return (t->matter.n == 0 || bytes_eq(t->matter, matter)) &&
           (e->matter.n == 0 || bytes_eq(e->matter, matter));
}

static bool is_ticket_expired(const struct party_sign_in_state  *h,
                              const struct party_sign_in_ticket *t, struct time now)
{
    if (t->state == TICKET_ISSUED)
        return time_cmp(now, time_add_s(t->issued_at, TICKET_AGE_S_MAX)) > 0;
    for (const struct loan_or_case_party *p = h->parties; p < h->parties + h->parties_n; p++)
        if (p->is_closed && bytes_eq(p->matter, t->matter)) return true;
    return false;
}

static enum event_refusal open_session_with_ticket(const struct party_sign_in_state *h,
                                                   struct party_sign_in_ticket      *t,
                                                   const struct party_sign_in_event *e,
                                                   struct party_sign_in_result      *out)
{
    if (is_ticket_expired(h, t, e->by.at)) return STEP_LATE;
    for (const struct loan_or_case_party *p = h->parties; p < h->parties + h->parties_n; p++)
        if (ticket_is_for_person_or_firm(t, p->id_number) &&
            session_may_see_loan_or_case(t, e, p->matter))
            out->accessible[out->accessible_n++] = (struct accessible_loan_or_case){.party = p};
    for (const struct authorised_agent *a = h->agents; a < h->agents + h->agents_n; a++)
        if (a->state == AGENT_ACTIVE && bytes_eq(a->id_number, t->id_number) &&
            date_to_days(a->until) >= event_beijing_day_number(&e->by) &&
            session_may_see_loan_or_case(t, e, a->matter))
            out->accessible[out->accessible_n++] = (struct accessible_loan_or_case){.agent = a};
    if (out->accessible_n == 0) return STEP_NOTHING;
    if (t->state == TICKET_ISSUED) t->state = TICKET_USED;
    t->wrong_codes = 0;
    return STEP_ACCEPTED;
}

static enum event_refusal apply_event_to_sign_in_ticket(const struct party_sign_in_state *h,
                                                        struct party_sign_in_ticket      *t,
                                                        const struct party_sign_in_event *e,
                                                        struct party_sign_in_result      *out)
{
    const struct time at = e->by.at;
    switch (e->kind) {
    case ENTRY_ISSUE_TICKET:
        if (time_cmp(e->checked_at, at) > 0 ||
            time_cmp(time_add_s(e->checked_at, TICKET_CHECK_AGE_S_MAX), at) < 0)
            return STEP_STALE;
        *t = (struct party_sign_in_ticket){e->ticket,     e->id_number,    TICKET_ISSUED,
                                           e->firm_codes, e->firm_codes_n, .issued_at = at};
        return STEP_ACCEPTED;
    case ENTRY_ISSUE_ACCESS_CODE:
        *t = (struct party_sign_in_ticket){e->ticket, e->id_number, TICKET_ACCESS_CODE,
                                           .matter = e->matter};
        EFFECT_ADD(&out->effects, DO_HAND_ACCESS_CODE);
        return STEP_ACCEPTED;
    case ENTRY_WRONG_CODE:
        if (++t->wrong_codes == TICKET_WRONG_CODES_MAX) t->state = ENTRY_STATE_ENDED;
        return STEP_ACCEPTED;
    default: return open_session_with_ticket(h, t, e, out);
    }
}

static enum event_refusal handle_sign_in_ticket_event(struct party_sign_in_state       *h,
                                                      const struct party_sign_in_event *e,
                                                      struct party_sign_in_result      *out)
{
    size_t index = 0;
    while (index < h->tickets_n && !bytes_eq(h->tickets[index].name, e->ticket)) index++;
    struct party_sign_in_ticket t =
        index < h->tickets_n ? h->tickets[index] : (struct party_sign_in_ticket){0};
    enum event_refusal refusal =
        event_check_time_state_and_role(&entry_rows[e->kind], t.state, h->last_event_at, &e->by);
    if (refusal == STEP_ACCEPTED) refusal = apply_event_to_sign_in_ticket(h, &t, e, out);
    if (refusal != STEP_ACCEPTED) return refusal;
    if (index == h->tickets_n) h->tickets_n++;
    h->tickets[index] = t;
    out->state = t.state;
    return STEP_ACCEPTED;
}

/* Records the appointment of an agent who acts for a party, pending approval. `agent_index` is the
 * position in h->agents of this agent's earlier appointment in the same loan or case, or
 * h->agents_n if there is none. */
static enum event_refusal appoint_agent(struct party_sign_in_state *h, size_t agent_index,
                                        const struct party_sign_in_event *e)
{
    bool is_party = false;
    for (const struct loan_or_case_party *p = h->parties; p < h->parties + h->parties_n; p++)
        is_party |= bytes_eq(p->matter, e->matter) && bytes_eq(p->id_number, e->principal);
    if (!is_party) return STEP_NOT_PARTY;
    if (date_to_days(e->until) < event_beijing_day_number(&e->by)) return STEP_PAST;
    if (agent_index == h->agents_n) h->agents_n++;
    memmove(h->agents + agent_index, h->agents + agent_index + 1,
            (h->agents_n - 1 - agent_index) * sizeof *h->agents);
    h->agents[h->agents_n - 1] = (struct authorised_agent){
        e->matter, e->id_number, e->principal, AGENT_PENDING, e->until, e->powers, e->by.account};
    return STEP_ACCEPTED;
}

static enum event_refusal handle_agent_appointment_event(struct party_sign_in_state       *h,
                                                         const struct party_sign_in_event *e,
                                                         struct party_sign_in_result      *out)
{
    size_t index = 0;
    while (index < h->agents_n && !(bytes_eq(h->agents[index].matter, e->matter) &&
                                    bytes_eq(h->agents[index].id_number, e->id_number)))
        index++;
    struct authorised_agent                 *a = &h->agents[index];
    const enum sign_in_ticket_or_agent_state state =
        index < h->agents_n ? a->state : ENTRY_STATE_NONE;
    const enum event_refusal refusal =
        event_check_time_state_and_role(&entry_rows[e->kind], state, h->last_event_at, &e->by);
    if (refusal != STEP_ACCEPTED) return refusal;
    switch (e->kind) {
    case ENTRY_APPOINT_AGENT: out->state = AGENT_PENDING; return appoint_agent(h, index, e);
    case ENTRY_APPROVE_AGENT:
        if (bytes_eq(a->appointed_by, e->by.account)) return STEP_SAME_PERSON;
        out->state = a->state = AGENT_ACTIVE;
        return STEP_ACCEPTED;
    default:
        out->state = a->state = ENTRY_STATE_ENDED;
        EFFECT_ADD(&out->effects, DO_END_AGENT_SESSIONS);
        return STEP_ACCEPTED;
    }
}

enum event_refusal party_sign_in_handle_event(struct party_sign_in_state       *h,
                                              const struct party_sign_in_event *e,
                                              struct party_sign_in_result      *out)
{
    *out = (struct party_sign_in_result){.accessible = out->accessible};
    const enum event_refusal refusal = e->kind < ENTRY_APPOINT_AGENT
                                           ? handle_sign_in_ticket_event(h, e, out)
                                           : handle_agent_appointment_event(h, e, out);
    if (refusal == STEP_ACCEPTED) h->last_event_at = e->by.at;
    return refusal;
}
