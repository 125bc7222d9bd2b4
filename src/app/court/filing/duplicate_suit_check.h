/* Refuses a receipt to a suit that repeats one which the platform already has. */
#pragma once
#include "app/court/evidence/validate_submitted_filing.h"

/* Adds the error `duplicate_suit` if another suit has the same plaintiff, a defendant and a subject
 * in common, and may be about the same contract. Call it after filing_validate_submission, and
 * again in the transaction that stores the filing. */
enum gz_err duplicate_suit_check(const struct filing_check_context     *b,
                                 struct filing_with_validation_results *f);
