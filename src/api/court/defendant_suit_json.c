#include "api/court/defendant_suit_json.h"

#include "api/court/case_appeals_json.h"
#include "api/court/operative_part_view.h"
#include "api/court/settlement_request_json.h"
#include "app/court/comparison/suit_evidence_comparison.h"
#include "app/court/desk/ancillary_orders.h"
#include "app/court/evidence/evidence_uploads.h"
#include "app/court/pleaded_facts.h"
#include "app/court/filing_json_helpers.h"
#include "app/court/party/party_litigation_agent.h"
#include "app/court/party/defendant_document_files.h"
#include "app/court/party/rulings_for_defendant.h"
#include "app/court/party/documents_open_to_defendant.h"
#include "app/court/party/defendant_document_sharing.h"
#include "app/fee_order_json.h"
#include "app/litigation/filing/defendant_deadlines.h"
#include "app/loan/loan_claim_calculation.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/award_elements.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/correcting_ruling.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan_event.h"
#include "app/court_ruling_json.h"
#include "litigation/case/service.h"

static json_t *load_filing_rules_json(const struct court *c, struct date today)
{
    const struct bytes text = court_rules_in_force_on(c->rules, today)->text;
    return json_parse(text);
}

/* Returns a court's name and contact details. `rules_entry` is the court's entry in the filing
 * rules, or NULL. */
static json_t *court_contact_json(const char *code, const char *name, const json_t *rules_entry)
{
    return json_pack("{s:s, s:s, s:O*, s:O*}", "code", code, "name", name, "address",
                     json_object_get(rules_entry, "address"), "phone",
                     json_object_get(rules_entry, "phone"));
}

json_t *court_contacts_json(const struct court *c, struct date today)
{
    DEFER(json_unref) json_t *rules = load_filing_rules_json(c, today);
    json_t                   *list = json_array();
    JSON_EACH(row, json_object_get(rules, "courts"))
        (void)json_array_append_new(list, court_contact_json(json_member_str(row, "code"),
                                                             json_member_str(row, "name"), row));
    return list;
}

static json_t *filed_claim_json(const struct filing_content *filing)
{
    static const char *const parts[][2] = {{"principal", "principal"},
                                           {"interest", "interest"},
                                           {"term_interest", "term_interest"},
                                           {"penalty", "penalty_interest"},
                                           {"compound", "compound_interest"},
                                           {"costs", "costs"},
                                           {"lent", "lent_amount"},
                                           {"principal_paid", "principal_paid"},
                                           {"interest_paid", "interest_paid"}};
    json_t                  *elements = filing->elements;
    struct date              until;
    const bool               has_day =
        input_date_decode(bytes_str(json_member_str(elements, "interest_until")), &until);
    json_t *claim = json_pack("{s:s, s:o*, s:O*, s:O*}", "total", filing->amount, "until",
                              has_day ? json_of_date(until) : NULL, "method",
                              json_object_get(elements, "interest_method"), "text",
                              json_object_get(elements, "claims_text"));
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        const int64_t sum = sum_numbered_fields_in_fen(elements, parts[i][1]);
        if (sum >= 0)
            (void)json_object_set_new(claim, parts[i][0], json_of_money(money_of_fen(sum)));
    }
    return claim;
}

static bool defendant_disputes_evidence_item(const struct case_defendant *d,
                                             int64_t                      evidence_number)
{
    for (size_t i = 0; i < d->papers_n; i++)
        if (d->papers[i].machine_state.kind == PARTY_PAPER_DISPUTE &&
            d->papers[i].content.evidence_item == evidence_number)
            return true;
    return false;
}

struct plaintiff_evidence_list {
    const struct case_with_defendants *party_case;
    const struct case_defendant       *reader;
    json_t                            *rows;
};

