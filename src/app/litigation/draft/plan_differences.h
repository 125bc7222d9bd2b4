/* Tells the court and the reviewer of each period whose claimed interest differs from the recorded
 * repayment plan. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/loan/loan_claim_calculation.h"

/* Sets the suit's `plan_differences`, which the interest table explains, if there are any. It then
 * also adds one warning to `findings`, unless that is NULL. */
enum gz_err plan_differences_add_to_suit(const struct loan_claim *claim, json_t *suit,
                                         struct screening_results *findings);
