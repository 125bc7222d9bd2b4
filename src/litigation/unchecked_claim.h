/* The calculation of loan_claim_calculation.h without its check of the input. Pure. */
#pragma once
#include "litigation/loan_claim_calculation.h"

/* *in must pass claim_input_check, except that a note may have no principal left. */
enum gz_err unchecked_claim_calculate(const struct claim_input *in, struct arena *arena,
                                      struct claim_result *out);
