/* What a court needs of the calculation from a balance, besides its result. Pure. */
#pragma once
#include "litigation/loan_claim_calculation_input.h"
#include "litigation/loan/parsed_loan_record.h"

/* Returns the parts that a repayment states, which it keeps after a balance's day. */
struct claim_split_payment note_books_stated_split(const struct loan_entry *e);
