#include "app/court/desk/disputed_issue_outcome.h"

#include <stdio.h>

#include "app/court/desk/complaint_service.h"
#include "app/court/desk/defendant_liability.h"
#include "app/court/filing_json_helpers.h"
#include "app/court/pleaded_facts.h"
#include "app/court/filing/filing_review_checklist.h"
#include "app/pleaded_declaration.h"
#include "document/identity_check_summary.h"
#include "document/imported_record.h"
#include "litigation/loan_event.h"
#include "litigation/statutory_rates.h"
#include "litigation/lenient_text_compare.h"

enum { PLACE_SIZE = 64, ELEMENTS_MAX = 5 };
#define LATE_ADMISSION_REMARK "原告起诉后补录了不晚于余额日的还款，请核实账面余额是否已计入"
#define NEWER_BALANCE_REMARK  "原告此后的账面余额有变动，重算未予计入，请向原告核实"

static struct issue_outcome undecided_outcome(const char *remark)
{
    return (struct issue_outcome){OUTCOME_OPEN, .remark = remark};
}

/* --- checking which kinds of defence the defendants have submitted ---------------------------- */

static bool has_submitted_document_kind(const struct case_defendant *d,
                                        enum defendant_document_kind kind)
{
    for (size_t i = 0; i < d->papers_n; i++)
        if (d->papers[i].machine_state.kind == kind) return true;
    return false;
}

/* Whether the entry reports a defendant's answer, objection or evidence whose content the platform
 * does not have. The case system or a clerk can make such an entry. */
static bool is_submission_known_only_from_docket(const struct case_dispute *c,
                                                 const struct docket_entry *e)
{
    enum defendant_document_kind kind = PARTY_PAPER_ANSWER;
    bool                         has_author = false;
    if (e->code == DOCKET_OBJECTION) kind = PARTY_PAPER_DISPUTE;
    else if (e->code == DOCKET_PARTY_EVIDENCE) kind = PARTY_PAPER_EVIDENCE;
    else if (e->code != DOCKET_DEFENCE) return false;
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        const struct case_defendant *d = &c->court_case.defendants[i];
        if (e->party > 0 && (e->party != d->position || !dispute_defendant_is_still_party(c, d)))
            continue;
        if (has_submitted_document_kind(d, kind)) return false;
        has_author = true;
    }
    return has_author;
}

/* Whether a defendant may be disputing this issue in free text or in uploaded documents. The
 * program cannot tell which issue such material concerns. */
static bool may_have_free_text_defence(const struct case_dispute   *c,
                                       const struct disputed_issue *topic)
{
    DOCKET_EACH(e, &c->court_case.decoded.status.progress.docket)
        if (is_submission_known_only_from_docket(c, e)) return true;
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        const struct case_defendant       *d = &c->court_case.defendants[i];
        const struct submitted_document   *paper = defendant_newest_answer(d);
        const struct statement_of_defence *answer = dispute_defendant_answer(c, d);
        if (!dispute_defendant_is_still_party(c, d) ||
            dispute_defendant_stance(c, topic, d) == DEFENCE_AGREES)
            continue;
        if (paper == NULL ? has_submitted_document_kind(d, PARTY_PAPER_EVIDENCE)
                          : paper->content.answer == NULL || answer->grounds[0] != 0 ||
                                answer->remarks[0] != 0)
            return true;
    }
    return false;
}

/* --- finding doubts about the evidence that prevent proposing a finding ----------------------- */

static const struct disputed_issue *find_evidence_issue(const struct case_dispute *c,
                                                        int64_t                    number)
{
    for (const struct disputed_issue *issue = c->issues; issue < c->issues + c->issues_n; issue++)
        if (issue->kind == ISSUE_EVIDENCE_ITEM && issue->number == number) return issue;
    return NULL;
}

static bool is_exhibit_rejected(const struct inputs_for_deciding_issues *b,
                                const struct dispute_exhibit            *x)
{
    const struct disputed_issue *item =
        x->submission == NULL ? find_evidence_issue(b->dispute, x->number) : NULL;
    if (item == NULL) return false;
    const enum docket_entry_outcome result = findings_decode_for_issue(b->findings, item).result;
    return result == RESULT_PARTLY || result == RESULT_NOT_PROVED;
}

