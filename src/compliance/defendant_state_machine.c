#include "compliance/defendant_state_machine.h"

#include "litigation/deadline/deadline_types.h"

enum {
    UNSERVED = STEP_BIT(DEFENDANT_UNSERVED),
    IN_SUIT = STEP_BIT(DEFENDANT_SERVED) | STEP_BIT(DEFENDANT_ANSWERED),
    EVEN_CLOSED = IN_SUIT | STEP_BIT(DEFENDANT_CLOSED),
    PARTY = STEP_BIT(ROLE_PARTY),
    CLERK = STEP_BIT(ROLE_CLERK),
    JUDGE = STEP_BIT(ROLE_JUDGE),
    TIMER = STEP_BIT(ROLE_TIMER),
};

const struct state_machine_event_rule party_rows[] = {
    [PARTY_SERVE] = {"serve", UNSERVED, CLERK | TIMER},
    [PARTY_EXTEND] = {"extend", IN_SUIT, JUDGE},
    [PARTY_AGREE] = {"agree", UNSERVED | IN_SUIT, PARTY},
    [PARTY_DECLINE] = {"decline", IN_SUIT, PARTY},
    [PARTY_SET_STEP_MODE] = {"way", IN_SUIT, JUDGE},
    [PARTY_BEGIN_STEP] = {"begin", IN_SUIT, CLERK},
    [PARTY_ANSWER] = {"answer", IN_SUIT, PARTY | CLERK},
    [PARTY_CHALLENGE] = {"challenge", IN_SUIT, PARTY | CLERK},
    [PARTY_DISPUTE] = {"dispute", IN_SUIT, PARTY | CLERK},
    [PARTY_SUBMIT_EVIDENCE] = {"hand_in", IN_SUIT, PARTY | CLERK},
    [PARTY_PROPOSE] = {"propose", IN_SUIT, PARTY | CLERK},
    [PARTY_REQUEST] = {"request", IN_SUIT, PARTY | CLERK},
    [PARTY_ADDRESS] = {"address", IN_SUIT, PARTY | CLERK},
    [PARTY_SETTLEMENT] = {"settlement_reply", EVEN_CLOSED, PARTY | CLERK},
    [PARTY_APPEAL] = {"appeal", EVEN_CLOSED, PARTY | CLERK},
    [PARTY_ADMIT] = {"admit", EVEN_CLOSED, JUDGE},
    [PARTY_DECIDE] = {"decide", IN_SUIT, JUDGE},
    [PARTY_WITHDRAW_DOCUMENT] = {"take_back", IN_SUIT, PARTY},
    [PARTY_FORWARD] = {"forward", IN_SUIT, CLERK},
    [PARTY_CLOSE] = {"close", IN_SUIT, TIMER},
    {0},
};

static bool is_date_set(struct date day)
{
    return day.year != 0;
}

static bool is_past_deadline(struct date day, struct date deadline)
{
    return is_date_set(deadline) && date_to_days(day) > date_to_days(deadline);
}

/* Records legal service on the defendant and sets the deadline to answer. The day of service may be
 * in the future, because service by public notice takes effect later. */
static enum event_refusal serve_defendant(struct defendant_litigation_status  *d,
                                          const struct defendant_event        *e,
                                          struct defendant_event_side_effects *effects)
{
    if (date_to_days(e->day) > event_beijing_day_number(&e->by) + PARTY_NOTICE_DAYS)
        return STEP_DATE;
    d->state = DEFENDANT_SERVED;
    d->answer_by = deadline_of_duty_started_on(LAST_DAY_ANSWER, e->day).date;
    EFFECT_ADD(effects, DO_TELL_PARTY_SERVED);
    return STEP_ACCEPTED;
}

static enum event_refusal extend_defendant_deadline(struct defendant_litigation_status  *d,
                                                    const struct defendant_event        *e,
                                                    struct defendant_event_side_effects *effects)
{
    struct date *deadline = e->is_evidence_deadline ? &d->evidence_by : &d->answer_by;
    if (date_to_days(e->day) < event_beijing_day_number(&e->by)) return STEP_EARLY;
    if (is_date_set(*deadline) && is_past_deadline(*deadline, e->day)) return STEP_EARLY;
    *deadline = e->day;
    EFFECT_ADD(effects, DO_TELL_PARTY_DAY);
    return STEP_ACCEPTED;
}

/* Records whether a stage of the lawsuit, such as the hearing, takes place online. That needs the
 * defendant's explicit consent. If the defendant withdraws the consent, the judge decides. */