static enum gz_err add_plaintiff_evidence_row(void *ctx, const struct filed_evidence_item *item)
{
    const struct plaintiff_evidence_list *l = ctx;
    const struct evidence_result          checked =
        evidence_result_of(&l->party_case->decoded.results, item->number);

    json_t *row = JSON_OBJECT_OF(
        PUT("number", item->number), PUT("name", item->name), PUT("source", item->source),
        PUT("proves", item->proves), PUT("result", evidence_result_name(checked.result)),
        PUT("result_label", evidence_result_label(checked.result)),
        PUT_IF_ANY("fixing", checked.recording_delay),
        PUT("has_certificate", (bool)(item->certificate[0] != 0)),
        PUT("is_private", evidence_is_hidden_from_defendant(l->party_case, l->reader, item)),
        PUT("is_disputed", defendant_disputes_evidence_item(l->reader, item->number)));
    return json_append(l->rows, row);
}

static enum gz_err list_plaintiff_evidence(const struct case_with_defendants *c,
                                           const struct case_defendant *d, json_t *rows)
{
    return evidence_uploads_visit_items(c->desk.db, c->suit.id, &c->decoded.filing,
                                        add_plaintiff_evidence_row,
                                        &(struct plaintiff_evidence_list){c, d, rows});
}

static json_t *served_documents_json(const struct case_with_defendants *c,
                                     const struct case_defendant *d, const json_t *labels)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct filed_documents              documents = {0};
    if (list_documents_open_to_defendant(c, d, &pool, &documents) != GZ_OK) return NULL;
    json_t *list = json_array();
    POOL_EACH(one, documents) {
        const char *label = pleaded_facts_label_document(
            &c->decoded.filing, one->document_type, json_member_str(labels, one->document_type));
        (void)json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:s}", "slot", one->document_type, "label",
                            label[0] != 0 ? label : one->name, "name", one->name, "sm3", one->sm3));
    }
    return list;
}

static json_t *hearing_for_defendant_json(const struct defendant_case_status *status)
{
    const struct docket_entry *e = status->entry;
    char                       text[TIME_TEXT_SIZE];
    if (status->stage != PARTY_HEARING && status->stage != PARTY_HEARD) return NULL;
    return json_pack("{s:s*, s:s, s:s}", "at",
                     e->has_occurs_at ? time_encode(e->occurs_at, BEIJING_MINUTES, text) : NULL,
                     "room", e->room, "judge", e->judge);
}

/* The orders of a court decision that has been served on this defendant. */
struct served_decision_terms {
    struct case_operative_part confirmed_orders;
    /* The due date of the whole debt, or of the next instalment. Year 0 means unknown. */
    struct date                pay_by;
};

static bool is_effect_in_doubt(const struct case_with_defendants *c)
{
    return service_find_doubt_on_effect(&c->decoded.status.progress.docket) != NULL;
}

static void served_decision_terms_fini(struct served_decision_terms *o)
{
    case_operative_part_fini(&o->confirmed_orders);
}

/* Reads what the decision served on defendant `d` orders. The result has no orders if a party has
 * withdrawn consent to the mediation statement (调解书). The next instalment is chosen by date
 * alone, because the court does not know of payments. */
static enum gz_err read_served_decision_terms(const struct case_with_defendants *c,
                                              const struct case_defendant       *d,
                                              struct served_decision_terms      *out)
{
    const struct case_decision newest =
        docket_find_standing_court_decision(&c->decoded.status.progress.docket);
    const struct docket_entry      *served = newest_decision_open_to_defendant(c, d);
    const struct decision_finality *force = &c->decoded.case_status.finality;
    const struct operative_part    *part = &out->confirmed_orders.part;
    /* Neither the sums nor the day to pay may come from data that the paper contradicts. */
    if (c->decoded.status.part_differs_since.year != 0) return GZ_OK;
    if (force->first_instalment_due.year == 0 && !is_effect_in_doubt(c))
        out->pay_by = force->pay_by;
    if (served == NULL || newest.newest_entry == NULL || served->code != newest.newest_entry->code)
        return GZ_OK;
    if (settlement_find_refusal_still_in_effect(&c->decoded.status.progress) != NULL) return GZ_OK;
    TRY(case_operative_part_read(&c->decoded, newest.operative_part_entry, &out->confirmed_orders));
    const struct dated_sum *next =
        operative_part_next_instalment(part, days_since_1970_or_zero(c->decoded.today));
    const struct liable_party *own = operative_part_find_liable_party(part, d->position);
    if (next != NULL) out->pay_by = date_of_days(instalment_due_day(*next));
    if (own != NULL && own->liability == LIABLE_NONE) out->pay_by = (struct date){0};
    return GZ_OK;
}