/* Returns why this exhibit keeps the program from proposing a finding, or NULL if it does not. */
static const char *reason_exhibit_needs_judges_review(const struct inputs_for_deciding_issues *b,
                                                      const struct dispute_exhibit            *x)
{
    if (x->submission != NULL)
        return dispute_defendant_is_still_party(b->dispute, x->defendant) ? "被告就本项提交了证据"
                                                                          : NULL;
    const struct disputed_issue *item = find_evidence_issue(b->dispute, x->number);
    if (is_exhibit_rejected(b, x)) return "所依据的证据未获全部认定";
    if (!evidence_result_proves_unaltered(x->result) && x->result != GATE_UNCERTIFIED)
        return "所依据的证据未通过核验";
    if (dispute_combined_defendants_stance(b->dispute, item) == DEFENCE_OBJECTS &&
        findings_decode_for_issue(b->findings, item).result == RESULT_ABSENT)
        return "被告对所依据的证据有异议";
    return NULL;
}

static const char *reason_issue_needs_judges_finding(const struct inputs_for_deciding_issues *b,
                                                     const struct disputed_issue             *topic)
{
    if (dispute_combined_defendants_stance(b->dispute, topic) == DEFENCE_OBJECTS)
        return "被告有异议";
    for (size_t i = 0; i < b->evidence->exhibits_n; i++) {
        const struct dispute_exhibit *x = &b->evidence->exhibits[i];
        const char                   *doubt = dispute_exhibit_concerns_issue(x, topic)
                                                  ? reason_exhibit_needs_judges_review(b, x)
                                                  : NULL;
        if (doubt != NULL) return doubt;
    }
    return may_have_free_text_defence(b->dispute, topic) ? "被告的意见未逐项录入，请查阅其材料"
                                                         : NULL;
}

static bool has_uncounted_repayment(const struct inputs_for_deciding_issues *b,
                                    enum judge_ruling_on_repayment           ruling)
{
    POOL_EACH(r, b->repayment_review->repayments)
        if (r->relation == REPAYMENT_UNCOUNTED && r->ruling == ruling) return true;
    return false;
}

/* Records that never came leave the finding to the judge, just as one missing entry does. */
static const char *reason_records_are_doubtful(const struct inputs_for_deciding_issues *b,
                                               enum loan_dispute_topic                  topic)
{
    if (topic == TOPIC_SUM && has_uncounted_repayment(b, REPAYMENT_UNDECIDED))
        return "有还款尚待采纳或不予采纳，见" RECORDS_TITLE;
    const bool is_about_money = topic == TOPIC_SUM || topic == TOPIC_REPAYMENT;
    if (is_about_money && b->repayment_review->has_newer_balance) return NEWER_BALANCE_REMARK;
    if (is_about_money && repayment_review_has_late_admission(b->repayment_review))
        return LATE_ADMISSION_REMARK;
    if (topic != TOPIC_REPAYMENT) return NULL;
    if (repayment_review_contradicts_complaint(b->repayment_review))
        return "原告的全部记录有问题或与起诉状不符，见" RECORDS_TITLE;
    if (repayment_review_has_uncounted(b->repayment_review) ||
        has_uncounted_repayment(b, REPAYMENT_ADOPTED))
        return "有还款未按原记录计入，见" RECORDS_TITLE;
    return b->repayment_review->is_overdue ? "原告未提交或未更新全部记录，见" RECORDS_TITLE : NULL;
}

static const char *reason_to_recheck_judges_finding(const struct inputs_for_deciding_issues *b,
                                                    const struct disputed_issue             *topic)
{
    if (issue_is_about_dispute_topic(topic, TOPIC_REPAYMENT) &&
        (repayment_review_contradicts_complaint(b->repayment_review) ||
         has_uncounted_repayment(b, REPAYMENT_ADOPTED)))
        return "原告的全部记录有问题或与起诉状不符，请核对本项认定";
    if (issue_is_about_dispute_topic(topic, TOPIC_SUM) && b->repayment_review->has_newer_balance)
        return NEWER_BALANCE_REMARK;
    if (issue_is_about_dispute_topic(topic, TOPIC_SUM) &&
        repayment_review_has_late_admission(b->repayment_review))
        return LATE_ADMISSION_REMARK;
    for (size_t i = 0; i < b->evidence->exhibits_n; i++)
        if (dispute_exhibit_concerns_issue(&b->evidence->exhibits[i], topic) &&
            is_exhibit_rejected(b, &b->evidence->exhibits[i]))
            return "所依据的证据未获全部认定，请核对本项认定";
    return NULL;
}