static enum event_refusal set_online_litigation_consent(
    struct defendant_litigation_status *d, const struct defendant_event *e,
    struct defendant_event_side_effects *effects)
{
    enum online_litigation_consent *consent = &d->online_consents[e->step];
    const bool has_consented = *consent == ONLINE_ON || *consent == ONLINE_AWAITING_JUDGE;
    const bool is_served = d->state != DEFENDANT_UNSERVED;
    if (!is_served && e->step != ONLINE_SERVICE) return STEP_EARLY;
    if (d->has_begun[e->step]) return STEP_BEGUN;
    switch (e->kind) {
    case PARTY_AGREE:
        *consent = ONLINE_ON;
        if (!is_served) EFFECT_ADD(effects, DO_TELL_CLERK_SERVICE);
        return STEP_ACCEPTED;
    case PARTY_DECLINE:
        *consent = has_consented ? ONLINE_AWAITING_JUDGE : ONLINE_OFF;
        if (has_consented) EFFECT_ADD(effects, DO_TELL_JUDGE_WAY);
        return STEP_ACCEPTED;
    case PARTY_SET_STEP_MODE:
        if (e->online_consent == ONLINE_ON && !has_consented) return STEP_NO_CONSENT;
        *consent = e->online_consent;
        return STEP_ACCEPTED;
    default:
        if (*consent == ONLINE_AWAITING_JUDGE) return STEP_UNDECIDED;
        d->has_begun[e->step] = true;
        EFFECT_ADD(effects, *consent == ONLINE_ON ? DO_INVITE_PARTY : DO_SUMMON_PARTY);
        return STEP_ACCEPTED;
    }
}

/* Returns the earliest document of this kind, or NULL. If sm3 is not NULL, it must match too. */
static const struct defendant_document *find_earliest_document(
    const struct defendant_litigation_status *d, enum defendant_document_kind kind,
    const struct hash *sm3)
{
    const struct defendant_document *first = NULL;
    for (const struct defendant_document *p = d->documents; p < d->documents + d->documents_n;
         p++) {
        if (p->kind != kind || (sm3 != NULL && !hash_eq(p->sm3, *sm3))) continue;
        if (first == NULL || is_past_deadline(first->received_on, p->received_on)) first = p;
    }
    return first;
}

static void remove_defendant_document(struct defendant_litigation_status *d, size_t index)
{
    d->documents_n--;
    memmove(&d->documents[index], &d->documents[index + 1],
            (d->documents_n - index) * sizeof d->documents[0]);
}

static enum event_refusal validate_objection_to_evidence(const struct defendant_event *e)
{
    uint32_t seen = 0;
    if (e->disputed_item < 1 || e->disputed_item > e->evidence_items_n) return STEP_UNKNOWN;
    for (size_t i = 0; i < e->points_n; i++) {
        if ((seen & STEP_BIT(e->points[i])) != 0) return STEP_POINTS;
        seen |= STEP_BIT(e->points[i]);
    }
    return seen == 0 ? STEP_POINTS : STEP_ACCEPTED;
}

static enum event_refusal check_defendant_document(const struct defendant_litigation_status *d,
                                                   const struct defendant_event             *e)
{
    if (is_date_set(e->day) != (e->by.role == ROLE_CLERK)) return STEP_DATE;
    if (is_date_set(e->day) && date_to_days(e->day) > event_beijing_day_number(&e->by))
        return STEP_DATE;
    if (e->kind == PARTY_CHALLENGE &&
        find_earliest_document(d, PARTY_PAPER_CHALLENGE, NULL) != NULL)
        return STEP_TWICE;
    if (e->kind == PARTY_SUBMIT_EVIDENCE &&
        find_earliest_document(d, PARTY_PAPER_EVIDENCE, &e->sm3) != NULL)
        return STEP_TWICE;
    if (e->kind == PARTY_DISPUTE && validate_objection_to_evidence(e) != STEP_ACCEPTED)
        return validate_objection_to_evidence(e);
    return d->documents_n == PARTY_PAPERS_MAX ? STEP_LIMIT : STEP_ACCEPTED;
}

/* A document that the defendant submits online replaces those of its kind that the plaintiff has
 * not received yet. A document that the clerk enters replaces nothing. */
static void drop_unforwarded_documents(struct defendant_litigation_status *d,
                                       const struct defendant_event       *e,
                                       enum defendant_document_kind        kind)
{
    if (is_date_set(e->day)) return;
    for (size_t i = d->documents_n; i-- > 0;)
        if (d->documents[i].kind == kind && !d->documents[i].is_sent)
            remove_defendant_document(d, i);
}

