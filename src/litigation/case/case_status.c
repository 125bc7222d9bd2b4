#include "litigation/case/case_status.h"

/* Whether the complaint was served on every defendant. A recorded service that names no recipient
 * counts as service on one more defendant. */
static bool are_all_defendants_served(const struct court_case_progress *c)
{
    int open = 0;
    for (int place = 1; place <= c->participants_n; place++)
        open += c->roles[place - 1] == CASE_DEFENDANT && court_case_has_party(c, place) &&
                docket_find_last_entry(&c->docket, DOCKET_BIT(SERVED), place) == NULL;
    DOCKET_EACH(e, &c->docket) open -= e->code == DOCKET_SERVED && e->party == 0;
    return open <= 0;
}

static enum case_enforcement_state enforcement_state_in_docket(const struct docket *d)
{
    enum case_enforcement_state now = ENFORCEMENT_NONE;
    DOCKET_EACH(e, d) {
        if (docket_entry_starts_enforcement(e)) now = ENFORCEMENT_RUNNING;
        if (e->code != DOCKET_ENFORCEMENT_ENDED) continue;
        now = e->result == RESULT_PAID        ? ENFORCEMENT_PAID
              : e->result == RESULT_NO_ASSETS ? ENFORCEMENT_SUSPENDED
                                              : ENFORCEMENT_NONE;
    }
    return now;
}

static struct case_milestones case_milestones_from_docket(const struct court_case_progress *c,
                                                          struct decision_finality finality,
                                                          struct date              day)
{
    const struct docket_entry *hearing = docket_find_last_entry(&c->docket, DOCKET_BIT(HEARING), 0);
    const bool is_decided = docket_entry_has_code(c->decision, DOCKET_BIT(DECISION));
    return (struct case_milestones){
        .is_received = true,
        .is_supplement_due = c->state == COURT_SUPPLEMENT_DUE,
        .is_accepted = c->state == COURT_ACCEPTED,
        .is_fee_open = c->is_fee_unpaid,
        .is_served = are_all_defendants_served(c),
        .hearing_on = hearing == NULL ? (struct date){0} : hearing->occurs_on,
        .is_withdrawn = c->state == COURT_WITHDRAWN || c->state == COURT_DEEMED_WITHDRAWN ||
                        c->appeal_result == RESULT_SUIT_WITHDRAWN,
        .is_rejected = c->state == COURT_RETURNED || c->state == COURT_REFUSED ||
                       c->appeal_result == RESULT_SUIT_DISMISSED ||
                       docket_entry_has_code(c->decision, DOCKET_BIT(DISMISSED)),
        .is_concluded = c->state == COURT_CONCLUDED,
        .is_decided = is_decided,
        .is_settlement = is_decided && (c->decision->result == RESULT_MEDIATION ||
                                        c->appeal_result == RESULT_SETTLED),
        .is_on_appeal = finality.stage == FINALITY_APPEALED,
        .is_in_force = finality.stage >= FINALITY_COMPUTED &&
                       date_to_days(finality.effective_on) <= date_to_days(day),
        .enforcement = enforcement_state_in_docket(&c->docket)};
}

static enum suit_stage suit_stage_from_draft_state(enum suit_draft_state draft)
{
    if (draft == SUIT_DROPPED) return STAGE_DROPPED;
    if (draft == SUIT_ENTERED) return STAGE_RECEIVED;
    if (draft == SUIT_APPROVED) return STAGE_READY;
    return draft == SUIT_DRAFTED ? STAGE_REVIEW : STAGE_DRAFTING;
}

/* Returns the stage of an undecided case. Courts do not report every step, so a later step counts
 * even if an earlier one is missing. */
static enum suit_stage stage_before_decision(const struct case_milestones *s, struct date day)
{
    if (s->is_concluded) return STAGE_UNRECORDED;
    if (s->hearing_on.year != 0)
        return date_to_days(s->hearing_on) < date_to_days(day) ? STAGE_HEARD : STAGE_HEARING;
    if (!s->is_accepted) return s->is_supplement_due ? STAGE_SUPPLEMENT : STAGE_RECEIVED;
    if (s->is_fee_open) return STAGE_FEE;
    return s->is_served ? STAGE_HEARING : STAGE_SERVICE;
}

