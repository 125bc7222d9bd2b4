/* Makes the deadlines for refunds follow each suit's account of fees. The standard calculation
 * covers only a fee that was paid before a withdrawal, dismissal or final judgment. This module
 * does no I/O. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"

/* Adds the missing deadlines to `rows`, and removes those of reopened suits and of suits whose
 * court owes nothing. `rows` needs room for one more deadline per suit. The new deadlines borrow
 * strings from `history`. */
void fee_refund_deadlines_add(const struct loan_history *history, struct date day,
                              struct deadline_rows *rows);
