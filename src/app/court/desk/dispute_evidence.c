#include "app/court/desk/dispute_evidence.h"

#include <stdlib.h>

#include "app/court/defendant_details_in_complaint.h"
#include "app/court/evidence/verify_filed_evidence.h"
#include "app/court/party/defendant_document_files.h"
#include "app/verify/report_fixing.h"
#include "base/chinese_date.h"
#include "document/identity_check_summary.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

/* For each topic of a loan dispute, the questions that verifying the evidence can never answer. */
static const char *const unprovable[] = {
    [TOPIC_CONTRACT] = "签约是否出于真实意思",
    [TOPIC_DRAWDOWN] = "款项是否实际到账",
    [TOPIC_TERM] = "条款的效力，通知是否实际到达",
    [TOPIC_RATE] = "利率条款是否经提示说明，是否应予调整",
    [TOPIC_REPAYMENT] = "原告是否漏记还款（可调取收款账户的流水）",
    [TOPIC_SUM] = "计算所依据的记录是否完整",
    [TOPIC_GUARANTEE] = "担保的效力和范围",
    [TOPIC_COSTS] = "费用是否实际支出、是否合理，其他抗辩是否成立",
};

/* --- verifying both sides' exhibits ----------------------------------------------------------- */

/* If this item of evidence is an annex to another item, such as the delivery receipt of a notice,
 * returns that other item's number; else 0. Items are matched by their record ID, or by name if the
 * annex failed verification and so has no ID. */
static int64_t find_parent_item_of_annex(const struct dispute_evidence    *e,
                                         const struct filed_evidence_item *item,
                                         const json_t                     *checked)
{
    const char *record = json_member_str(checked, "id");
    for (size_t i = 0; i < e->exhibits_n; i++) {
        const char *name = e->exhibits[i].name;
        if (record[0] != 0 &&
            json_member_is(json_array_get(e->verification_results, i), "id", record))
            return e->exhibits[i].number;
        if (record[0] == 0 && strncmp(item->name, name, strlen(name)) == 0 &&
            strstr(item->name + strlen(name), "回执") != NULL)
            return e->exhibits[i].number;
    }
    return 0;
}

static enum gz_err add_plaintiff_exhibit(struct dispute_evidence          *e,
                                         const struct filed_evidence_item *item,
                                         const json_t                     *checked)
{
    const int64_t           main_item = find_parent_item_of_annex(e, item, checked);
    struct dispute_exhibit *x = &e->exhibits[e->exhibits_n++];
    *x = (struct dispute_exhibit){
        .number = item->number,
        .annex_of = main_item,
        .name = item->name,
        .purpose = item->proves,
        .sm3 = item->sm3,
        .recording_delay = recording_delay_from_json(json_object_get(checked, "fixing"))};
    return evidence_result_parse(json_member_str(checked, "result"), &x->result);
}

static enum gz_err add_defendant_exhibits(struct dispute_evidence          *e,
                                          const struct court_staff_context *desk,
                                          const struct case_defendant      *d)
{
    for (size_t i = 0; i < d->papers_n; i++) {
        const struct submitted_document *paper = &d->papers[i];
        struct exhibit_verification      check = {0};
        if (paper->machine_state.kind != PARTY_PAPER_EVIDENCE) continue;
        TRY(defendant_exhibit_verify(desk, paper, &check));
        e->exhibits[e->exhibits_n++] =
            (struct dispute_exhibit){.defendant = d,
                                     .submission = paper,
                                     .number = paper->machine_state.number,
                                     .name = paper->content.name,
                                     .purpose = paper->content.text,
                                     .result = check.result,
                                     .was_stored_before_suit = check.is_deposited,
                                     .recording_delay.fixed = check.recorded_on};
    }
    return GZ_OK;
}

