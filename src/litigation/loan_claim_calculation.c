#include "litigation/loan_claim_calculation.h"

#include "litigation/claim_input_json.h"
#include "litigation/claim_payment_allocation.h"
#include "litigation/statutory_rates.h"
#include "litigation/unchecked_claim.h"

enum {
    DAYS_OF_BOTH = 26280,  /* 360 × 73 = 365 × 72, a common multiple of both year lengths */
    HUNDREDTHS = 100 * 100 /* 100% in units of 0.01% */
};

/* Sums of interest and principal over all loan notes, used while a claim is calculated. */
struct claim_interest_totals {
    fen   interest; /* all accrued interest, penalty and compound interest, paid or not */
    /* The sum of unpaid principal × years outstanding. Years are multiplied by DAYS_OF_BOTH, a
     * common multiple of 360 and 365. */
    exact principal_days;
};

static fen min_fen(fen a, fen b)
{
    return a < b ? a : b;
}

/* Returns all interest, penalty and compound interest that accrued on a note, paid or not. */
static fen sum_accrued_interest_of_note(const struct claim_interest_account *a)
{
    fen sum = claim_account_compound_interest(a) - money_fen(a->note->books_compound);
    for (size_t i = 0; i < a->periods_n; i++) sum += a->periods[i].interest;
    for (size_t i = 0; i < a->penalty_spans_n; i++) sum += a->penalty_spans[i].amount;
    return sum;
}

static void add_note_to_claim_totals(struct claim_interest_account *a, struct claim_result *out,
                                     struct loan_note_outstanding *note,
                                     struct claim_interest_totals *sums)
{
    claim_account_accrue_until(a, a->cutoff);
    claim_account_post_penalty_interest(a);
    *note = (struct loan_note_outstanding){
        .principal = a->principal - a->paid,
        .interest = a->interest_unpaid,
        .penalty = a->penalty_unpaid,
        .compound = claim_account_compound_interest(a) - a->compound_paid,
        .overdue_principal = a->overdue,
        .penalty_rate = a->is_bankrupt ? 0 : a->penalty_rate,
        .compound_rate = a->compound_rate,
    };
    out->principal += note->principal;
    out->interest += note->interest;
    out->penalty += note->penalty;
    out->compound += note->compound;
    out->cap_24_percent.cut += min_fen(divide_round_half_up(a->interest_above_cap, a->fen_divisor),
                                       note->interest + note->penalty + note->compound);
    sums->interest += sum_accrued_interest_of_note(a);
    sums->principal_days += a->principal_days * (DAYS_OF_BOTH / a->note->day_base);
}

/* Computes how much interest a court would support under the cap of 24% a year.
 * LAW 法发〔2017〕22号#2: a borrower can have charges above that cap reduced. */
static void apply_24_percent_cap(struct claim_result *out, const struct claim_interest_totals *sums)
{
    const fen claimed = out->interest + out->penalty + out->compound;
    const fen supported = divide_round_half_up(sums->principal_days * LEGAL_SUPPORTED_YEARLY_PPM,
                                               (exact)DAYS_OF_BOTH * PPM);
    const fen over = sums->interest > supported ? sums->interest - supported : 0;
    out->cap_24_percent.supportable = claimed - out->cap_24_percent.cut;
    out->cap_24_percent.by_average = claimed - min_fen(over, claimed);
    if (sums->principal_days > 0)
        out->effective_rate =
            divide_round_half_up(sums->interest * DAYS_OF_BOTH * HUNDREDTHS, sums->principal_days);
}

/* --- finding the warnings about a claim ------------------------------------------------------- */

static bool is_penalty_rate_over_limit(const struct claim_loan_note *n, int32_t all_due_day)
{
    static const int64_t most = (int64_t)LEGAL_SURCHARGE_MAX_PPM * PPM;
    /* The loop below updates this to the contract rate in force when the whole note falls due. */
    int64_t              contract = n->annual_rate;
    if (!statutory_surcharge_range_applies(n->contract_date)) return false;
    if (n->penalty_rate == CLAIM_RATE_NONE) return n->penalty_surcharge > most;
    for (size_t i = 0; i < n->rate_steps_n && date_to_days(n->rate_steps[i].from) <= all_due_day;
         i++)
        contract = n->rate_steps[i].annual_rate;
    return (exact)n->penalty_rate * RATE_WHOLE > (exact)contract * (RATE_WHOLE + most);
}