static json_t *own_orders_json(const struct case_with_defendants *c, const struct case_defendant *d,
                               const struct operative_part *p)
{
    const struct liable_party *own = operative_part_find_liable_party(p, d->position);
    json_t                    *view = operative_part_view_json(&c->decoded, p, d->position);
    if (p->is_collateral_first && own != NULL && ancillary_orders_capacity(c, own).is_surety)
        json_object_set_new(view, "is_behind_collateral", json_true());
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, d->position);
    struct filed_collateral_item           item;
    DEFER(json_unref) json_t              *refused = json_array();
    POOL_EACH(one, p->priorities)
        if (!one->is_granted && filed_suit_collateral_item_at(&suit, (size_t)one->item - 1, &item))
            json_array_append_new(refused, json_string(item.asset));
    if (json_array_size(refused) > 0) json_object_set(view, "refused_collateral", refused);
    return view;
}

static json_t *own_fee_json(const struct case_with_defendants *c, const struct case_defendant *d,
                            const struct operative_part *p)
{
    const struct liable_party *own = operative_part_find_liable_party(p, d->position);
    const struct date          effective_on = c->decoded.case_status.finality.effective_on;
    const bool has_come = days_since_1970_or_zero(effective_on) <= date_to_days(c->decoded.today);
    return fee_order_json(fee_order_of(p, own == NULL ? LIABLE_UNNAMED : own->liability,
                                       has_come ? effective_on : (struct date){0}));
}

/* A filing without a telephone for payments has the plaintiff's own, as the complaint prints it. */
static json_t *payee_json(const struct case_with_defendants *c)
{
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, 0);
    const char                            *account =
        filed_suit_element(&suit, award_elements_name(AWARD_ELEMENT_PAYEE_ACCOUNT));
    const char *phone = filed_suit_element(&suit, award_elements_name(AWARD_ELEMENT_PAYEE_PHONE));
    POOL_EACH(party, c->decoded.filing.parties)
        if (phone[0] == 0 && party->role == CASE_PLAINTIFF)
            phone = json_member_str(
                json_array_get(c->decoded.filing.participants_json, (size_t)party->position - 1),
                "phone");
    return JSON_OBJECT_OF(PUT_IF(account[0] != 0, "account", account),
                          PUT_IF(phone[0] != 0, "phone", phone),
                          PUT("contract_no", filed_suit_element(&suit, "contract_number")));
}

/* Computes the defendant's deadlines, taking into account the extensions granted and the documents
 * that the court has not yet forwarded to the plaintiff. */