static enum suit_stage stage_after_decision(const struct case_milestones           *s,
                                            const struct case_status_known_to_bank *bank,
                                            struct date                             day)
{
    if (s->is_on_appeal) return STAGE_APPEAL;
    if (bank != NULL && bank->debt == CASE_DEBT_DENIED) return STAGE_LOST;
    if (!s->is_in_force) return s->is_settlement ? STAGE_SETTLEMENT : STAGE_JUDGED;
    if (bank == NULL) return STAGE_IN_FORCE;
    if (bank->debt == CASE_DEBT_UNKNOWN) return STAGE_UNRECORDED;
    if (bank->pay_by.year != 0 && date_to_days(bank->pay_by) < date_to_days(day))
        return STAGE_ENFORCEABLE;
    return s->is_settlement ? STAGE_SETTLEMENT : STAGE_PAYING;
}

static enum suit_stage stage_from_milestones(const struct case_milestones           *s,
                                             const struct case_status_known_to_bank *bank,
                                             struct date                             day)
{
    if (bank != NULL && !s->is_received) return suit_stage_from_draft_state(bank->draft_state);
    if (s->is_withdrawn) return STAGE_WITHDRAWN;
    if (s->is_rejected) return STAGE_REJECTED;
    const bool is_enforced = s->enforcement == ENFORCEMENT_PAID;
    /* The court sees no payments, so it treats a completed enforcement as the end. The bank counts
     * a case as paid only once the money has arrived. */
    if (bank == NULL && is_enforced) return STAGE_ENFORCED;
    if (bank != NULL && bank->debt == CASE_DEBT_PAID && (!s->is_on_appeal || is_enforced))
        return STAGE_PAID;
    if (bank != NULL && bank->is_claim_sold && !s->is_on_appeal) return STAGE_SOLD;
    if (s->enforcement == ENFORCEMENT_RUNNING || (is_enforced && bank->debt != CASE_DEBT_DENIED))
        return STAGE_ENFORCING;
    if (s->enforcement == ENFORCEMENT_SUSPENDED) return STAGE_SUSPENDED;
    return s->is_decided ? stage_after_decision(s, bank, day) : stage_before_decision(s, day);
}

static enum suit_substage suit_substage_shown_to_bank(const struct case_status_known_to_bank *bank,
                                                      enum suit_stage                         stage)
{
    if (stage == STAGE_ENFORCING && bank->milestones.enforcement == ENFORCEMENT_PAID)
        return DETAIL_AWAITING_MONEY;
    if (stage == STAGE_PAID && bank->omits_delay) return DETAIL_RESERVED;
    if ((stage == STAGE_PAYING || stage == STAGE_SETTLEMENT) && bank->lacks_pay_by)
        return DETAIL_LACKS_PAY_BY;
    const bool is_before_decision = stage >= STAGE_RECEIVED && stage <= STAGE_HEARD;
    return bank->is_court_fee_in_transit && is_before_decision ? DETAIL_FEE_SENT : DETAIL_NONE;
}

enum gz_err case_status_compute_for_day(const struct case_status_input *f, struct date day,
                                        struct case_status *out)
{
    struct case_status s = {0};
    assert(f->court_record != NULL || (f->bank_view != NULL && f->defendant == NULL));
    if (f->court_record != NULL) s.finality = court_case_decision_finality(f->court_record);
    if (f->defendant != NULL)
        TRY(defendant_case_status_on_day(f->court_record, *f->defendant, day, &s.party));
    const struct case_milestones steps =
        f->bank_view != NULL ? f->bank_view->milestones
                             : case_milestones_from_docket(f->court_record, s.finality, day);
    s.stage = stage_from_milestones(&steps, f->bank_view, day);
    if (f->bank_view != NULL) s.detail = suit_substage_shown_to_bank(f->bank_view, s.stage);
    *out = s;
    return GZ_OK;
}