static bool has_payment_on_or_after(const struct claim_payment *payments, size_t n, int64_t day)
{
    for (size_t i = 0; i < n; i++)
        if (date_to_days(payments[i].date) >= day) return true;
    return false;
}

/* Returns true if any payment was made on or after the debtor's bankruptcy day. LAW 破产法#16: such
 * a payment to a single creditor is void. */
static bool is_paid_after_bankruptcy(const struct claim_input *in)
{
    int64_t first = INT64_MAX;
    for (size_t i = 0; i < in->notes_n; i++) {
        const struct date d = claim_bankruptcy_date(in, &in->notes[i]);
        if (d.year != 0 && date_to_days(d) < first) first = date_to_days(d);
    }
    if (first == INT64_MAX) return false;
    for (size_t i = 0; i < in->notes_n; i++)
        if (has_payment_on_or_after(in->notes[i].payments, in->notes[i].payments_n, first))
            return true;
    return has_payment_on_or_after(in->payments, in->payments_n, first);
}

static unsigned collect_claim_warning_flags(const struct claim_loan_note_accounts *b,
                                            const struct claim_result             *r)
{
    unsigned found = 0;
    if (r->cap_24_percent.cut > 0) found |= WARNING_OVER_24_PERCENT;
    if (r->overpaid > 0) found |= WARNING_OVERPAID;
    if (is_paid_after_bankruptcy(b->in)) found |= WARNING_AFTER_BANKRUPTCY;
    if (b->has_paid_undated_cost) found |= WARNING_UNDATED_COST_PAID;
    for (size_t i = 0; i < b->accounts_n; i++) {
        const struct claim_interest_account *a = &b->accounts[i];
        if (a->all_due_day >= a->cutoff && a->not_due_previous_day > 0) found |= WARNING_NOT_DUE;
        /* Nothing shows how the interest in the books has accrued, so their rate must tell. */
        if (a->note->from_books && a->penalty_rate > (int64_t)LEGAL_SUPPORTED_YEARLY_PPM * PPM)
            found |= WARNING_OVER_24_PERCENT;
        if (is_penalty_rate_over_limit(a->note, a->all_due_day)) found |= WARNING_SURCHARGE_HIGH;
    }
    return found;
}

enum gz_err claim_calculate(const struct claim_input *in, struct json_input_errors *refusals,
                            struct claim_result *out)
{
    TRY(claim_input_check(in, refusals));
    return unchecked_claim_calculate(in, refusals->arena, out);
}

enum gz_err unchecked_claim_calculate(const struct claim_input *in, struct arena *arena,
                                      struct claim_result *out)
{
    struct claim_loan_note_accounts b;
    struct claim_result             r = {.notes_n = in->notes_n, .input = in};
    struct claim_interest_totals    sums = {0};
    struct loan_note_outstanding   *notes = arena_array(arena, in->notes_n, sizeof *notes);
    if (notes == NULL) return GZ_MEMORY;
    TRY(claim_loan_note_accounts_open(&b, in, 0, arena));
    TRY(claim_loan_note_accounts_apply_payments(&b));
    for (size_t i = 0; i < in->notes_n; i++)
        add_note_to_claim_totals(&b.accounts[i], &r, &notes[i], &sums);
    for (size_t i = 0; i < b.costs_n; i++) r.costs += b.costs[i].unpaid;
    r.total = r.principal + r.interest + r.penalty + r.compound + r.costs;
    r.overpaid = b.overpaid;
    apply_24_percent_cap(&r, &sums);
    r.warnings = collect_claim_warning_flags(&b, &r);
    r.notes = notes;
    r.payment_shares = b.paid_first;
    r.accounts = b.accounts;
    *out = r;
    return GZ_OK;
}