static enum gz_err compute_party_deadlines(const struct case_with_defendants  *c,
                                           const struct case_defendant        *d,
                                           const struct served_decision_terms *orders,
                                           struct defendant_deadlines         *out)
{
    const enum gz_err e = defendant_deadlines_from_court_status(
        &c->decoded.status, c->decoded.filing.participants_json, d->position, &d->service_status,
        c->decoded.today, out);
    if (e != GZ_MALFORMED) TRY(e);
    if (d->machine.state != DEFENDANT_SERVED)
        out->by_deadline_code[LAST_DAY_ANSWER] = out->by_deadline_code[LAST_DAY_JURISDICTION] =
            (struct working_day_date){0};
    for (size_t i = 0; i < d->papers_n; i++)
        if (d->papers[i].machine_state.kind == PARTY_PAPER_CHALLENGE)
            out->by_deadline_code[LAST_DAY_JURISDICTION] = (struct working_day_date){0};
    if (d->machine.state != DEFENDANT_CLOSED && days_since_1970_or_zero(d->machine.evidence_by) >=
                                                    days_since_1970_or_zero(c->decoded.today))
        out->by_deadline_code[LAST_DAY_PROOF].date = d->machine.evidence_by;
    struct working_day_date *perform = &out->by_deadline_code[LAST_DAY_PERFORM];
    const bool               is_ahead =
        days_since_1970_or_zero(orders->pay_by) >= days_since_1970_or_zero(c->decoded.today);
    if (orders->pay_by.year == 0) *perform = (struct working_day_date){0};
    else if (orders->confirmed_orders.part.document_kind == DECIDED_BY_SETTLEMENT)
        *perform =
            is_ahead ? first_working_day_on_or_after(orders->pay_by) : (struct working_day_date){0};
    return GZ_OK;
}

static json_t *judgment_for_defendant_json(const struct case_with_defendants  *c,
                                           const struct case_defendant        *d,
                                           const struct served_decision_terms *orders)
{
    const struct docket_entry      *e = newest_decision_open_to_defendant(c, d);
    const struct decision_finality *force = &c->decoded.case_status.finality;
    const bool  is_in_force = force->stage == FINALITY_CONFIRMED && !is_effect_in_doubt(c);
    struct date appeal_by;
    if (e == NULL) return NULL;
    const bool may_appeal =
        e == c->decoded.status.progress.decision &&
        court_case_find_appeal_deadline(&c->decoded.status.progress, d->position, &appeal_by);
    const char *sm3 = docket_entry_file_hash(find_decision_pdf_readable_by_defendant(c, d));
    const struct operative_part      *part = &orders->confirmed_orders.part;
    const bool                        is_confirmed = orders->confirmed_orders.stored != NULL;
    const bool                        has_further = is_confirmed && part->further_orders[0] != 0;
    const struct court_case_progress *progress = &c->decoded.status.progress;
    const bool is_outdated = correcting_ruling_outdates_part(&progress->docket);
    const bool is_payable = force->stage != FINALITY_APPEALED && docket_entry_decides_claim(e) &&
                            case_decisions_read(&progress->docket).title.newest_entry != NULL &&
                            settlement_find_refusal_still_in_effect(progress) == NULL;
    return JSON_OBJECT_OF(
        PUT("word", e->code == DOCKET_DECISION && e->result != RESULT_MEDIATION
                        ? "判决"
                        : decoded_suit_decision_label(&c->decoded)),
        PUT_IF(force->stage == FINALITY_APPEALED, "is_appealed", json_true()),
        PUT_IF_ANY("appeal_result", court_ruling_appeal_result(&c->decoded.status.progress, e)),
        PUT_IF_ANY("papers", court_ruling_further_papers(&c->decoded.status.progress.docket, e)),
        PUT("on", docket_entry_event_date(e)), PUT("text", e->is_contradicted ? "" : e->text),
        PUT_IF(sm3[0] != 0, "sm3", sm3), PUT_IF(may_appeal, "appeal_by", appeal_by),
        PUT_IF(is_in_force, "force_on", force->effective_on),
        PUT_IF(is_in_force && docket_entry_decides_claim(e), "pay_by",
               json_of_date_unless_unset(orders->pay_by)),
        PUT_IF(is_confirmed && !has_further && !is_outdated, "operative",
               own_orders_json(c, d, part)),
        PUT_IF(has_further, "further_orders", JSON_OBJECT_OF(PUT("text", part->further_orders))),
        PUT_IF(is_payable && is_confirmed, "court_fee", own_fee_json(c, d, part)),
        PUT_IF(is_payable, "payee", payee_json(c)));
}

