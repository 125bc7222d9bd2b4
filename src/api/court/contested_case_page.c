#include "api/court/contested_case_page.h"

#include "api/court/defendant_liability_json.h"
#include "api/court/recalculated_claim_json.h"
#include "app/court/comparison/uncounted_repayments.h"
#include "app/court/desk/near_repayments.h"
#include "app/court/desk/complaint_service.h"
#include "app/court/desk/defendant_liability.h"
#include "app/court/receive_plaintiff_responses.h"
#include "app/verify/report_fixing.h"
#include "base/chinese_date.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static const char *const stances[] = {
    [DEFENCE_SILENT] = "silent", [DEFENCE_AGREES] = "agrees", [DEFENCE_OBJECTS] = "objects"};

/* --- the plaintiff's and the defendants' statements on an issue ------------------------------- */

static void add_statement_to_list(json_t *list, const char *label, const char *text)
{
    (void)json_array_append_new(list, json_pack("{s:s, s:s}", "what", label, "text", text));
}

json_t *plaintiff_claims_on_issue_json(const struct case_dispute   *c,
                                       const struct disputed_issue *issue)
{
    json_t *list = json_array();
    if (issue->kind == ISSUE_EVIDENCE_ITEM)
        add_statement_to_list(list, issue->name, issue->purpose);
    for (size_t i = 0; i < issue->rows_n; i++) {
        const char *claim = c->plaintiff_statements[issue->rows[i]];
        add_statement_to_list(list, defence_rows[issue->rows[i]].label, claim == NULL ? "" : claim);
    }
    return list;
}

static json_t *defence_objections_on_topic_json(const struct statement_of_defence *answer,
                                                int                                topic)
{
    json_t *list = json_array();
    for (size_t i = 0; i < DEFENCE_ROWS; i++)
        if (defence_rows[i].dispute_topic == topic &&
            answer->row_replies[i].stance == DEFENCE_OBJECTS)
            add_statement_to_list(list, defence_rows[i].label, answer->row_replies[i].text);
    if (topic == TOPIC_TERM && answer->acceleration_notice.stance == DEFENCE_OBJECTS)
        add_statement_to_list(list, DEFENCE_NOTICE, answer->acceleration_notice.text);
    if (topic == TOPIC_COSTS && answer->further_defences.stance == DEFENCE_OBJECTS)
        add_statement_to_list(list, "其他事项", answer->further_defences.text);
    return list;
}

/* Lists the points that the defendant admits within a disputed issue, such as the interest rate. */
static json_t *defendant_admissions_json(const struct statement_of_defence *answer,
                                         const struct disputed_issue       *issue)
{
    json_t *list = json_array();
    for (size_t i = 0; i < issue->rows_n; i++)
        if (answer->row_replies[issue->rows[i]].stance == DEFENCE_AGREES)
            (void)json_array_append_new(list, json_string(defence_rows[issue->rows[i]].label));
    if (issue->number == TOPIC_TERM && answer->acceleration_notice.stance == DEFENCE_AGREES)
        (void)json_array_append_new(list, json_string(DEFENCE_NOTICE));
    return list;
}

static json_t *evidence_objections_json(const struct case_defendant *d, int evidence_number)
{
    json_t *list = json_array();
    for (size_t i = 0; i < d->papers_n; i++) {
        const struct submitted_document_content *content = &d->papers[i].content;
        char                                     points[sizeof "真实性、合法性、关联性"] = "";
        size_t                                   n = 0;
        if (d->papers[i].machine_state.kind != PARTY_PAPER_DISPUTE ||
            content->evidence_item != evidence_number)
            continue;
        for (enum evidence_dispute_point p = DISPUTE_AUTHENTICITY; p <= DISPUTE_RELEVANCE; p++)
            if ((content->dispute_grounds & STEP_BIT(p)) != 0)
                n += (size_t)snprintf(points + n, sizeof points - n, "%s%s", n > 0 ? "、" : "",
                                      dispute_point_label(p));
        add_statement_to_list(list, points, content->text);
    }
    return list;
}

static json_t *alleged_repayments_json(const struct case_award_calculation *a,
                                       const struct statement_of_defence   *answer)
{
    json_t *list = json_array();
    for (size_t i = 0; i < answer->alleged_repayments_n; i++) {
        const struct claim_payment paid = {answer->alleged_repayments[i].on,
                                           answer->alleged_repayments[i].amount};
        (void)json_array_append_new(
            list, JSON_OBJECT_OF(PUT("on", paid.date), PUT("amount", paid.amount),
                                 PUT_IF(recorded_repayments_contain(
                                            &a->compared.repayment_review.repayments, paid),
                                        "is_recorded", json_true())));
    }
    return list;
}