enum gz_err dispute_evidence_verify(const struct case_dispute *c, struct dispute_evidence *out)
{
    const struct case_with_defendants *of = &c->court_case;
    const struct filing_content       *line = &of->decoded.filing;
    size_t                             most = line->evidence.n;
    for (size_t i = 0; i < of->defendants_n; i++) most += of->defendants[i].papers_n;
    out->exhibits = calloc(most + 1, sizeof *out->exhibits);
    if (out->exhibits == NULL) return GZ_MEMORY;
    TRY(filed_evidence_verify(&of->desk, &of->suit, line, &out->verification_results));
    for (size_t i = 0; i < line->evidence.n; i++)
        TRY(add_plaintiff_exhibit(out, &line->evidence.all[i],
                                  json_array_get(out->verification_results, i)));
    for (size_t i = 0; i < of->defendants_n; i++)
        TRY(add_defendant_exhibits(out, &of->desk, &of->defendants[i]));
    return proved_records_from_evidence(out->verification_results, &out->proved);
}

void dispute_evidence_fini(struct dispute_evidence *e)
{
    free(e->exhibits);
    proved_records_fini(&e->proved);
    json_decref(e->verification_results);
}

/* --- describing what the evidence proves about each issue ------------------------------------- */

static bool any_complaint_row_concerns_topic(const json_t *row_keys, int topic)
{
    JSON_EACH(row, row_keys) {
        const int at = defence_find_complaint_row_index(json_string_value(row));
        if (at >= 0 && defence_rows[at].dispute_topic == topic) return true;
    }
    return false;
}

bool dispute_exhibit_concerns_issue(const struct dispute_exhibit *x,
                                    const struct disputed_issue  *issue)
{
    if (x->submission == NULL)
        return issue_cites_evidence_item(issue, x->number) ||
               (x->annex_of != 0 && issue_cites_evidence_item(issue, x->annex_of));
    if (issue->kind == ISSUE_EVIDENCE_ITEM)
        return x->submission->content.evidence_item == issue->number;
    return issue->kind == ISSUE_TOPIC &&
           any_complaint_row_concerns_topic(x->submission->content.complaint_rows, issue->number);
}

struct proof_summary_lists {
    json_t *proved, *unproved;
    json_t *caveats; /* those of `unproved` that the check of the records already states */
};
#define ADD_PHRASE(list, ...) (void)json_array_append_new(list, json_sprintf(__VA_ARGS__))

static void describe_what_exhibit_proves(const struct dispute_exhibit *x,
                                         struct proof_summary_lists    out)
{
    const struct fixing      *f = &x->recording_delay;
    DEFER(json_unref) json_t *label = x->submission == NULL
                                          ? json_sprintf("证据 %lld ", (long long)x->number)
                                          : json_sprintf("被告的“%s”", x->name);
    if (label == NULL) return;
    const char *name = json_string_value(label);
    if (!evidence_result_proves_unaltered(x->result)) {
        ADD_PHRASE(out.unproved, "%s是否改动（%s）", name, evidence_result_label(x->result));
        return;
    }
    if (f->is_made && fixing_days(f) == 0)
        ADD_PHRASE(out.proved, "%s所依据的 %llu 条原始记录自%s存证后未改动", name,
                   (unsigned long long)f->basis.records,
                   f->basis.next_day > 0 ? "按时" : "发生当日");
    else ADD_PHRASE(out.proved, "%s自%s存证后未改动", name, date_in_chinese(f->fixed).text);
    if (f->is_imported)
        ADD_PHRASE(out.unproved, "%s中事后导入的内容是否与原件、原始账目一致", name);
    else if (fixing_days(f) != 0)
        ADD_PHRASE(out.unproved, "%s%s在存证前是否改动", name, f->is_made ? "的原始记录" : "");
}

/* Returns the identity number of the person who signed for this party. A borrowing firm signs
 * through the person named in its contract. */
static struct bytes find_signer_id_number(const struct bank_records_proved_by_evidence *p,
                                          struct bytes party_id_number)
{
    for (size_t i = 0; i < p->rows.records_n && party_id_number.n > 0; i++)
        if (proved_record_is_current_and_of_kind(p, &p->records[i], "loan.contract") &&
            id_numbers_match(proved_record_field(p, &p->records[i], "borrower.credit_code"),
                             party_id_number))
            return proved_record_field(p, &p->records[i], "borrower.id_number");
    return party_id_number;
}