static json_t *defendant_number_and_name_json(const struct case_defendant *d)
{
    return json_pack("{s:i, s:s}", "place", d->position, "name", d->name);
}

/* Adds a co-defendant's document. The receipt, the agent's name and the judge's reasons are left
 * out, because only the author and the court may see them. */
static enum gz_err add_codefendant_document_to_list(const struct case_with_defendants *c,
                                                    const struct submitted_document   *p,
                                                    json_t                            *list)
{
    const bool                  is_evidence = p->machine_state.kind == PARTY_PAPER_EVIDENCE;
    struct exhibit_verification check = {0};
    if (is_evidence) TRY(defendant_exhibit_verify(&c->desk, p, &check));
    json_t *paper = JSON_OBJECT_OF(
        PUT("number", p->machine_state.number),
        PUT("kind", defendant_document_kind_name(p->machine_state.kind)),
        PUT("label", submitted_document_labelled_title(p)), PUT("text", p->content.text),
        PUT("came_on", p->machine_state.received_on), PUT("is_late", p->machine_state.is_late),
        PUT_IF(p->is_certificate, "is_certificate", json_true()),
        PUT_IF(is_evidence, "result", evidence_result_name(check.result)),
        PUT_IF(is_evidence, "result_label", evidence_result_label(check.result)),
        PUT_IF_ANY("fixed", json_of_date_unless_unset(check.recorded_on)));
    return json_append(list, paper);
}

enum gz_err codefendant_documents_json(const struct case_with_defendants *c,
                                       const struct case_defendant *d, json_t **out)
{
    DEFER(json_unref) json_t       *list = json_array();
    const struct document_requester reader = {READER_DEFENDANT, d->position};
    for (const struct case_defendant *o = c->defendants; o < c->defendants + c->defendants_n; o++) {
        DEFER(json_unref) json_t *papers = json_array();
        int                       withheld = 0;
        if (o == d) continue;
        for (const struct submitted_document *p = o->papers; p < o->papers + o->papers_n; p++) {
            if (defendant_document_is_readable_by(c, o, p, reader))
                TRY(add_codefendant_document_to_list(c, p, papers));
            withheld += may_co_defendant_know_of_withheld_document(c, o, p, d->position);
        }
        json_t *one =
            json_pack("{s:i, s:s, s:s, s:O, s:i}", "place", o->position, "name", o->name, "ordinal",
                      o->numbered_label, "papers", papers, "withheld", withheld);
        TRY(json_append(list, one));
    }
    return json_assign_or_fail_if_null(out, json_pack("{s:O}", "defendants", list));
}

