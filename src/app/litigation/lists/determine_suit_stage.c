#include "app/litigation/lists/determine_suit_stage.h"

#include "app/litigation/draft/validate_suit_documents.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

json_t *defendant_service_dates_json(const struct loan_history *h, const char *suit_reference)
{
    json_t *sued = json_object();
    POOL_EACH(e, h->events) {
        if (!bytes_equal_c_string(e->suit, suit_reference)) continue;
        const char *party = loan_event_text_as_c_string(e->party);
        const bool  is_waiting = json_member_is(sued, party, "");
        POOL_EACH(key, e->parties)
            json_object_set_new(sued, loan_event_text_as_c_string(*key), json_string(""));
        if (is_waiting && e->kind == EVENT_JOINED)
            json_object_set_new(sued, party, json_string(""));
        if (is_waiting && e->kind == EVENT_SERVED)
            json_object_set_new(sued, party, json_of_date(e->on));
        if (e->kind == EVENT_DROPPED) json_object_del(sued, party);
    }
    return sued;
}

static bool is_served_on_all_defendants(const struct loan_history *h, const char *suit)
{
    DEFER(json_unref) json_t *services = defendant_service_dates_json(h, suit);
    const char               *party;
    json_t                   *on;
    json_object_foreach(services, party, on)
        if (json_string_length(on) == 0) return false;
    return true;
}

bool suit_awaits_service_on_defendants(const struct loan_history *h, const char *reference)
{
    return !is_served_on_all_defendants(h, reference) && !suit_has_known_decision(h, reference);
}