/* Adds a phrase on whether the person who signed for this defendant passed an identity check. A
 * check of another signer does not count. */
static void describe_signer_identity_check(const struct dispute_evidence *e,
                                           const struct case_defendant   *d,
                                           struct proof_summary_lists     out)
{
    const struct bytes signer = find_signer_id_number(&e->proved, bytes_str(d->id_number));
    const struct identity_check_summary checks = identity_checks_summarise(&e->proved.rows, signer);
    if (checks.passed != NULL && !checks.has_failure)
        ADD_PHRASE(out.proved, "原告存证的记录载明%s%s签约时通过身份核验", d->participant->label,
                   bytes_eq(signer, bytes_str(d->id_number)) ? "" : "的签署人");
    else
        ADD_PHRASE(out.unproved, "是否由%s签署（%s）", d->participant->label,
                   checks.has_failure ? "有未通过的身份核验记录"
                                      : "未读取到其签约时的身份核验记录");
}

/* Describes what a loan's gap-free records prove, and what they cannot rule out: repayments that
 * were never recorded, that came later, or that fell in a period which the records do not cover. */
static void describe_what_loan_records_prove(const struct repayment_review *records,
                                             struct proof_summary_lists     out)
{
    DEFER(buf_fini) struct buf periods = {0};
    const struct chinese_date  as_of = date_in_chinese(records->completeness.as_of);
    ADD_PHRASE(out.proved, "原告为该笔贷款存证的记录截至%s连续", as_of.text);
    if (repayment_review_describe_record_gaps(records, &periods) == GZ_OK && periods.n > 0)
        ADD_PHRASE(out.caveats, "%.*s有无遗漏", (int)periods.n, (const char *)periods.p);
    (void)json_array_extend(out.unproved, out.caveats);
    ADD_PHRASE(out.unproved, "是否有未存证或%s之后的还款（可调取收款账户的流水）", as_of.text);
}

json_t *dispute_proof_summary_json(const struct case_dispute *c, const struct dispute_evidence *e,
                                   const struct repayment_review *records,
                                   const struct disputed_issue   *issue)
{
    const struct proof_summary_lists out = {json_array(), json_array(), json_array()};
    for (size_t i = 0; i < e->exhibits_n; i++)
        if (dispute_exhibit_concerns_issue(&e->exhibits[i], issue))
            describe_what_exhibit_proves(&e->exhibits[i], out);
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        const struct case_defendant *d = &c->court_case.defendants[i];
        const char *role = filed_suit_defendant_role(&(struct filed_suit_defendant_view){
            c->court_case.decoded.filing.stored, .defendant_position = d->position});
        if (!dispute_defendant_is_still_party(c, d) || strcmp(role, "other") == 0) continue;
        if (issue_is_about_dispute_topic(issue, strcmp(role, "borrower") == 0 ? TOPIC_CONTRACT
                                                                              : TOPIC_GUARANTEE))
            describe_signer_identity_check(e, d, out);
    }
    const bool is_about_money = issue_is_about_dispute_topic(issue, TOPIC_REPAYMENT) ||
                                issue_is_about_dispute_topic(issue, TOPIC_SUM);
    if (is_about_money && records->books_on.year != 0)
        ADD_PHRASE(out.unproved, "%s的账面余额是否正确（此前的还款和利息未经复算）",
                   date_in_chinese(records->books_on).text);
    if (is_about_money && verdict_says_loan_records_have_no_gap(records->completeness.verdict))
        describe_what_loan_records_prove(records, out);
    else
        ADD_PHRASE(out.unproved, "%s",
                   issue->kind == ISSUE_TOPIC ? unprovable[issue->number]
                                              : "内容是否真实、合法，是否与本案有关");
    return json_pack("{s:o, s:o, s:o}", "proved", out.proved, "unproved", out.unproved, "caveats",
                     out.caveats);
}
