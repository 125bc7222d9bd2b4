#include "app/court/desk/judgment_award_calculation.h"

#include <stdlib.h>

#include "app/court/desk/complaint_service.h"
#include "app/court/desk/defendant_liability.h"
#include "app/court/filing_json_helpers.h"
#include "app/loan/claim_from_disclosed_records.h"
#include "app/pleaded_declaration.h"
#include "base/refusal.h"
#include "host/json_text.h"
#include "host/memory.h"
#include "litigation/daily_penalty_interest.h"
#include "litigation/judged/award_interest_sheet.h"

enum { SHEET_MEMORY = 64 * 1024 * 1024 };

/* --- reading the amounts claimed in the complaint --------------------------------------------- */

static fen parse_amount_in_fen(const char *text, fen fallback)
{
    struct money amount;
    return input_money_decode(bytes_str(text), &amount) ? money_fen(amount) : fallback;
}

static fen claimed_field_in_fen(json_t *elements, const char *field, fen fallback)
{
    const fen sum = sum_numbered_fields_in_fen(elements, field);
    return sum < 0 ? fallback : sum;
}

static int64_t find_highest_penalty_rate(json_t *elements)
{
    const char *name;
    json_t     *value;
    int64_t     highest = 0;
    json_object_foreach(elements, name, value) {
        int64_t rate = 0;
        if (!is_field_or_numbered_variant(name, "penalty_rate")) continue;
        if (rate_parse_percent(json_string_bytes(value), &rate) != GZ_OK) return 0;
        if (rate > highest) highest = rate;
    }
    return highest;
}

/* Reads the amounts that the complaint claims. If it states no principal, the total amount in
 * dispute is used instead. */
static struct claimed_sums decode_claimed_sums(const struct filing_content *content)
{
    json_t             *elements = content->elements;
    const fen           total = parse_amount_in_fen(content->amount, 0);
    struct claimed_sums out = {
        .total = total,
        .parts = {.principal = claimed_field_in_fen(elements, "principal", total),
                  .interest = claimed_field_in_fen(elements, "term_interest", 0),
                  .penalty = claimed_field_in_fen(elements, "penalty_interest", 0),
                  .compound = claimed_field_in_fen(elements, "compound_interest", 0),
                  .costs = claimed_field_in_fen(elements, "costs", 0)},
        .claims_interest_until_paid = json_member_is(elements, "interest_until_paid", "是"),
        .penalty_rate = find_highest_penalty_rate(elements)};
    const fen itemised = out.parts.interest + out.parts.penalty + out.parts.compound;
    const fen interest = claimed_field_in_fen(elements, "interest", itemised);
    out.interest_includes_penalties = itemised == 0 && interest > 0;
    if (out.interest_includes_penalties) out.parts.interest = interest;
    return out;
}

static enum docket_entry_outcome find_procedure_type(const struct docket *docket)
{
    enum docket_entry_outcome procedure = RESULT_ABSENT;
    DOCKET_EACH(e, docket)
        if (e->code == DOCKET_ACCEPTED && e->result >= RESULT_ORDINARY && e->result <= RESULT_SMALL)
            procedure = e->result;
    return procedure;
}

/* --- calculating the award -------------------------------------------------------------------- */

static enum gz_err recalculate_claim(struct case_award_calculation *a)
{
    const struct claimed_sums claimed = decode_claimed_sums(&a->dispute->court_case.decoded.filing);
    struct recorded_repayments   *recorded = &a->compared.repayment_review.repayments;
    struct judge_findings_of_fact facts =
        findings_to_calculation_inputs(a->dispute, &a->findings, recorded);
    facts.booked = a->compared.repayment_review.booked;
    if (pleaded_declaration_read(a->dispute->court_case.decoded.filing.elements).is_made_now)
        facts.served_on = complaint_service_on_borrower(a->dispute);
    /* A draft without amounts still states the findings. */
    a->claim = (struct recalculated_claim){.facts = facts, .claimed = claimed};
    if (a->compared.recalculated_claim == NULL || recorded_repayments_are_doubled(recorded))
        return GZ_OK;
    TRY(json_add_text(json_object_get(a->compared.recalculated_claim, "question"),
                      &a->calculation_input));
    TRY(claim_recalculate_with_findings(buf_bytes(&a->calculation_input), &claimed, &facts,
                                        &a->claim));
    /* A few fen must not cost the judge his draft. The bank deducts them from the judged debt. */
    if (a->claim.obstacle != OBSTACLE_NONE && recorded_repayments_release_small(recorded, &facts)) {
        recalculated_claim_fini(&a->claim);
        TRY(claim_recalculate_with_findings(buf_bytes(&a->calculation_input), &claimed, &facts,
                                            &a->claim));
    }
    a->has_claim = recalculated_claim_has_amounts(&a->claim);
    return GZ_OK;
}

