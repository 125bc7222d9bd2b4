#include "app/court/desk/claim_after_repayments.h"

#include "app/court/desk/judgment_award_calculation.h"
#include "litigation/loan_event.h"
#include "store/court/loan_evidence_batches_held_by_court.h"

static enum gz_err deduct_recorded_repayments(const struct case_award_calculation *a,
                                              int32_t last_day, struct remaining_claim *out)
{
    DEFER(recalculated_claim_fini) struct recalculated_claim rest = {0};
    struct judge_findings_of_fact facts = {.booked = a->compared.repayment_review.booked};
    size_t                        n = 0;
    POOL_EACH(r, a->compared.repayment_review.repayments) {
        struct repayment_total *total = &out->totals[r->relation];
        if (r->relation == REPAYMENT_IN_COMPLAINT || r->ruling == REPAYMENT_DECLINED ||
            (last_day != 0 && date_to_days(r->paid.date) > last_day))
            continue;
        const bool is_first =
            !recorded_repayment_is_further_part(&a->compared.repayment_review.repayments, r);
        if (r->relation == REPAYMENT_UNCOUNTED && r->ruling != REPAYMENT_ADOPTED) {
            out->undecided_n += is_first && r->ruling == REPAYMENT_UNDECIDED;
            continue;
        }
        TRY(money_add(total->amount, r->paid.amount, &total->amount));
        total->n += is_first;
        if (++n <= FOUND_REPAYMENTS_MAX && r->ruling != REPAYMENT_COUNTED)
            facts.repayments[facts.repayments_n++] = r->paid;
    }
    if (last_day != 0) facts.cutoff = date_of_days(last_day + 1);
    if (last_day == 0 || days_since_1970_or_zero(a->claim.facts.served_on) <= last_day)
        facts.served_on = a->claim.facts.served_on;
    if ((n == 0 && last_day == 0) || n > FOUND_REPAYMENTS_MAX || a->calculation_input.n == 0)
        return GZ_OK;
    TRY(claim_recalculate_with_findings(buf_bytes(&a->calculation_input), &a->claim.claimed, &facts,
                                        &rest));
    /* Keep the original claim if part of the principal is not due yet. A recalculation would drop
     * that part, although a settlement may include it. */
    out->is_deducted = rest.obstacle == OBSTACLE_NONE && rest.not_due.principal == 0;
    out->remaining_amounts = recalculated_claim_printed_parts(&rest, rest.awarded);
    out->counted_until = rest.counted_until;
    return GZ_OK;
}

enum gz_err remaining_claim_calculate(const struct decoded_suit *c, int32_t last_day,
                                      struct remaining_claim *out)
{
    DEFER(dispute_fini) struct case_dispute              contest = {0};
    DEFER(case_award_fini) struct case_award_calculation award = {0};
    *out = (struct remaining_claim){0};
    bool is_held = false;
    TRY(loan_evidence_is_held(c->desk->db, c->suit->id, &is_held));
    if (!is_held && last_day == 0) return GZ_OK;
    TRY(dispute_load(&contest, c->desk, c->suit->id));
    TRY(case_award_calculate(&contest, &award));
    return deduct_recorded_repayments(&award, last_day, out);
}