static enum case_enforcement_state enforcement_state_of_suit(const struct loan_history *h,
                                                             const char                *suit)
{
    const struct loan_event *last =
        suit_last_event_of_kinds(h, suit, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
    if (loan_event_kind_is_in(last, ON(ENFORCEMENT))) return ENFORCEMENT_RUNNING;
    if (loan_event_has_choice_value(last, ENFORCEMENT_END_PAID)) return ENFORCEMENT_PAID;
    return loan_event_has_choice_value(last, ENFORCEMENT_END_NO_ASSETS) ? ENFORCEMENT_SUSPENDED
                                                                        : ENFORCEMENT_NONE;
}

static struct case_milestones completed_case_steps(const struct loan_history *h, const char *suit)
{
    const struct suit_decision_summary j = suit_summarise_decision(h, suit);
    /* Find the suit's latest filing, acceptance or ending. A later report that a dismissal has
     * become final is ignored, so the suit still shows as dismissed. */
    const struct loan_event           *latest =
        j.document_kind != DECIDED_BY_UNKNOWN
            ? NULL
            : suit_last_event_of_kinds(h, suit, ON(FILED) | ON(ACCEPTED) | ON_SUIT_ENDS);
    const struct loan_event *supplement =
        suit_last_event_of_kinds(h, suit, ON(SUPPLEMENT_DUE) | ON(SUPPLEMENTED));
    const struct loan_event *hearing = suit_last_event_of_kinds(h, suit, ON(HEARING));
    return (struct case_milestones){
        .is_received = suit_last_event_of_kinds(h, suit, ON(FILED)) != NULL,
        .is_supplement_due = loan_event_kind_is_in(supplement, ON(SUPPLEMENT_DUE)),
        .is_accepted = suit_last_event_of_kinds(h, suit, ON(ACCEPTED)) != NULL,
        .is_fee_open =
            loan_event_kind_is_in(suit_last_event_of_kinds(h, suit, ON(FEE_DUE) | ON(FEE_PAID)),
                                  ON(FEE_DUE)) &&
            !loan_history_suit_by_reference(h, suit)->fee_sent.is_whole,
        .is_served = is_served_on_all_defendants(h, suit),
        .hearing_on = hearing == NULL ? (struct date){0} : hearing->until,
        .is_withdrawn = loan_event_kind_is_in(latest, ON(WITHDRAWN) | ON(DEEMED_WITHDRAWN)),
        .is_rejected = loan_event_kind_is_in(latest, ON(RETURNED) | ON(REFUSED) | ON(DISMISSED)),
        .is_concluded = strcmp(loan_history_suit_by_reference(h, suit)->state, "concluded") == 0 ||
                        loan_history_suit_by_reference(h, suit)->is_end_unknown,
        .is_decided = j.is_decided,
        .is_settlement = j.document_kind == DECIDED_BY_SETTLEMENT,
        .is_on_appeal = suit_appeal_is_pending(h, suit),
        .enforcement = enforcement_state_of_suit(h, suit)};
}

/* Adds the state of a decided suit's debt to the facts that determine its stage. An operative part
 * that cannot be read counts as not entered, so that the suit's page still opens. */
static enum gz_err add_judgment_debt_status_to_case_status(const struct loan_history *h,
                                                           const char *suit, struct date day,
                                                           struct case_status_known_to_bank *facts)
{
    const struct operative_part *part = loan_history_suit_by_reference(h, suit)->part;
    struct loan_debt             debt;
    const enum gz_err            e =
        loan_debt_on_day(h, (struct debt_suit_and_party_filter){.suit = suit}, day, &debt);
    if (e != GZ_OK) return e == GZ_CORRUPT ? GZ_OK : e;
    facts->milestones.is_in_force = debt.is_in_force;
    facts->milestones.is_on_appeal &= !debt.is_in_force;
    facts->pay_by = debt.awaits_nightly_files ? day : loan_debt_latest_pay_by(&debt);
    facts->lacks_pay_by = debt.is_in_force && facts->pay_by.year == 0;
    facts->is_claim_sold = debt.is_all_sold;
    if (debt.is_enforced_with_shortfall)
        facts->debt =
            loan_debt_awaits_enforcement_proceeds(&debt) ? CASE_DEBT_OPEN : CASE_DEBT_PAID;
    if (part == NULL || debt.is_enforced_with_shortfall) return GZ_OK;
    const bool awards_money = part->is_stand_in || awarded_sums_total(part->sums) > 0 ||
                              debt.stop != NULL || debt.sums.total > 0;
    facts->omits_delay = omitted_delay_exists(loan_history_suit_by_reference(h, suit), &debt);
    facts->milestones.is_settlement = part->document_kind == DECIDED_BY_SETTLEMENT;
    facts->debt = !awards_money                     ? CASE_DEBT_DENIED
                  : debt.sums.paid_on != OWED_NEVER ? CASE_DEBT_PAID
                                                    : CASE_DEBT_OPEN;
    return GZ_OK;
}

enum gz_err suit_stage_facts_from_history(const struct loan_history *h, const char *reference,
                                          struct date day, struct case_status_known_to_bank *out)
{
    struct case_status_known_to_bank bank = {
        .milestones = completed_case_steps(h, reference),
        .is_court_fee_in_transit = loan_history_suit_by_reference(h, reference)->fee_sent.is_whole};
    if (bank.milestones.is_decided)
        TRY(add_judgment_debt_status_to_case_status(h, reference, day, &bank));
    *out = bank;
    return GZ_OK;
}

struct filing_steps_not_yet_in_docket filing_steps_not_yet_in_docket_of_suit(
    const struct suit_status *status)
{
    return (struct filing_steps_not_yet_in_docket){
        .is_abandoned = status->progress.stage == STAGE_WITHDRAWN,
        .is_supplement_sent = status->progress.stage == STAGE_RECEIVED &&
                              status->status->progress.state == COURT_SUPPLEMENT_DUE};
}

struct case_status suit_stage_from_facts(struct case_status_known_to_bank      facts,
                                         enum suit_draft_state                 draft,
                                         struct filing_steps_not_yet_in_docket filing,
                                         struct date                           day)
{
    struct case_status status;
    facts.draft_state = filing.is_abandoned ? SUIT_DROPPED : draft;
    facts.milestones.is_supplement_due &= !filing.is_supplement_sent;
    const enum gz_err e =
        case_status_compute_for_day(&(struct case_status_input){.bank_view = &facts}, day, &status);
    /* This cannot fail: case_status_compute_for_day fails only on input that describes a defendant,
     * and none is passed here. */
    assert(e == GZ_OK);
    return status;
}

enum suit_draft_state suit_stage_draft_state(enum suit_draft_state stored, bool has_stop)
{
    return stored == SUIT_DRAFTED && has_stop ? SUIT_DRAFTING : stored;
}

const char *suit_stage_draft_label(enum suit_draft_state stored, bool has_stop)
{
    return stored == SUIT_DRAFTED && has_stop ? "待补齐" : suit_draft_state_label(stored);
}

enum gz_err suit_stage_read(struct loaded_suit *s, const char *reference,
                            const struct loan_history *h, struct date day, struct case_status *out)
{
    struct suit_status               at = {.status = &no_filing.status};
    struct case_status_known_to_bank facts;
    TRY(suit_stage_facts_from_history(h, reference, day, &facts));
    if (!facts.milestones.is_accepted) TRY(suit_status_read(s, &at));
    DEFER(screening_results_fini) struct screening_results found = {0};
    if (s->row->state == SUIT_DRAFTED) TRY(stored_suit_validate_documents(s, &found));
    const enum suit_draft_state draft = suit_stage_draft_state(s->row->state, found.blocking_n > 0);
    *out = suit_stage_from_facts(facts, draft, filing_steps_not_yet_in_docket_of_suit(&at), day);
    return GZ_OK;
}

enum gz_err add_suit_stage_to_page_json(struct loaded_suit *s, const struct loan_history *h,
                                        struct date day, json_t *page)
{
    struct case_status status;
    TRY(suit_stage_read(s, s->row->reference, h, day, &status));
    return json_put(page, "progress", suit_stage_json(status.stage, status.detail));
}
