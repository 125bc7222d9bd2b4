#include "litigation/found_claim.h"

#include "litigation/claim_form.h"
#include "litigation/question.h"

struct recalculation {
    const struct found_facts *facts;
    struct money              costs;
    struct found_claim       *out;
};

static enum gz_err apply_rates(const struct recalculation *r, struct arena *arena,
                               struct claim_input *in)
{
    struct claim_note *notes = arena_array(arena, in->notes_n, sizeof *notes);
    if (notes == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < in->notes_n; i++) {
        struct claim_note *note = &notes[i];
        *note = in->notes[i];
        if (r->facts->has_rate) {
            note->annual_rate_ppm = r->facts->rate_ppm;
            note->rate_steps_n = 0;
        }
        if (r->facts->has_penalty_rate) {
            note->penalty_rate_ppm = r->facts->penalty_rate_ppm;
            note->penalty_surcharge_ppm = CLAIM_RATE_NONE;
        }
        r->out->is_penalty_assumed |= note->penalty_rate_ppm == CLAIM_RATE_NONE &&
                                      note->penalty_surcharge_ppm == CLAIM_RATE_NONE;
    }
    in->notes = notes;
    return GZ_OK;
}

static enum gz_err add_repayments(const struct recalculation *r, struct arena *arena,
                                  struct claim_input *in)
{
    struct claim_payment *all =
        arena_array(arena, in->payments_n + FOUND_REPAYMENTS_MAX, sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < in->payments_n; i++) all[i] = in->payments[i];
    for (size_t i = 0; i < r->facts->repayments_n; i++) {
        const struct claim_payment found = r->facts->repayments[i];
        const int64_t              day = date_to_days(found.date);
        if (day < date_to_days(r->out->first)) r->out->has_earlier_repayment = true;
        else if (day > date_to_days(r->out->last)) r->out->repaid_later += money_fen(found.amount);
        else all[in->payments_n++] = found;
    }
    in->payments = all;
    return GZ_OK;
}

static struct found_claim find_period(const struct claim_input *in)
{
    struct date first = in->notes[0].interest_from;
    for (size_t i = 1; i < in->notes_n; i++)
        if (date_to_days(in->notes[i].interest_from) < date_to_days(first))
            first = in->notes[i].interest_from;
    return (struct found_claim){
        .first = first, .last = date_of_days(date_to_days(claim_cutoff_of(in, in->notes)) - 1)};
}

static enum gz_err recalculate(struct bytes question, struct refusals *refusals, void *ctx)
{
    const struct recalculation *r = ctx;
    const struct claim_cost     cost = {.name = BYTES_LIT("费用"), .amount = r->costs};
    struct claim_input          in;
    struct claim_result         sum;
    TRY(claim_input_decode(question, refusals, &in));
    *r->out = find_period(&in);
    TRY(apply_rates(r, refusals->arena, &in));
    TRY(add_repayments(r, refusals->arena, &in));
    if (r->out->has_earlier_repayment) return GZ_OK;
    const fen later_costs = in.costs_n == 0 ? money_fen(r->costs) : 0;
    in.costs_n = in.costs_n > 0 && money_fen(r->costs) > 0;
    in.costs = &cost;
    TRY(claim_calculate(&in, refusals, &sum));
    r->out->parts = (struct claim_split){.costs = sum.costs + later_costs,
                                         .interest = sum.interest,
                                         .penalty = sum.penalty,
                                         .compound = sum.compound,
                                         .principal = sum.principal};
    r->out->total = sum.total + later_costs;
    r->out->overpaid = sum.overpaid;
    return GZ_OK;
}

enum gz_err found_claim_calculate(struct bytes question, struct money claimed_costs,
                                  const struct found_facts *facts, struct found_claim *out)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct refusals            refusals;
    struct recalculation       r = {facts, facts->has_costs ? facts->costs : claimed_costs, out};
    return question_answer(recalculate, question, &memory, &refusals, &r);
}