static json_t *parts_json(const struct recorded_repayment *r)
{
    json_t *list = r->parts.n == 0 ? NULL : json_array();
    POOL_EACH(part, r->parts)
        (void)json_array_append_new(list,
                                    JSON_OBJECT_OF(PUT("key", part->key), PUT("note", part->note),
                                                   PUT("amount", part->paid.amount)));
    return list;
}

static bool has_twin(const struct repayment_review *review, const struct recorded_repayment *r)
{
    POOL_EACH(part, r->parts)
        if (uncounted_repayments_count_twins(review, part) > 0) return true;
    return uncounted_repayments_count_twins(review, r) > 0;
}

/* Lists the loan's recorded repayments with the judge's ruling on each. A repayment that the
 * complaint already mentions is listed only if the judge has also entered it in a finding, or if it
 * was admitted late. */
static json_t *recorded_repayments_json(const struct case_award_calculation *a)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct recorded_repayments    payments =
        recorded_repayments_join(&a->compared.repayment_review.repayments, &pool);
    if (pool.has_failed) return NULL;
    json_t *list = json_array();
    POOL_EACH(r, payments) {
        if (r->relation == REPAYMENT_IN_COMPLAINT && !r->is_entered_by_judge &&
            !r->is_admitted_late)
            continue;
        const struct claim_payment *near = near_repayments_find_typed(&a->claim.facts, r);
        json_t                     *row = recorded_repayment_json(r);
        (void)json_object_update_new(
            row,
            JSON_OBJECT_OF(
                PUT("ruling", repayment_ruling_name(r->ruling)),
                PUT_IF(r->is_adopted_unasked, "is_adopted_unasked", json_true()),
                PUT_IF(r->is_admitted_late, "is_admitted_late", json_true()),
                PUT_IF(r->payer.n > 0, "payer", r->payer), PUT_IF_ANY("parts", parts_json(r)),
                PUT_IF(has_twin(&a->compared.repayment_review, r), "has_twin", json_true()),
                PUT_IF_ANY("may_be", near == NULL ? NULL
                                                  : JSON_OBJECT_OF(PUT("on", near->date),
                                                                   PUT("amount", near->amount))),
                PUT_IF(r->ruling == REPAYMENT_DECLINED, "text", r->reason),
                PUT_IF(r->is_entered_by_judge, "remark", "与认定中填写的还款相同，只计一次")));
        (void)json_array_append_new(list, row);
    }
    return list;
}

/* Returns the text that explains why the defendant has no stance on this issue. */
static json_t *why_defendant_has_no_stance_json(const struct case_dispute   *c,
                                                const struct disputed_issue *issue,
                                                const struct case_defendant *d)
{
    const struct submitted_document *answer = defendant_newest_answer(d);
    const struct date                last = d->machine.answer_by;
    if (!d->is_served) return json_string("起诉状尚未送达");
    if (issue->kind == ISSUE_EVIDENCE_ITEM) return json_string("未提交质证意见");
    if (dispute_answer_predates_amendment(c, d)) return json_string("诉讼请求变更后未再答辩");
    if (answer != NULL && answer->is_by_general_agent)
        return json_string("代理人未提出异议，但无特别授权，不计为被告承认");
    if (answer != NULL && answer->content.answer != NULL) return json_string("答辩中未明确表态");
    if (answer != NULL || docket_find_last_entry(&c->court_case.decoded.status.progress.docket,
                                                 DOCKET_BIT(DEFENCE), d->position) != NULL)
        return json_string("答辩状未逐项录入，请查阅原件");
    return json_sprintf("未答辩，答辩期至%s", date_in_chinese(last).text);
}

static json_t *defendant_stance_json(const struct case_award_calculation *a,
                                     const struct disputed_issue         *issue,
                                     const struct case_defendant         *d)
{
    const struct case_dispute         *c = a->dispute;
    const struct statement_of_defence *answer = dispute_defendant_answer(c, d);
    const enum defence_stance          stance = dispute_defendant_stance(c, issue, d);
    const bool may_admit_part = issue->kind == ISSUE_TOPIC && stance != DEFENCE_AGREES &&
                                dispute_admissions_are_binding(c, d);
    return json_pack(
        "{s:i, s:s, s:s, s:o*, s:o, s:o*, s:o*}", "place", d->position, "name",
        d->participant->label, "stance", stances[stance], "admissions",
        may_admit_part ? defendant_admissions_json(answer, issue) : NULL, "objections",
        issue->kind == ISSUE_EVIDENCE_ITEM
            ? evidence_objections_json(d, issue->number)
            : defence_objections_on_topic_json(answer, issue->number),
        "repayments",
        issue_is_about_dispute_topic(issue, TOPIC_REPAYMENT) ? alleged_repayments_json(a, answer)
                                                             : NULL,
        "silence", stance == DEFENCE_SILENT ? why_defendant_has_no_stance_json(c, issue, d) : NULL);
}