/* --- results of comparing the complaint with the evidence ------------------------------------- */

enum evidence_comparison_result {
    NOT_COMPARED,
    COMPARED_MATCHES,
    COMPARED_UNCHECKED,
    COMPARED_DIFFERS
};

/* Returns the worst result among the checks on one field of the filing, which the JSON pointer
 * `pointer` names. */
static enum evidence_comparison_result worst_comparison_at_json_pointer(const json_t *checks,
                                                                        const char   *pointer)
{
    enum evidence_comparison_result worst = NOT_COMPARED;
    JSON_EACH(check, checks) {
        enum evidence_comparison_result own =
            evidence_comparison_needs_attention(check) ? COMPARED_DIFFERS : COMPARED_UNCHECKED;
        if (json_member_is(check, "result", "matches")) own = COMPARED_MATCHES;
        if (json_member_is(check, "at", pointer) && own > worst) worst = own;
    }
    return worst;
}

static enum evidence_comparison_result worst_comparison_for_complaint_field(const json_t *checks,
                                                                            const char   *field)
{
    char place[PLACE_SIZE];
    (void)snprintf(place, sizeof place, "/elements/%s", field);
    return worst_comparison_at_json_pointer(checks, place);
}

static bool party_differs_from_evidence(const json_t *checks, const struct case_defendant *d)
{
    char place[PLACE_SIZE];
    (void)snprintf(place, sizeof place, "/participants/%d/name", d->position - 1);
    return worst_comparison_at_json_pointer(checks, place) == COMPARED_DIFFERS;
}

/* For each topic of a dispute, the complaint's fields that are compared with the evidence before
 * the program proposes a finding.
 * - `matched`: fields that the evidence must confirm. The first is required; the others count if
 * they were compared.
 * - `tolerated`: fields that need only not be contradicted, like the date of a paper contract. */
static const struct {
    const char *matched[ELEMENTS_MAX], *tolerated[ELEMENTS_MAX];
} compared[] = {
    [TOPIC_CONTRACT] = {{"contract_number"}, {"contract_date", "borrower"}},
    [TOPIC_DRAWDOWN] = {{"lent_amount"}, {"agreed_amount"}},
    [TOPIC_TERM] = {{"term_until", "early_maturity"}, {NULL}},
    [TOPIC_RATE] = {{"annual_rate", "penalty_rate"}, {NULL}},
    [TOPIC_REPAYMENT] = {{"principal"}, {"principal_paid"}},
    [TOPIC_SUM] = {{"term_interest", "penalty_interest", "compound_interest", "principal"},
                   {"interest"}},
};

/* Whether the court has repeated the figures of this topic from the plaintiff's books. */
static bool rests_on_books(const struct inputs_for_deciding_issues *b,
                           enum loan_dispute_topic                  topic)
{
    return (topic == TOPIC_REPAYMENT || topic == TOPIC_SUM) && b->claim != NULL &&
           b->claim->books_on.year != 0;
}

static const char *reason_complaint_fields_are_unconfirmed(
    const struct inputs_for_deciding_issues *b, enum loan_dispute_topic topic)
{
    const struct case_dispute      *c = b->dispute;
    const char *const              *matched = compared[topic].matched;
    enum evidence_comparison_result worst =
        worst_comparison_for_complaint_field(b->comparisons, matched[0]);
    if (worst == NOT_COMPARED) worst = COMPARED_UNCHECKED;
    for (const char *const *name = matched + 1; *name != NULL; name++)
        if (worst_comparison_for_complaint_field(b->comparisons, *name) > worst)
            worst = worst_comparison_for_complaint_field(b->comparisons, *name);
    for (const char *const *name = compared[topic].tolerated; *name != NULL; name++)
        if (worst_comparison_for_complaint_field(b->comparisons, *name) == COMPARED_DIFFERS)
            worst = COMPARED_DIFFERS;
    for (size_t i = 0; i < c->court_case.defendants_n && topic == TOPIC_CONTRACT; i++)
        if (defendant_has_role(c, &c->court_case.defendants[i], "borrower") &&
            party_differs_from_evidence(b->comparisons, &c->court_case.defendants[i]))
            worst = COMPARED_DIFFERS;
    if (worst == COMPARED_DIFFERS) return "起诉状与证据不符或存疑，见核对结果";
    return worst == COMPARED_MATCHES || rests_on_books(b, topic) ? NULL : "系统未能与证据核对";
}

