#include "app/court/desk/proposed_operative_part.h"

#include "app/court/defendant_details_in_complaint.h"
#include "app/court/desk/proposed_judgment.h"
#include "app/court/desk/claim_after_repayments.h"
#include "app/court/filing_json_helpers.h"
#include "app/court/filing/settlement_request_filing.h"
#include "app/court/pleaded_facts.h"
#include "app/pleaded_declaration.h"
#include "litigation/court_fee.h"
#include "litigation/daily_penalty_interest.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan_event.h"

static int64_t claimed_amount_in_fen(const struct filing_content *content, const char *field)
{
    const int64_t sum = sum_numbered_fields_in_fen(content->elements, field);
    return sum < 0 ? 0 : sum;
}

/* The court fee is halved for a mediated case and in the simplified procedures
 * (LAW 诉讼费用交纳办法#15, #16). */
static int64_t default_court_fee(const struct decoded_suit  *c,
                                 enum decision_document_kind decision_kind)
{
    const struct docket_entry *accepted =
        docket_find_last_entry(&c->status.progress.docket, DOCKET_BIT(ACCEPTED), 0);
    const enum docket_entry_outcome procedure = accepted == NULL ? RESULT_ABSENT : accepted->result;
    struct money                    claimed = {0};
    if (!input_money_decode(bytes_str(c->filing.amount), &claimed) || money_fen(claimed) == 0)
        return money_fen(c->status.fee.amount);
    const struct court_fee fee = court_fee_for_claim_amount(money_fen(claimed));
    const bool is_halved = decision_kind == DECIDED_BY_SETTLEMENT || procedure == RESULT_SIMPLE ||
                           procedure == RESULT_SMALL;
    return (int64_t)(is_halved ? fee.halved_fee : fee.full_fee);
}

/* Proposes the interest that runs until payment. If the loan notes have different rates, the
 * complaint has no single `penalty_rate`, and the judge must type the rates. */
static void propose_continuing_interest(const struct filing_content *content, int64_t rate,
                                        struct case_operative_part *out)
{
    struct operative_part *p = &out->part;
    if (!json_member_is(content->elements, "interest_until_paid", "是")) return;
    /* The claimed sums end before the penalty rate begins, on the day of service. */
    if (pleaded_declaration_read(content->elements).is_made_now) return;
    if (rate <= 0) return;
    for (enum interest_base_kind on = ACCRUES_ON_PRINCIPAL; on <= ACCRUES_ON_INTEREST; on++) {
        const int64_t                base = awarded_principal_or_interest(on, p->sums);
        const struct interest_period a = interest_period_at_rate(on, rate, &out->pool);
        if (base > 0 && (on == ACCRUES_ON_PRINCIPAL || p->sums.compound > 0))
            POOL_APPEND(&out->pool, p->periods, &a);
    }
}

static void propose_borrowers_as_liable(const struct decoded_suit  *c,
                                        struct case_operative_part *out)
{
    POOL_EACH(one, c->filing.parties) {
        const struct filed_suit_defendant_view suit = {.filing_json = c->filing.stored,
                                                       .defendant_position = one->position};
        const struct liable_party party = {"", LIABLE_DEBTOR, .party_number = one->position};
        if (one->role == CASE_DEFENDANT &&
            strcmp(filed_suit_defendant_role(&suit), "borrower") == 0)
            POOL_APPEND(&out->pool, out->part.liable, &party);
    }
}

/* Interest that is claimed as one lump sum counts as penalty interest, which bears none itself. The
 * one sum of a bank's books keeps its name. */
bool operative_part_claimed(const struct decoded_suit *c, struct paper_claim *out)
{
    const struct filing_content *line = &c->filing;
    struct date                  until = {0};

    struct awarded_sums sums = {.principal = claimed_amount_in_fen(line, "principal"),
                                .interest = claimed_amount_in_fen(line, "term_interest"),
                                .penalty = claimed_amount_in_fen(line, "penalty_interest"),
                                .compound = claimed_amount_in_fen(line, "compound_interest"),
                                .costs = claimed_amount_in_fen(line, "costs")};
    const bool          names_sums = awarded_sums_total(sums) > 0;
    if (sums.interest + sums.penalty + sums.compound == 0)
        *(pleaded_facts_are_on_books(line) ? &sums.interest : &sums.penalty) =
            claimed_amount_in_fen(line, "interest");
    (void)input_date_decode(json_member_bytes(line->elements, "interest_until"), &until);
    *out = (struct paper_claim){sums, days_since_1970_or_zero(until),
                                pleaded_facts_day_base(line->elements), -1, .compound_rate = -1};
    (void)rate_parse_percent(json_member_bytes(line->elements, "penalty_rate"), &out->penalty_rate);
    if (sums.compound > 0) out->compound_rate = out->penalty_rate;
    return names_sums;
}