static enum event_refusal accept_defendant_document(struct defendant_litigation_status  *d,
                                                    const struct defendant_event        *e,
                                                    enum defendant_document_kind         kind,
                                                    struct defendant_event_side_effects *effects)
{
    const enum event_refusal refusal = check_defendant_document(d, e);
    if (refusal != STEP_ACCEPTED) return refusal;
    const struct defendant_document *answer = find_earliest_document(d, PARTY_PAPER_ANSWER, NULL);
    const struct date                day = is_date_set(e->day) ? e->day : date_in_beijing(e->by.at);
    struct defendant_document paper = {++d->last_document_no, kind, e->sm3, .received_on = day};
    EFFECT_ADD(effects, DO_RECEIPT_PARTY);
    switch (kind) {
    case PARTY_PAPER_ANSWER:
        paper.is_late = is_past_deadline(day, d->answer_by);
        drop_unforwarded_documents(d, e, kind);
        d->state = DEFENDANT_ANSWERED;
        break;
    /* LAW 民事诉讼法#130: jurisdiction must be challenged within the period for the defence */
    case PARTY_PAPER_CHALLENGE:
        paper.is_late = is_past_deadline(day, d->answer_by);
        paper.is_after_answer = answer != NULL && !is_past_deadline(answer->received_on, day);
        EFFECT_ADD(effects, DO_TELL_JUDGE_JURISDICTION);
        break;
    case PARTY_PAPER_DISPUTE: paper.is_late = is_past_deadline(day, d->evidence_by); break;
    case PARTY_PAPER_EVIDENCE:
        paper.is_late = is_past_deadline(day, d->evidence_by);
        EFFECT_ADD(effects, DO_FIX_PARTY_EXHIBIT);
        break;
    case PARTY_PAPER_OFFER:
        drop_unforwarded_documents(d, e, kind);
        EFFECT_ADD(effects, DO_TELL_JUDGE_MEDIATION);
        break;
    case PARTY_PAPER_REQUEST: EFFECT_ADD(effects, DO_TELL_JUDGE_REQUEST); break;
    case PARTY_PAPER_ADDRESS: break;
    case PARTY_PAPER_SETTLEMENT:
        paper.is_sent = true;
        EFFECT_ADD(effects, DO_SEND_PLAINTIFF_SETTLEMENT);
        break;
    case PARTY_PAPER_APPEAL:
        paper.is_late = is_past_deadline(day, e->appeal_by);
        paper.is_sent = !paper.is_late;
        EFFECT_ADD(effects, paper.is_late ? DO_TELL_JUDGE_APPEAL : DO_SEND_PLAINTIFF_APPEAL);
        break;
    }
    d->documents[d->documents_n++] = paper;
    return STEP_ACCEPTED;
}

/* LAW 民事诉讼法#86: the judge decides whether to admit a late appeal, and may still admit one that
 * was refused earlier. */
static enum event_refusal rule_on_late_appeal(struct defendant_document           *appeal,
                                              const struct defendant_event        *e,
                                              struct defendant_event_side_effects *effects)
{
    if (appeal->kind != PARTY_PAPER_APPEAL) return STEP_UNKNOWN;
    if (appeal->is_sent) return STEP_SENT;
    appeal->ruling = e->is_granted ? PARTY_GRANTED : PARTY_REFUSED;
    appeal->is_sent = e->is_granted;
    EFFECT_ADD(effects, DO_TELL_PARTY_DECIDED);
    if (e->is_granted) EFFECT_ADD(effects, DO_SEND_PLAINTIFF_APPEAL);
    return STEP_ACCEPTED;
}

