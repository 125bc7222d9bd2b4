/* Converts a loan's records into the input of the loan calculation (litigation/loan/loan_claim.h).
 */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan/loan_claim.h"

/* The settings that apply where a contract's record is silent: those of the loan's sub-branch, and
 * those of its contract's text. Each is a borrowed JSON object of strings, or NULL. */
struct interest_rules {
    const json_t *of_branch, *of_text;
};

/* Fills out->records from the loan's records, with their corrections applied, and out->settings
 * from `interest_rules`. A superseded record gets an empty kind. The arrays are allocated in
 * `memory` and point into `f` and `interest_rules`. */
enum gz_err loan_calc_input_from_records(const struct loan_facts *f,
                                         struct interest_rules interest_rules, struct buf *memory,
                                         struct loan_calc_input *out);
