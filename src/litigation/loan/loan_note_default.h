/* Tells whether a loan note was in default on a past day. Pure. */
#pragma once
#include "litigation/loan/loan_note.h"

struct loan_calculation;
struct served_complaint;
/* Whether the complaint declares this note due. */
bool note_is_declared_due_by(struct loan_calculation *c, const struct loan_note *n,
                             const struct served_complaint *complaint);

/* Whether the loan note had arrears at the beginning of `day`. That day must not be after the date
 * for which the claim was calculated. */
bool loan_note_was_overdue(const struct loan_note *n, int32_t day);