/* --- proposing a finding on each disputed subject, such as the interest rate ------------------ */

static bool has_security_besides_guarantees(const json_t *elements)
{
    const char *name;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)elements, name, value)
        if ((is_field_or_numbered_variant(name, "collateral") ||
             is_field_or_numbered_variant(name, "other_security")) &&
            json_string_length(value) > 0 && !json_member_is(elements, name, "无"))
            return true;
    return false;
}

/* Derives the outcome of the issue "security for the loan". If guarantees are the only security, it
 * follows from the findings on the guarantors and needs no finding of its own. */
static struct issue_outcome derive_loan_security_outcome(const struct inputs_for_deciding_issues *b)
{
    const struct case_dispute *c = b->dispute;
    size_t                     all = 0, as_claimed = 0, released = 0;
    if (has_security_besides_guarantees(c->court_case.decoded.filing.elements))
        return undecided_outcome("物的担保须由法官审查");
    for (const struct disputed_issue *issue = c->issues; issue < c->issues + c->issues_n; issue++) {
        if (issue->kind != ISSUE_LIABILITY) continue;
        const struct case_defendant *d = case_defendant_at_position(&c->court_case, issue->number);
        const enum liability found = findings_decode_for_issue(b->findings, issue).liability;
        if (!defendant_has_role(c, d, "guarantor")) continue;
        if (found == LIABLE_UNNAMED)
            return (struct issue_outcome){OUTCOME_NOT_NEEDED, .remark = "随保证人的责任承担确定"};
        const enum liability claimed = defendant_claimed_liability(c, d).claimed_liability;
        all++;
        released += found == LIABLE_NONE;
        as_claimed += found != LIABLE_NONE && found >= claimed;
    }
    if (all == 0) return undecided_outcome("未读取到所诉的保证人");
    enum docket_entry_outcome result = released == all ? RESULT_NOT_PROVED : RESULT_PARTLY;
    if (as_claimed == all) result = RESULT_PROVED;
    return (struct issue_outcome){OUTCOME_PROPOSED, result, .remark = "随保证人的责任承担确定"};
}

static const char *reason_declaration_awaits_service(const struct case_dispute *c)
{
    size_t addressees = 0;
    if (!pleaded_declaration_read(c->court_case.decoded.filing.elements).is_made_now ||
        complaint_service_on_borrower(c).year != 0)
        return NULL;
    for (size_t i = 0; i < c->court_case.defendants_n; i++)
        addressees += complaint_service_needs(c, &c->court_case.defendants[i]);
    return addressees > 1 ? "起诉状宣布提前到期，尚未送达全部借款人"
                          : "起诉状宣布提前到期，尚未送达借款人";
}

static const char *reason_judge_must_review_loan_term(const struct inputs_for_deciding_issues *b)
{
    const struct recalculated_claim *claim = b->claim;
    const json_t                    *elements = b->dispute->court_case.decoded.filing.elements;
    const struct pleaded_declaration declared = pleaded_declaration_read(elements);
    const int32_t pleaded = days_since_1970_or_zero(declared.served_on),
                  served = days_since_1970_or_zero(complaint_service_on_borrower(b->dispute));
    if (pleaded != 0 && pleaded != served)
        return "原告所称起诉状副本的送达日期不见于本案的送达记录";
    if (claim != NULL && claim->not_due.principal > 0) return "请求中含未到期的本金";
    return json_member_is(elements, "termination", "是") ? "解除合同须由法官审查" : NULL;
}

/* Whether the interest exceeds the 24% a year that courts support (LAW 法发〔2017〕22号#2). The
 * penalty rate claimed for the time after the complaint's cutoff date counts too. */
static bool exceeds_legal_interest_cap(const struct recalculated_claim *claim)
{
    const struct claim_result *r = &claim->calculated;
    for (size_t i = 0; i < r->notes_n && claim->claimed.claims_interest_until_paid; i++)
        if (r->notes[i].penalty_rate > (int64_t)LEGAL_SUPPORTED_YEARLY_PPM * PPM) return true;
    return r->cap_24_percent.cut > 0;
}

