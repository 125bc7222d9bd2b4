/* The money that a suit has recovered. Each payment is assigned to exactly one suit, and is split
 * into principal, interest and costs in the same way as when the debt is calculated: by the
 * operative part (loan_debt.h), or else by the contract (repayment_allocation.h). Amounts are in
 * fen. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/loan/loan_claim.h"

/* Returns the day of the loan's first repayment in default, or LOAN_NEVER. */
int32_t recovered_payment_first_day(const struct loan_calc_result *calculation);

/* Assigns each payment received to one of the loan's suits. A repayment goes to the newest suit
 * that was claiming its loan note at the time. Money that staff entered and that the bank's books
 * also show counts on the entered day. Any other repayment in default, or on what a judgment has
 * left, goes to the history's unsued receipts. */
enum gz_err add_recovered_payments_to_history(const struct loan_facts       *f,
                                              const struct loan_calc_input  *input,
                                              const struct loan_calc_result *calculation,
                                              struct loan_history           *history);
