/* Compares the repayments that a robot has read in the bank's ledger with the recorded ones. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan/loan_claim.h"

/* `claim` says which notes start from the books. `cards` is the collected data's list of that name.
 */
enum gz_err ledger_repayments_compare(const struct loan_facts       *f,
                                      const struct loan_calc_result *claim, const json_t *cards,
                                      struct screening_results *out);
