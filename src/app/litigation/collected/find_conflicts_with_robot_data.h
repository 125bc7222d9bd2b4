/* Compares a loan's records with the data collected from other systems. A real difference stops the
 * suit until it is corrected or a person overrides it. A minor one gives a warning. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan/loan_claim.h"

/* Compares the loan, its `claim` and its drafted `suit` with the data that robots have collected
 * from other systems (`collected`, may be NULL). Each conflict becomes a screening result that
 * lists the differing values, masked, with their sources. */
enum gz_err find_conflicts_with_robot_data(const struct loan_facts       *f,
                                           const struct loan_calc_result *claim, const json_t *suit,
                                           const json_t *collected, struct screening_results *out);
