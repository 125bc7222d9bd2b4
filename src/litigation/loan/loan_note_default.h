/* Tells whether a loan note was in default on a past day. Pure. */
#pragma once
#include "litigation/loan/loan_note.h"

/* Whether the loan note had arrears at the beginning of `day`. That day must not be after the date
 * for which the claim was calculated. */
bool loan_note_was_overdue(const struct loan_note *n, int32_t day);