static enum event_refusal apply_event_to_submitted_document(
    struct defendant_litigation_status *d, const struct defendant_event *e,
    struct defendant_event_side_effects *effects)
{
    static const enum defendant_event_side_effect sendings[] = {
        [PARTY_PAPER_ANSWER] = DO_SEND_PLAINTIFF_ANSWER,
        [PARTY_PAPER_CHALLENGE] = DO_SEND_PLAINTIFF_CHALLENGE,
        [PARTY_PAPER_DISPUTE] = DO_SEND_PLAINTIFF_DISPUTE,
        [PARTY_PAPER_EVIDENCE] = DO_SEND_PLAINTIFF_EVIDENCE,
        [PARTY_PAPER_OFFER] = DO_SEND_PLAINTIFF_OFFER,
        [PARTY_PAPER_REQUEST] = DO_SEND_PLAINTIFF_REQUEST,
    };
    size_t index = 0;
    while (index < d->documents_n && d->documents[index].number != e->document_number) index++;
    if (index == d->documents_n) return STEP_UNKNOWN;
    struct defendant_document *paper = &d->documents[index];
    if (e->kind == PARTY_ADMIT) return rule_on_late_appeal(paper, e, effects);
    if (e->kind == PARTY_DECIDE) {
        if (paper->kind != PARTY_PAPER_REQUEST) return STEP_UNKNOWN;
        paper->ruling = e->is_granted ? PARTY_GRANTED : PARTY_REFUSED;
        EFFECT_ADD(effects, DO_TELL_PARTY_DECIDED);
        return STEP_ACCEPTED;
    }
    if (!defendant_document_awaits_forwarding(paper))
        return paper->is_sent ? STEP_SENT : STEP_STATE;
    if (e->kind == PARTY_FORWARD) {
        paper->is_sent = true;
        EFFECT_ADD(effects, sendings[paper->kind]);
        return STEP_ACCEPTED;
    }
    remove_defendant_document(d, index);
    if (find_earliest_document(d, PARTY_PAPER_ANSWER, NULL) == NULL) d->state = DEFENDANT_SERVED;
    return STEP_ACCEPTED;
}

static enum event_refusal apply_defendant_event(struct defendant_litigation_status  *d,
                                                const struct defendant_event        *e,
                                                struct defendant_event_side_effects *effects)
{
    switch (e->kind) {
    case PARTY_SERVE: return serve_defendant(d, e, effects);
    case PARTY_EXTEND: return extend_defendant_deadline(d, e, effects);
    case PARTY_AGREE:
    case PARTY_DECLINE:
    case PARTY_SET_STEP_MODE:
    case PARTY_BEGIN_STEP: return set_online_litigation_consent(d, e, effects);
    case PARTY_ANSWER: return accept_defendant_document(d, e, PARTY_PAPER_ANSWER, effects);
    case PARTY_CHALLENGE: return accept_defendant_document(d, e, PARTY_PAPER_CHALLENGE, effects);
    case PARTY_DISPUTE: return accept_defendant_document(d, e, PARTY_PAPER_DISPUTE, effects);
    case PARTY_SUBMIT_EVIDENCE:
        return accept_defendant_document(d, e, PARTY_PAPER_EVIDENCE, effects);
    case PARTY_PROPOSE: return accept_defendant_document(d, e, PARTY_PAPER_OFFER, effects);
    case PARTY_REQUEST: return accept_defendant_document(d, e, PARTY_PAPER_REQUEST, effects);
    case PARTY_ADDRESS: return accept_defendant_document(d, e, PARTY_PAPER_ADDRESS, effects);
    case PARTY_SETTLEMENT: return accept_defendant_document(d, e, PARTY_PAPER_SETTLEMENT, effects);
    case PARTY_APPEAL: return accept_defendant_document(d, e, PARTY_PAPER_APPEAL, effects);
    case PARTY_ADMIT:
    case PARTY_DECIDE:
    case PARTY_WITHDRAW_DOCUMENT:
    case PARTY_FORWARD: return apply_event_to_submitted_document(d, e, effects);
    case PARTY_CLOSE: d->state = DEFENDANT_CLOSED; break;
    }
    return STEP_ACCEPTED;
}

enum event_refusal defendant_handle_event(struct defendant_litigation_status  *d,
                                          const struct defendant_event        *e,
                                          struct defendant_event_side_effects *effects)
{
    enum event_refusal refusal =
        event_check_time_state_and_role(&party_rows[e->kind], d->state, d->last_event_at, &e->by);
    if (refusal == STEP_ACCEPTED) refusal = apply_defendant_event(d, e, effects);
    if (refusal == STEP_ACCEPTED) d->last_event_at = e->by.at;
    return refusal;
}

bool defendant_document_awaits_forwarding(const struct defendant_document *p)
{
    return !p->is_sent && p->kind != PARTY_PAPER_ADDRESS && p->kind != PARTY_PAPER_APPEAL;
}

struct date deadline_to_forward_defendant_documents(const struct defendant_litigation_status *d)
{
    struct date oldest = {0};
    for (const struct defendant_document *p = d->documents; p < d->documents + d->documents_n; p++)
        if (defendant_document_awaits_forwarding(p) &&
            (!is_date_set(oldest) || is_past_deadline(oldest, p->received_on)))
            oldest = p->received_on;
    return is_date_set(oldest) ? period_end_moved_to_working_day(oldest, PARTY_FORWARD_DAYS).date
                               : oldest;
}