static struct issue_outcome propose_disputed_issue_outcome(
    const struct inputs_for_deciding_issues *b, const struct disputed_issue *issue)
{
    const enum loan_dispute_topic topic = issue->number;
    const char                   *doubt = reason_issue_needs_judges_finding(b, issue);
    if (doubt != NULL) return undecided_outcome(doubt);
    if (topic == TOPIC_GUARANTEE) return derive_loan_security_outcome(b);
    if (topic == TOPIC_COSTS)
        return issue->rows_n == 0 ? (struct issue_outcome){.source = OUTCOME_NOT_NEEDED}
                                  : undecided_outcome("费用和其他请求须由法官审查");
    if (topic == TOPIC_TERM) doubt = reason_declaration_awaits_service(b->dispute);
    if (doubt == NULL) doubt = reason_records_are_doubtful(b, topic);
    if (doubt == NULL) doubt = reason_complaint_fields_are_unconfirmed(b, topic);
    if (doubt == NULL && topic == TOPIC_TERM) doubt = reason_judge_must_review_loan_term(b);
    if (doubt != NULL) return undecided_outcome(doubt);
    if (topic == TOPIC_RATE && b->claim != NULL && exceeds_legal_interest_cap(b->claim))
        return undecided_outcome("利息、罚息和复利合计超过年利率24%，须由法官审查");
    if (topic == TOPIC_SUM && b->claim == NULL) return undecided_outcome("无法重算");
    if (topic == TOPIC_SUM && recalculated_claim_is_reduced(b->claim))
        return (struct issue_outcome){OUTCOME_PROPOSED, RESULT_PARTLY,
                                      .remark = rests_on_books(b, topic)
                                                    ? "按重算的金额；" BOOKS_UNCHECKED_WORDS
                                                    : "按重算的金额"};
    if (rests_on_books(b, topic))
        return (struct issue_outcome){OUTCOME_PROPOSED, RESULT_PROVED,
                                      .remark = "被告未提出异议；" BOOKS_UNCHECKED_WORDS};
    if (topic == TOPIC_TERM && b->claim != NULL && b->claim->facts.served_on.year != 0)
        return (struct issue_outcome){OUTCOME_PROPOSED, RESULT_PROVED,
                                      .remark = "起诉状宣布提前到期，按其送达借款人之日到期计算"};
    return (struct issue_outcome){OUTCOME_PROPOSED, RESULT_PROVED,
                                  .remark =
                                      "被告未提出异议，起诉状与证据相符（仅核对银行记录的字段）"};
}

/* --- proposing a finding on each defendant's liability ---------------------------------------- */

static bool is_borrower_in_contract(const struct bank_records_proved_by_evidence *p,
                                    const struct case_defendant                  *d)
{
    const char *field = d->participant->is_person ? "borrower.id_number" : "borrower.credit_code";
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++)
        if (proved_record_is_current_and_of_kind(p, r, "loan.contract") && d->id_number[0] != 0 &&
            id_numbers_match(proved_record_field(p, r, field), bytes_str(d->id_number)) &&
            texts_compare_leniently(proved_record_field(p, r, "borrower.name"),
                                    bytes_str(d->name)) == TEXTS_SAME)
            return true;
    return false;
}

/* Whether the party's record existed when its contract's did, give or take a nightly batch. */
static bool was_recorded_with_contract(const struct bank_records_proved_by_evidence *p,
                                       const struct voucher_record                  *party)
{
    const struct date own = proved_record_find_evidence_source(p, party)->proven_on;
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++) {
        const struct date day = proved_record_find_evidence_source(p, r)->proven_on;
        if (proved_record_is_current_and_of_kind(p, r, "loan.contract") &&
            id_numbers_match(proved_record_field(p, r, "contract_no"),
                             proved_record_field(p, party, "contract_no")))
            return own.year != 0 && day.year != 0 &&
                   date_to_days(own) <= date_to_days(day) + RECORDING_LATE_DAYS;
    }
    return false;
}

/* A contract's record names one borrower, and the others have party records. A company's head
 * passes the identity check at signing even if he signs only for the company, so a record that the
 * bank added or corrected later does not show that he borrowed. */
