#include "api/court/settlement_request_json.h"

#include "app/court/comparison/complaint_evidence_comparison.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/evidence/verify_filed_evidence.h"
#include "app/court/evidence/bank_records_proved_by_evidence.h"
#include "app/court/filing/settlement_request_filing.h"
#include "app/court/party/documents_open_to_defendant.h"
#include "app/operative_part_json.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static const char *const stage_codes[] = {[SETTLEMENT_STAGE_OPEN] = "open",
                                          [SETTLEMENT_STAGE_ISSUED] = "issued",
                                          [SETTLEMENT_STAGE_DECLINED] = "declined",
                                          [SETTLEMENT_STAGE_OVER] = "over"};

/* --- settlement details that both staff and defendants see ------------------------------------ */

static json_t *repayment_plan_json(const struct requested_settlement_plan *p)
{
    const struct operative_part *t = &p->terms;
    return JSON_OBJECT_OF(PUT("agreed_on", p->agreed_on),
                          PUT("counted_until", date_of_days(t->counted_until)),
                          PUT("total", money_of_fen(settlement_instalments_total_fen(t))),
                          PUT("instalments", dated_amounts_encode(t->instalments)),
                          PUT("default_makes_due", (bool)(t->on_default == DEFAULT_ALL_DUE)),
                          PUT("on_default", settlement_missed_instalment_clause(t)),
                          PUT_IF(t->other[0] != 0, "other", t->other));
}

static json_t *settlement_liability_json(const struct settlement_filing *s,
                                         const struct case_defendant    *d)
{
    DEFER(buf_fini) struct buf clause = {0};
    const struct liable_party  p = settlement_liability_of_party(&s->plan.terms, d->position);
    if (liable_party_append_liability_text(p, &clause) != GZ_OK) return NULL;
    return JSON_OBJECT_OF(
        PUT("place", json_integer(d->position)), PUT("label", d->participant->label),
        PUT_IF(p.liability != LIABLE_UNNAMED, "part", liability_codes[p.liability]),
        PUT_IF(p.limit > 0, "max", money_of_fen(p.limit)), PUT("says", buf_bytes(&clause)));
}

/* Returns the defendant's reply to a proposed settlement, or NULL if there is none. After a restore
 * from a backup, the docket may list a reply whose document is lost. */
static json_t *settlement_reply_json(const struct case_with_defendants *c,
                                     const struct case_defendant       *d)
{
    const struct docket_entry *e =
        settlement_find_party_reply(&c->decoded.status.progress.docket, d->position);
    if (e == NULL) return NULL;
    const struct submitted_document *p = defendant_document_by_number(
        d, json_member_int(docket_entry_stored_json(c->decoded.status.stored, e), "paper"));
    json_t *reply = JSON_OBJECT_OF(PUT("agrees", (bool)(e->result == RESULT_CONFIRMED)),
                                   PUT("on", docket_entry_event_date(e)));
    if (p == NULL || p->machine_state.kind != PARTY_PAPER_SETTLEMENT) return reply;
    const char *method = p->content.is_in_court ? "hearing" : p->is_hard_copy ? "paper" : "online";
    (void)json_object_update_new(
        reply, JSON_OBJECT_OF(PUT("paper", p->machine_state.number), PUT("way", method),
                              PUT("by", p->submitted_by), PUT("text", p->content.text)));
    return reply;
}

static bool is_still_party_to_case(const struct case_with_defendants *c,
                                   const struct case_defendant       *d)
{
    return court_case_has_party(&c->decoded.status.progress, d->position);
}

/* --- the settlement as court staff see it ----------------------------------------------------- */

/* Compares the instalments in the settlement request with those in the verified loan.settlement
 * record that was filed as its evidence. The record must be about a contract of this suit. */
static enum gz_err compare_instalments_with_evidence(const struct case_with_defendants *c,
                                                     const struct settlement_filing    *s,
                                                     const char                       **verdict)
{
    DEFER(json_unref) json_t                                         *evidence = NULL;
    DEFER(proved_records_fini) struct bank_records_proved_by_evidence proved = {0};
    DEFER(wiped_buf_fini) struct buf                                  asked = {0};
    TRY(filed_evidence_verify(&c->desk, &s->row, &s->content, &evidence));
    TRY(proved_records_from_evidence(evidence, &proved));
    TRY(settlement_instalments_append_text(s->plan.terms.instalments, &asked));
    *verdict = "unchecked";
    for (size_t i = 0; i < proved.rows.records_n; i++) {
        const struct voucher_record *r = &proved.rows.records[i];
        const struct bytes           recorded = proved_record_field(&proved, r, "plan");
        const struct bytes           contract = proved_record_field(&proved, r, "contract_no");
        if (proved_record_is_current_and_of_kind(&proved, r, "loan.settlement") && recorded.n > 0 &&
            contract.n > 0 &&
            proved_record_find_evidence_source(&proved, r)->item_number ==
                s->plan.agreement_exhibit_no)
            *verdict =
                bytes_eq(recorded, buf_bytes(&asked)) &&
                        comparison_complaint_names_contract(c->decoded.filing.elements, contract)
                    ? "matches"
                    : "differs";
    }
    return GZ_OK;
}

static json_t *settlement_parties_json(const struct case_with_defendants *c,
                                       const struct settlement_filing    *s)
{
    json_t *list = json_array();
    for (const struct case_defendant *d = c->defendants; d < c->defendants + c->defendants_n; d++) {
        if (!is_still_party_to_case(c, d)) continue;
        json_t *one = settlement_liability_json(s, d);
        (void)json_object_update_new(
            one,
            JSON_OBJECT_OF(
                PUT("is_served", d->is_served), PUT_IF_ANY("reply", settlement_reply_json(c, d)),
                PUT("has_backed_out",
                    settlement_party_has_backed_out(&c->decoded.status.progress, d->position))));
        (void)json_array_append_new(list, one);
    }
    return list;
}

