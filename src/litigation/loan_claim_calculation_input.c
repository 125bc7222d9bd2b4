#include "litigation/loan_claim_calculation_input.h"

const struct claim_loan_note claim_note_defaults = {
    .penalty_surcharge = CLAIM_RATE_NONE,
    .penalty_rate = CLAIM_RATE_NONE,
    .day_base = 360,
    .posting = POSTING_MONTHLY,
    .posting_day = 20,
    .compound_mode = COMPOUND_CONTRACT_THEN_PENALTY,
    .allocation = ALLOCATION_561,
    .interest_order = {CLAIM_INTEREST, CLAIM_PENALTY, CLAIM_COMPOUND},
};

int claim_days_per_year(int day_base, bool by_months, int32_t period_days)
{
    return by_months && period_days >= 28 && period_days <= 31 ? 12 * period_days : day_base;
}

enum claim_payment_allocation_rule claim_allocation_of_words(struct bytes words)
{
    if (bytes_eq(words, BYTES_LIT("先本后息"))) return ALLOCATION_PRINCIPAL_FIRST;
    return bytes_eq(words, BYTES_LIT("逾期90天后先本后息")) ? ALLOCATION_PRINCIPAL_FIRST_90
                                                            : ALLOCATION_561;
}

struct date claim_cutoff_date(const struct claim_input *in, const struct claim_loan_note *note)
{
    return note->cutoff.year != 0 ? note->cutoff : in->cutoff;
}

struct date claim_bankruptcy_date(const struct claim_input *in, const struct claim_loan_note *note)
{
    return note->bankruptcy_on.year != 0 ? note->bankruptcy_on : in->bankruptcy_on;
}
