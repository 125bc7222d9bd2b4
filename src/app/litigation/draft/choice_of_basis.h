/* Applies an officer's choice between a loan's records and its books (docs/dev/claims.md). */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/loan/loan_claim_calculation.h"

/* Returns the rule under which the loan is to be calculated again, or LOAN_BASIS_USUAL if `usual`
 * stands. `reasons` are those of a request and `answers` the stored ones; each may be NULL. */
enum loan_basis_rule choice_of_basis_find(const struct loan_calc_result *usual,
                                          const json_t *reasons, const json_t *answers);
/* Says in the result that was just added for `found` how it can be lifted. */
enum gz_err          choice_of_basis_describe(const struct loan_claim            *c,
                                              const struct loan_screening_result *found,
                                              struct screening_results           *f);
