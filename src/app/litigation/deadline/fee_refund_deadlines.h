/* Adds deadlines for the refunds of court fees that the standard calculation (`calc deadlines`)
 * misses. That calculation gives a refund only if a payment was confirmed before a withdrawal, a
 * dismissal or a final judgment. The bank also tracks fees paid for a suit that ended in another
 * way or before the payment, and overpayments. This module does no I/O. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"

/* Adds the missing deadlines for refunds of court fees, and removes the refund deadline of a suit
 * that the court has reopened. `rows` must have room for one more deadline per suit. The new
 * deadlines point to strings in `history`. */
enum gz_err fee_refund_deadlines_add(const struct loan_history *history, struct date day,
                                     struct deadline_rows *rows);