static enum gz_err suit_details_for_served_defendant_json(const struct case_with_defendants *c,
                                                          const struct case_defendant       *d,
                                                          const json_t *rules, json_t **out)
{
    DEFER(json_unref) json_t              *defendants = json_array(), *agents = json_array();
    const struct filed_suit_defendant_view filed = case_data_for_defence_form(c, d->position);
    struct defendant_deadlines             days = {0};
    DEFER(served_decision_terms_fini) struct served_decision_terms orders = {0};
    DEFER(json_unref) json_t *records = NULL, *evidence = json_array();
    TRY(suit_repayment_review_json(&c->decoded, &records));
    TRY(list_plaintiff_evidence(c, d, evidence));
    TRY(read_served_decision_terms(c, d, &orders));
    TRY(compute_party_deadlines(c, d, &orders, &days));
    for (size_t i = 0; i < c->defendants_n; i++)
        (void)json_array_append_new(defendants, defendant_number_and_name_json(&c->defendants[i]));
    for (size_t i = 0; i < d->agents_n; i++)
        (void)json_array_append_new(agents, party_agent_json(&d->agents[i], c->decoded.today));
    *out = JSON_OBJECT_OF(
        PUT("plaintiff", decoded_suit_plaintiff_name(&c->decoded)),
        PUT_IF_ANY("borrower", json_member_as_const(c->decoded.filing.elements, "borrower")),
        PUT("role", filed_suit_defendant_role(&filed)), PUT("defendants", json_incref(defendants)),
        PUT("claim", filed_claim_json(&c->decoded.filing)),
        PUT("served_on", d->service_status.served_on), PUT("answer_by", d->machine.answer_by),
        PUT("last_days", defendant_deadlines_to_json(&days)),
        PUT_IF_ANY("proof_by", json_of_date_unless_unset(d->machine.evidence_by)),
        PUT("stage", defendant_case_stage_name(d->service_status.stage)),
        PUT_IF_ANY("hearing", hearing_for_defendant_json(&d->service_status)),
        PUT_IF_ANY("judgment", judgment_for_defendant_json(c, d, &orders)),
        PUT_IF_ANY("appeal", appeal_for_defendant_json(c, d)),
        PUT("rulings", rulings_for_defendant_json(c, d)),
        PUT_IF_ANY("challenge", party_jurisdiction_challenge_state(c, d)),
        PUT("documents", served_documents_json(c, d, json_object_get(rules, "labels"))),
        PUT("evidence", json_incref(evidence)), PUT("papers", d->papers_n),
        PUT("agents", json_incref(agents)), PUT("file_bytes", json_integer(PARTY_FILE_MAX)),
        PUT("contact", filed_suit_defendant_contact_json(&filed)),
        PUT("records", json_incref(records)));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err defendant_suit_json(const struct party_session          *session,
                                const struct defendant_access_grant *access, json_t **out)
{
    static const char *const           states[] = {"unserved", "served", "answered", "closed"};
    const struct case_with_defendants *c = &session->party_case;
    const struct case_defendant       *d = access->defendant;
    DEFER(json_unref) json_t *rules = load_filing_rules_json(c->desk.court, c->decoded.today);
    DEFER(json_unref) json_t *seats = json_array(), *online_consents = json_array(), *served = NULL;
    const json_t             *court =
        find_json_row_by_field(json_object_get(rules, "courts"), "code", c->suit.court);
    DEFER(json_unref) json_t *settlement = NULL;
    if (d->is_served) TRY(suit_details_for_served_defendant_json(c, d, rules, &served));
    if (d->is_served) TRY(settlement_for_defendant_json(c, d, &settlement));
    for (size_t i = 0; i < session->accesses_n; i++)
        (void)json_array_append_new(seats,
                                    defendant_number_and_name_json(session->accesses[i].defendant));
    for (enum online_litigation_step s = ONLINE_SERVICE; s < ONLINE_STEPS; s++)
        (void)json_array_append_new(
            online_consents,
            json_pack("{s:s, s:s, s:s, s:b}", "step", online_litigation_step_code(s), "label",
                      online_litigation_step_label(s), "way",
                      online_litigation_consent_code(d->machine.online_consents[s]), "has_begun",
                      d->machine.has_begun[s]));
    *out = JSON_OBJECT_OF(
        PUT("place", json_integer(d->position)), PUT("name", d->name),
        PUT("is_own", party_access_is_defendant_himself(access)), PUT("seats", json_incref(seats)),
        PUT_IF_ANY("agent", access->agent == NULL
                                ? NULL
                                : party_agent_json(access->agent, c->decoded.today)),
        PUT("court", court_contact_json(c->suit.court, c->court_name, court)),
        PUT("case_number", c->decoded.status.case_number), PUT("today", c->decoded.today),
        PUT("state", states[d->machine.state]), PUT("ways", json_incref(online_consents)),
        PUT_IF_ANY("served", json_incref(served)),
        PUT_IF_ANY("settlement", json_incref(settlement)));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