static enum gz_err propose_from_complaint(const struct decoded_suit  *c,
                                          enum decision_document_kind decision_kind,
                                          struct case_operative_part *out)
{
    struct operative_part *p = &out->part;
    struct paper_claim     claim;
    *p = operative_part_make_empty(decision_kind);
    const bool names_sums = operative_part_claimed(c, &claim);
    if (names_sums) p->sums = claim.sums;
    p->sums.fee = default_court_fee(c, decision_kind);
    if (!names_sums) return GZ_MISSING;
    p->fee_total = p->sums.fee;
    p->counted_until = claim.until;
    p->day_base = claim.day_base;
    if (decision_kind == DECIDED_BY_SETTLEMENT) return GZ_OK;
    const int days = case_decisions_days_to_pay(&c->status.progress.docket);
    p->days_to_pay = days >= 0 ? days : JUDGMENT_USUAL_DAYS;
    propose_continuing_interest(&c->filing, claim.penalty_rate, out);
    propose_borrowers_as_liable(c, out);
    return pool_check_for_failed_allocation(&out->pool);
}

/* Proposes the operative part of the draft judgment. If that has no amounts, the claim stands in
 * for it, unless the findings go against the claim. */
static enum gz_err propose_from_draft_judgment(const struct decoded_suit  *c,
                                               struct case_operative_part *out)
{
    DEFER(dispute_fini) struct case_dispute                contest = {0};
    DEFER(proposed_judgment_fini) struct proposed_judgment judgment = {0};
    TRY(dispute_load(&contest, c->desk, c->suit->id));
    TRY(proposed_judgment_calculate(&contest, &judgment));
    out->is_claim = !judgment.has_operative_part;
    if (out->is_claim)
        return judgment.award.award.is_less_than_claimed
                   ? GZ_MISSING
                   : propose_from_complaint(c, DECIDED_BY_JUDGMENT, out);
    out->part = judgment.operative_part;
    out->pool = judgment.pool;
    judgment.pool = (struct memory_pool){0};
    return GZ_OK;
}

/* Prefills the operative part from the plaintiff's settlement plan. A defendant's liability is
 * prefilled only if he has confirmed the plan. */
static void apply_settlement_plan(const struct decoded_suit              *c,
                                  const struct requested_settlement_plan *plan,
                                  struct case_operative_part             *out)
{
    const struct operative_part *asked = &plan->terms;
    struct operative_part       *p = &out->part;
    if (plan->names_principal) p->sums.principal = asked->sums.principal;
    p->sums = split_total_into_awarded_sums(settlement_instalments_total_fen(asked), p->sums);
    p->fee_total = p->sums.fee;
    p->counted_until = asked->counted_until;
    p->on_default = asked->on_default;
    p->other = pool_copy_string(&out->pool, bytes_str(asked->other));
    POOL_EACH(one, asked->instalments) POOL_APPEND(&out->pool, p->instalments, one);
    POOL_EACH(one, asked->liable) {
        struct liable_party party = *one;
        if (party.liability != LIABLE_NONE && !party_has_accepted_settlement(c, party.party_number))
            party.liability = LIABLE_UNNAMED;
        POOL_APPEND(&out->pool, p->liable, &party);
    }
}

static enum gz_err deduct_repayments(const struct decoded_suit *c, int32_t last_day,
                                     struct operative_part *p)
{
    struct remaining_claim rest;
    TRY(remaining_claim_calculate(c, last_day, &rest));
    if (!rest.is_deducted) return GZ_OK;
    p->sums = (struct awarded_sums){.principal = (int64_t)rest.remaining_amounts.principal,
                                    .interest = (int64_t)rest.remaining_amounts.interest,
                                    .penalty = (int64_t)rest.remaining_amounts.penalty,
                                    .compound = (int64_t)rest.remaining_amounts.compound,
                                    .costs = (int64_t)rest.remaining_amounts.costs,
                                    .fee = p->sums.fee};
    p->counted_until = days_since_1970_or_zero(rest.counted_until);
    return GZ_OK;
}

/* Prefills the terms of a mediation statement from the plaintiff's settlement plan. The plan's
 * total is split into principal and interest according to the debt at the time. The plan is ignored
 * once an appeal has been decided. */
static enum gz_err propose_from_settlement_plan(const struct decoded_suit  *c,
                                                struct case_operative_part *out)
{
    DEFER(settlement_filing_fini) struct settlement_filing s = {0};
    const enum gz_err e = propose_from_complaint(c, DECIDED_BY_SETTLEMENT, out);
    if (e != GZ_MISSING) TRY(e);
    out->part.delay = DELAY_INTEREST_APPLIES;
    if (c->status.progress.appeal_result == RESULT_ABSENT ||
        c->status.progress.appeal_result == RESULT_REMANDED)
        TRY(settlement_filing_load_newest_with_content(c, &s));
    const bool has_plan = settlement_filing_offers_plan(&s);
    if (e == GZ_OK)
        TRY(deduct_repayments(c, has_plan ? s.plan.terms.counted_until : 0, &out->part));
    if (!has_plan) return e;
    apply_settlement_plan(c, &s.plan, out);
    return pool_check_for_failed_allocation(&out->pool);
}

enum gz_err operative_part_propose(const struct decoded_suit  *c,
                                   enum decision_document_kind decision_kind,
                                   struct case_operative_part *out)
{
    TRY(case_operative_part_read(c, court_status_newest_part(&c->status), out));
    if (out->stored != NULL && out->part.document_kind == decision_kind) return GZ_OK;
    case_operative_part_fini(out);
    if (c->status.progress.appeal_result == RESULT_CHANGED) return GZ_MISSING;
    if (decision_kind == DECIDED_BY_SETTLEMENT) return propose_from_settlement_plan(c, out);
    return propose_from_draft_judgment(c, out);
}
