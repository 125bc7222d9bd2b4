/* Adds deadlines for refunds of court fees that the standard deadline calculation misses. That
 * calculation covers only a fee paid before a withdrawal, dismissal or final judgment. This module
 * adds overpayments, fees paid after the suit ended, and suits that ended in other ways. It does no
 * I/O. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"

/* Adds the missing deadlines for refunds of court fees to `rows`, and removes those of reopened
 * suits. `rows` needs room for one more deadline per suit. The new deadlines borrow strings from
 * `history`. */
enum gz_err fee_refund_deadlines_add(const struct loan_history *history, struct date day,
                                     struct deadline_rows *rows);