static json_t *settlement_consent_json(const struct decoded_suit *c)
{
    const struct docket_entry *e = settlement_find_plaintiff_consent(&c->status.progress.docket);
    if (e == NULL) return NULL;
    const json_t *files = json_object_get(docket_entry_stored_json(c->status.stored, e), "files");
    return JSON_OBJECT_OF(PUT("on", docket_entry_event_date(e)), PUT("text", e->text),
                          PUT_IF_ANY("sm3", json_member_as_const(json_array_get(files, 0), "sm3")));
}

/* Lists the actions that court staff may take on a request to confirm a settlement. A clerk may
 * enter a defendant's reply at any later time, if it was given before the mediation statement
 * (调解书) took effect. */
static json_t *settlement_staff_actions_json(const struct case_with_defendants *c,
                                             const struct settlement_filing    *s)
{
    const struct court_case_progress *progress = &c->decoded.status.progress;
    const struct date                 asked_on =
        docket_entry_event_date(settlement_find_request_entry(&progress->docket));
    json_t *acts = json_array();
    if (staff_court_is_appeal_court_for(&c->desk, &c->suit)) return acts;
    if (s->stage == SETTLEMENT_STAGE_OPEN && staff_may_perform_action(&c->desk, "refuse"))
        (void)json_array_append_new(acts, json_string("decline"));
    if (s->stage == SETTLEMENT_STAGE_OPEN && account_role_allows(&c->desk.user, ACT_DESK_ENTER))
        (void)json_array_append_new(acts, json_string("consent"));
    if (s->row.state != COURT_REFUSED && settlement_why_reply_barred(progress, asked_on) == NULL &&
        account_role_allows(&c->desk.user, ACT_PARTY_WRITE))
        (void)json_array_append_new(acts, json_string("reply"));
    return acts;
}

enum gz_err settlement_for_staff_json(const struct case_with_defendants *c, json_t **out)
{
    DEFER(settlement_filing_fini) struct settlement_filing s = {0};
    DEFER(wiped_buf_fini) struct buf                       task = {0};
    const char                                            *comparison = NULL;
    TRY(settlement_filing_load_newest_with_content(&c->decoded, &s));
    if (s.stage == SETTLEMENT_STAGE_NONE) return GZ_OK;
    if (s.has_plan) TRY(compare_instalments_with_evidence(c, &s, &comparison));
    TRY(settlement_filing_describe_judge_task(&c->decoded, &task));
    return json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("reference", s.row.reference), PUT("stage", stage_codes[s.stage]),
                            PUT_IF_ANY("task", json_of_bytes_unless_empty(buf_bytes(&task))),
                            PUT_IF(s.has_plan, "plan", repayment_plan_json(&s.plan)),
                            PUT_IF_ANY("comparison", comparison),
                            PUT("parties", settlement_parties_json(c, &s)),
                            PUT_IF_ANY("consent", settlement_consent_json(&c->decoded)),
                            PUT("acts", settlement_staff_actions_json(c, &s))));
}

/* --- the settlement as a defendant sees it ---------------------------------------------------- */

static enum gz_err settlement_agreement_json(const struct case_with_defendants *c,
                                             const struct case_defendant       *d,
                                             const struct settlement_filing *s, json_t **out)
{
    DEFER(court_status_fini) struct court_status         status = {0};
    DEFER(evidence_results_fini) struct evidence_results results = {0};
    const struct filed_evidence_item *item = settlement_filing_find_agreement_exhibit(s);
    if (item == NULL || evidence_is_hidden_from_defendant(c, d, item)) return GZ_OK;
    TRY(court_status_parse(buf_bytes(&s->row.status), NULL, &status));
    TRY(evidence_results_decode(status.stored, &results));
    const enum evidence_verification_result result =
        evidence_result_of(&results, item->number).result;
    return json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("sm3", item->sm3), PUT("result", evidence_result_name(result)),
                            PUT("result_label", evidence_result_label(result))));
}

/* The defendant sees who else would be liable under the settlement, but not what the other
 * defendants have replied. */
enum gz_err settlement_for_defendant_json(const struct case_with_defendants *c,
                                          const struct case_defendant *d, json_t **out)
{
    DEFER(settlement_filing_fini) struct settlement_filing s = {0};
    DEFER(json_unref) json_t                              *liable = json_array(), *agreement = NULL;
    TRY(settlement_filing_load_newest_with_content(&c->decoded, &s));
    if (s.stage == SETTLEMENT_STAGE_NONE || s.stage == SETTLEMENT_STAGE_OVER ||
        !is_still_party_to_case(c, d))
        return GZ_OK;
    const struct filed_document *paper = settlement_filing_request_document(&s);
    TRY(settlement_agreement_json(c, d, &s, &agreement));
    for (size_t i = 0; s.has_plan && i < c->defendants_n; i++)
        if (is_still_party_to_case(c, &c->defendants[i]))
            TRY(json_append(liable, settlement_liability_json(&s, &c->defendants[i])));
    return json_assign_or_fail_if_null(
        out,
        JSON_OBJECT_OF(PUT("reference", s.row.reference), PUT("stage", stage_codes[s.stage]),
                       PUT_IF(s.has_plan, "plan", repayment_plan_json(&s.plan)),
                       PUT("liable", json_incref(liable)), PUT_IF(paper != NULL, "sm3", paper->sm3),
                       PUT_IF_ANY("agreement", json_incref(agreement)),
                       PUT_IF_ANY("reply", settlement_reply_json(c, d))));
}