static bool is_co_borrower_since_signing(const struct bank_records_proved_by_evidence *p,
                                         const struct case_defendant                  *d)
{
    const struct bytes                  number = bytes_str(d->id_number);
    const struct identity_check_summary checks = identity_checks_summarise(&p->rows, number);
    if (number.n == 0 || checks.passed == NULL || checks.failed != NULL) return false;
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++)
        if (proved_record_is_current_and_of_kind(p, r, "loan.party") && !voucher_is_imported(r) &&
            bytes_eq(voucher_recorded(r, BYTES_LIT("role")), BYTES_LIT("共同借款人")) &&
            bytes_eq(proved_record_field(p, r, "role"), BYTES_LIT("共同借款人")) &&
            id_numbers_match(voucher_recorded(r, BYTES_LIT("id_number")), number) &&
            texts_compare_leniently(proved_record_field(p, r, "name"), bytes_str(d->name)) ==
                TEXTS_SAME &&
            was_recorded_with_contract(p, r))
            return true;
    return false;
}

/* Proposes the finding on a defendant's liability. Only a borrower gets a proposal: he owes what
 * was lent to him, unless he raises a further defence such as the statute of limitations. */
static struct issue_outcome propose_liability_outcome(const struct inputs_for_deciding_issues *b,
                                                      int                         position,
                                                      const struct issue_outcome *topics)
{
    const struct case_dispute             *c = b->dispute;
    const struct case_defendant           *d = case_defendant_at_position(&c->court_case, position);
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&c->court_case, position);
    if (pleaded_facts_heirship(&suit) == PLEADED_HEIR_UNREAD)
        return undecided_outcome("系统未能读取该被告是否仅以所得遗产为限承担责任，请查阅起诉状");
    if (defendant_has_role(c, d, "guarantor")) return undecided_outcome("保证责任须由法官审查");
    if (!defendant_has_role(c, d, "borrower")) return undecided_outcome("其责任须由法官审查");
    const bool is_named = is_borrower_in_contract(&b->evidence->proved, d);
    if ((!is_named && !is_co_borrower_since_signing(&b->evidence->proved, d)) ||
        party_differs_from_evidence(b->comparisons, d))
        return undecided_outcome("系统未能核实其为合同所载的借款人");
    if (dispute_defendant_answer(c, d)->further_defences.stance == DEFENCE_OBJECTS)
        return undecided_outcome("该被告另有抗辩");
    for (size_t i = 0; c->issues[i].kind == ISSUE_TOPIC; i++)
        if (c->issues[i].number <= TOPIC_DRAWDOWN && topics[i].result != RESULT_PROVED)
            return undecided_outcome("合同签订或借款发放尚未按原告主张认定");
    return (struct issue_outcome){OUTCOME_PROPOSED, RESULT_PROVED, LIABLE_DEBTOR,
                                  is_named ? "该被告是合同所载的借款人"
                                           : "该被告随合同记录为共同借款人，签约时通过身份核验"};
}

static struct issue_outcome determine_issue_outcome(const struct inputs_for_deciding_issues *b,
                                                    const struct disputed_issue             *issue,
                                                    const struct issue_outcome *earlier)
{
    const struct issue_finding found = findings_decode_for_issue(b->findings, issue);
    const bool is_upheld = issue->kind == ISSUE_TOPIC && found.result == RESULT_PROVED;
    if (found.result != RESULT_ABSENT)
        return (struct issue_outcome){OUTCOME_FOUND, found.result, found.liability,
                                      is_upheld ? reason_to_recheck_judges_finding(b, issue)
                                                : NULL};
    if (issue->kind == ISSUE_TOPIC) return propose_disputed_issue_outcome(b, issue);
    if (issue->kind == ISSUE_LIABILITY) return propose_liability_outcome(b, issue->number, earlier);
    return dispute_combined_defendants_stance(b->dispute, issue) == DEFENCE_OBJECTS
               ? undecided_outcome("被告有异议")
               : (struct issue_outcome){.source = OUTCOME_NOT_NEEDED};
}

void issue_outcomes_determine(const struct inputs_for_deciding_issues *b, struct issue_outcome *out)
{
    for (size_t i = 0; i < b->dispute->issues_n; i++)
        out[i] = determine_issue_outcome(b, &b->dispute->issues[i], out);
}
