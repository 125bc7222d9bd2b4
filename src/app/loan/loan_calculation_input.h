/* Converts a loan's records into the input of the loan calculation (litigation/loan/loan_claim.h).
 */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan/loan_claim.h"

/* Fills out->records from the loan's records, with their corrections applied, and out->settings
 * from `interest_rules`, which is a JSON object of strings or NULL. A superseded record gets an
 * empty kind. The arrays are allocated in `memory` and point into `f` and `interest_rules`. */
enum gz_err loan_calc_input_from_records(const struct loan_facts *f, const json_t *interest_rules,
                                         struct buf *memory, struct loan_calc_input *out);
