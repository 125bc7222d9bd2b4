/* Finds the records that a person must verify: payments, and records that name a party
 * ambiguously. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/loan/loan_claim.h"

/* Flags, in the loan's history, the payments that a person must verify. `calculation` is the
 * loan's debt as calculated from `input`. */
enum gz_err flag_payments_for_verification(const struct loan_facts       *f,
                                           const struct loan_calc_input  *input,
                                           const struct loan_calc_result *calculation,
                                           struct loan_history           *h);
/* Whether staff have entered or corrected a repayment, or have entered the loan as settled. */
bool loan_has_manual_payment_entry(const struct loan_facts *f, const struct loan_calc_result *a);

/* Finds the loan's records that use a name shared by several parties, and stores them and their
 * earliest date in `h`. */
void find_records_naming_party_ambiguously(struct loan_history *h, const struct loan_facts *f,
                                           const struct loan_calc_result *a);