static void add_defendant_exhibit_fields(const struct case_dispute    *c,
                                         const struct dispute_exhibit *x, json_t *exhibit)
{
    const struct case_defendant *d = x->defendant;
    const struct filed_response *response = plaintiff_response_find(
        &c->court_case.decoded.filing,
        (struct defendant_document_ref){d->position, x->submission->machine_state.number});
    json_t *author =
        json_pack("{s:s, s:i, s:s, s:b}", "exhibit", x->submission->exhibit, "place", d->position,
                  "name", d->participant->label, "is_late", x->submission->machine_state.is_late);
    (void)json_object_update_new(
        exhibit, JSON_OBJECT_OF(PUT("defendant", author),
                                PUT_IF_ANY("response", plaintiff_response_json(response))));
}

/* Lists the exhibits that concern the issue, or all exhibits if `issue` is NULL. */
static json_t *exhibits_json(const struct case_dispute *c, const struct dispute_evidence *e,
                             const struct disputed_issue *issue)
{
    json_t *list = json_array();
    for (const struct dispute_exhibit *x = e->exhibits; x < e->exhibits + e->exhibits_n; x++) {
        if (issue != NULL && !dispute_exhibit_concerns_issue(x, issue)) continue;
        json_t *one = json_pack("{s:I, s:s, s:s, s:s*, s:s, s:s, s:o*}", "number",
                                (json_int_t)x->number, "name", x->name, "purpose", x->purpose,
                                "sm3", x->sm3, "result", evidence_result_name(x->result),
                                "result_label", evidence_result_label(x->result), "fixing",
                                evidence_result_proves_unaltered(x->result)
                                    ? recording_delay_to_json(&x->recording_delay)
                                    : NULL);
        if (x->was_stored_before_suit) (void)json_object_set_new(one, "is_kept", json_true());
        if (x->defendant != NULL) add_defendant_exhibit_fields(c, x, one);
        (void)json_array_append_new(list, one);
    }
    return list;
}

/* --- assembling the page of a contested case -------------------------------------------------- */

static const char *claim_component_affected_by_issue(const struct case_award_calculation *a,
                                                     const struct disputed_issue         *issue)
{
    if (issue_is_about_dispute_topic(issue, TOPIC_REPAYMENT)) return "repayments";
    if (issue_is_about_dispute_topic(issue, TOPIC_RATE)) return "rate";
    if (issue_is_about_dispute_topic(issue, TOPIC_TERM) && a->claim.has_open_term) return "term";
    if (issue_is_about_dispute_topic(issue, TOPIC_SUM) && a->claim.books.on.year != 0)
        return "balance";
    return issue_is_about_dispute_topic(issue, TOPIC_COSTS) ? "costs" : NULL;
}

/* Returns the keys of the disputed issues, such as the interest rate, that this item of evidence is
 * meant to prove. Only the judge's findings on those issues change the amount awarded. */
static json_t *issues_supported_by_evidence_json(const struct case_award_calculation *a,
                                                 const struct disputed_issue *evidence_issue)
{
    const struct case_dispute *c = a->dispute;
    json_t                    *list = json_array();
    for (size_t i = 0; i < a->evidence.exhibits_n; i++) {
        const struct dispute_exhibit *x = &a->evidence.exhibits[i];
        if (x->submission != NULL || x->number != evidence_issue->number) continue;
        for (const struct disputed_issue *topic = c->issues; topic->kind == ISSUE_TOPIC; topic++)
            if (dispute_exhibit_concerns_issue(x, topic))
                (void)json_array_append_new(list, json_string(topic->key));
    }
    return list;
}

