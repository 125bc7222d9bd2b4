/* Finds payments that a person must verify (discrepancies_to_verify.h). These are amounts that the
 * court has collected but the bank has not received, and manual entries without which a debt would
 * still be unpaid. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* Adds the payments that a person must verify to the loan's history, which must otherwise be
 * complete. `calculation` is the result of calculating the loan's debt from `input`. */
enum gz_err flag_payments_for_verification(const struct loan_facts       *f,
                                           const struct loan_calc_input  *input,
                                           const struct loan_calc_result *calculation,
                                           struct loan_history           *h);
/* Whether staff have entered or corrected a repayment, or have entered the loan as settled. */
bool loan_has_manual_payment_entry(const struct loan_facts *f, const struct loan_calc_result *a);