static void decide_award_from_issue_outcomes(struct case_award_calculation *a)
{
    const struct case_dispute  *c = a->dispute;
    struct award_decision_input in = {
        .claim = a->calculation_input.n > 0 ? &a->claim : NULL,
        .procedure = find_procedure_type(&c->court_case.decoded.status.progress.docket),
        .parties = a->parties,
        .claimed_total = a->claim.claimed.total,
        .lacks_penalty_rate =
            claim_from_disclosed_lacks_penalty_rate(a->compared.recalculated_claim)};
    enum docket_entry_outcome *const results[] = {
        [TOPIC_CONTRACT] = &in.results.contract,   [TOPIC_DRAWDOWN] = &in.results.drawdown,
        [TOPIC_TERM] = &in.results.term,           [TOPIC_RATE] = &in.results.rate,
        [TOPIC_REPAYMENT] = &in.results.repayment, [TOPIC_SUM] = &in.results.sum,
        [TOPIC_GUARANTEE] = &in.results.security,  [TOPIC_COSTS] = &in.results.costs};
    for (size_t i = 0; i < c->issues_n; i++) {
        const struct disputed_issue *issue = &c->issues[i];
        a->undecided_issues_n += a->outcomes[i].source == OUTCOME_OPEN;
        if (issue->kind == ISSUE_TOPIC) *results[issue->number] = a->outcomes[i].result;
        if (issue->kind != ISSUE_LIABILITY) continue;
        a->parties[in.parties_n++] = defendant_liability_as_found_by_judge(
            c, case_defendant_at_position(&c->court_case, issue->number), a->outcomes[i].liability);
    }
    POOL_EACH(r, a->compared.repayment_review.repayments) {
        a->open_repayments_n +=
            recorded_repayment_awaits_ruling(r) &&
            !recorded_repayment_is_further_part(&a->compared.repayment_review.repayments, r);
        in.has_omitted_repayments |= r->relation == REPAYMENT_OMITTED &&
                                     verdict_says_loan_records_have_no_gap(
                                         a->compared.repayment_review.completeness.verdict);
    }
    in.has_doubled_repayment =
        recorded_repayments_are_doubled(&a->compared.repayment_review.repayments);
    award_compute_amounts_and_fee(&in, &a->award);
}

static enum gz_err derive_award_from_findings(const struct case_dispute     *c,
                                              struct case_award_calculation *out)
{
    DEFER(loan_records_fini) struct sued_loan_records_and_completeness held = {0};
    const struct decoded_suit *open = &c->court_case.decoded;
    out->dispute = c;
    out->outcomes = calloc(c->issues_n + 1, sizeof *out->outcomes);
    out->parties = calloc(c->court_case.defendants_n + 1, sizeof *out->parties);
    if (out->outcomes == NULL || out->parties == NULL) return GZ_MEMORY;
    TRY(dispute_evidence_verify(c, &out->evidence));
    TRY(loan_records_read(open->desk, open->suit, &open->filing, &held));
    TRY(comparison_run_all_checks(
        &(struct complaint_comparison_input){open->filing.stored, &out->evidence.proved, &held,
                                             open->desk->court->recalculate},
        &out->compared));
    out->compared.repayment_review.is_overdue = sued_loan_records_are_overdue(&held, open);
    TRY(recalculate_claim(out));
    issue_outcomes_determine(
        &(struct inputs_for_deciding_issues){
            c, &out->evidence, &out->findings, out->compared.checks,
            out->has_claim ? &out->claim : NULL, &out->compared.repayment_review},
        out->outcomes);
    decide_award_from_issue_outcomes(out);
    return GZ_OK;
}

enum gz_err case_award_calculate(const struct case_dispute *c, struct case_award_calculation *out)
{
    TRY(findings_read(c, &out->findings));
    return derive_award_from_findings(c, out);
}

enum gz_err case_award_calculate_from_docketed_findings(const struct case_dispute     *c,
                                                        struct case_award_calculation *out)
{
    TRY(findings_read_docketed_or_own_draft(c, &out->findings));
    return derive_award_from_findings(c, out);
}

void case_award_fini(struct case_award_calculation *a)
{
    complaint_comparison_outcome_fini(&a->compared);
    free(a->parties);
    free(a->outcomes);
    recalculated_claim_fini(&a->claim);
    buf_fini(&a->calculation_input);
    findings_fini(&a->findings);
    dispute_evidence_fini(&a->evidence);
}

const struct issue_outcome *case_award_issue_outcome(const struct case_award_calculation *a,
                                                     const struct disputed_issue         *issue)
{
    return &a->outcomes[issue - a->dispute->issues];
}

enum docket_entry_outcome case_award_finding_on_dispute_topic(
    const struct case_award_calculation *a, enum loan_dispute_topic topic)
{
    for (size_t i = 0; i < a->dispute->issues_n; i++)
        if (issue_is_about_dispute_topic(&a->dispute->issues[i], topic))
            return a->outcomes[i].result;
    return RESULT_ABSENT;
}

/* --- building the sheet that shows how the award is calculated -------------------------------- */

enum gz_err award_calculation_sheet_make(const struct case_award_calculation *a,
                                         struct award_calculation_sheet *out, struct buf *why)
{
    if (!a->has_claim) return refuse_all(why, GZ_CONFLICT, "无法重算：", a->award.why_no_amount);
    out->memory = memory_map_arena(SHEET_MEMORY);
    struct bytes *notes = arena_array(&out->memory, a->claim.calculated.notes_n, sizeof *notes);
    if (notes == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < a->claim.calculated.notes_n; i++)
        notes[i] = claim_from_disclosed_note_number(a->compared.recalculated_claim, i);
    const struct award_sheet_names names = {a->dispute->court_case.decoded.status.case_number,
                                            notes};
    const enum gz_err              e =
        award_interest_sheet_make(&a->claim, &a->award, names, &out->memory, &out->paper);
    if (e != GZ_LIMIT) return e;
    return refusef(why, e, "计算步骤超过 %d 行，无法生成利息计算表：请查阅原告的计算表",
                   PAPER_ROWS_MAX);
}

void award_calculation_sheet_fini(struct award_calculation_sheet *s)
{
    memory_unmap_arena(&s->memory);
}