static json_t *contested_issue_json(const struct case_award_calculation *a,
                                    const struct disputed_issue         *issue)
{
    static const char *const results[] = {
        [RESULT_PROVED] = "proved", [RESULT_PARTLY] = "partly", [RESULT_NOT_PROVED] = "not_proved"};
    const struct case_dispute  *c = a->dispute;
    const struct issue_outcome *outcome = case_award_issue_outcome(a, issue);
    json_t                     *opinions = json_array();
    for (size_t i = 0; i < c->court_case.defendants_n; i++)
        if (dispute_defendant_is_still_party(c, &c->court_case.defendants[i]))
            (void)json_array_append_new(
                opinions, defendant_stance_json(a, issue, &c->court_case.defendants[i]));
    return JSON_OBJECT_OF(
        PUT("key", issue->key), PUT("title", issue->title),
        PUT("stance", stances[dispute_combined_defendants_stance(c, issue)]),
        PUT("claims", plaintiff_claims_on_issue_json(c, issue)), PUT("opinions", opinions),
        PUT("evidence", exhibits_json(c, &a->evidence, issue)),
        PUT("verification",
            dispute_proof_summary_json(c, &a->evidence, &a->compared.repayment_review, issue)),
        PUT_IF_ANY("adjusts", claim_component_affected_by_issue(a, issue)),
        PUT_IF(issue_is_about_dispute_topic(issue, TOPIC_SUM) && a->claim.books.on.year != 0,
               "books", recalculated_claim_books_json(&a->claim)),
        PUT_IF(issue_is_about_dispute_topic(issue, TOPIC_TERM), "served_on",
               json_of_date_unless_unset(complaint_service_on_borrower(c))),
        PUT_IF(issue->kind == ISSUE_EVIDENCE_ITEM, "bears_on",
               issues_supported_by_evidence_json(a, issue)),
        PUT("is_open", (bool)(outcome->source == OUTCOME_OPEN)),
        PUT_IF(outcome->source == OUTCOME_PROPOSED, "proposal", results[outcome->result]),
        PUT_IF_ANY("remark", outcome->remark),
        PUT_IF_ANY("finding", json_incref(findings_json_for_issue(&a->findings, issue))));
}

/* Appends the case's issues to `issues`, and those about a defendant's liability to `liabilities`.
 * An item of evidence counts as an issue only if it is disputed or the judge has made a finding on
 * it. */
static enum gz_err add_issues_and_liabilities_json(const struct case_award_calculation *a,
                                                   json_t *issues, json_t *liabilities)
{
    const struct case_dispute *c = a->dispute;
    for (const struct disputed_issue *issue = c->issues; issue < c->issues + c->issues_n; issue++) {
        if (issue->kind == ISSUE_LIABILITY)
            TRY(json_append(liabilities, defendant_liability_json(a, issue)));
        else if (issue->kind == ISSUE_TOPIC ||
                 case_award_issue_outcome(a, issue)->source != OUTCOME_NOT_NEEDED)
            TRY(json_append(issues, contested_issue_json(a, issue)));
    }
    return GZ_OK;
}

enum gz_err contested_case_page_json(const struct case_dispute *c, json_t **out)
{
    static const char *const                             stages[] = {[FINDINGS_DRAFT] = "draft",
                                                                     [FINDINGS_DUE] = "due",
                                                                     [FINDINGS_ENTERED] = "entered",
                                                                     [FINDINGS_CLOSED] = "closed"};
    DEFER(case_award_fini) struct case_award_calculation a = {0};
    DEFER(json_unref) json_t                            *page = NULL, *sum = NULL;
    const struct date hearing = court_case_hearing_date(&c->court_case.decoded.status.progress);
    TRY(case_award_calculate(c, &a));
    TRY(recalculated_claim_summary_json(&a, &sum));
    TRY(decoded_suit_summary_json(&c->court_case.decoded, &page));
    DEFER(json_unref) json_t *issues = json_array(), *liabilities = json_array();
    TRY(add_issues_and_liabilities_json(&a, issues, liabilities));
    json_t *members = JSON_OBJECT_OF(
        PUT("plaintiffs",
            filing_content_party_names(&c->court_case.decoded.filing, CASE_PLAINTIFF)),
        PUT_IF_ANY("hearing_on", json_of_date_unless_unset(hearing)),
        PUT("stage", stages[findings_current_stage(c, &a.findings)]),
        PUT("evidence", exhibits_json(c, &a.evidence, NULL)), PUT("sum", json_incref(sum)),
        PUT("records", repayment_review_json(&a.compared.repayment_review)),
        PUT("recorded_repayments", recorded_repayments_json(&a)),
        PUT("award", proposed_award_json(&a)), PUT("issues", json_incref(issues)),
        PUT("liabilities", json_incref(liabilities)));
    if (json_object_update_new(page, members) != 0) return GZ_MEMORY;
    *out = json_incref(page);
    return GZ_OK;
}
