/* Divides a repayment that is recorded only as a total, by what was owed on its day. The result
 * decides when arrears began and ended. It is never recorded, and the bank's balance tests it.
 * Private to this folder. Pure. */
#pragma once
#include "litigation/loan/loan_calculation_state.h"

/* `n` has only the earlier repayments so far. A repayment that is split already stays as it is. */
enum gz_err unsplit_repayment_divide(struct loan_calculation *c, struct loan_note *n,
                                     struct loan_entry *repayment);
