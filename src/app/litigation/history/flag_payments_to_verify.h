/* Finds payments that a person must verify (discrepancies_to_verify.h). These are amounts that the
 * court has collected but the bank has not received, and manual entries without which a debt would
 * still be unpaid. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* Flags, in the loan's history, the payments that a person must verify. Call this after the rest of
 * the history is built. `calculation` is the loan's debt as calculated from `input`. */
enum gz_err flag_payments_for_verification(const struct loan_facts       *f,
                                           const struct loan_calc_input  *input,
                                           const struct loan_calc_result *calculation,
                                           struct loan_history           *h);
/* Whether staff have entered or corrected a repayment, or have entered the loan as settled. */
bool loan_has_manual_payment_entry(const struct loan_facts *f, const struct loan_calc_result *a);
