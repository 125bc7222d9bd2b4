/* Decides at which penalty rate a note in default is claimed: by the contract's record, by the
 * surcharge that is set for the contract's text, or by the statutory surcharge. Private to this
 * folder. Pure. */
#pragma once
#include "litigation/loan/loan_calculation_state.h"

/* Parses the value of LOAN_SURCHARGE_SETTING into 10⁻¹². Returns false if it is invalid. */
bool loan_note_penalty_decode_surcharge(struct bytes text, int64_t *out);
/* Sets the penalty rate or surcharge in n->claim_input, and reports what is doubtful about it. */
void loan_note_penalty_set_terms(struct loan_calculation *c, struct loan_note *n);
