/* Finds the payment that a reversal cancels, if its row does not name it. */
#pragma once
#include "app/litigation/import/imported_loan.h"

/* Whether a row of repayments says 冲正 or has a negative amount. */
bool repayment_reversal_is_row(const struct import_row *row);
/* Gives each such entry the field `reverses`: the number of the latest equal payment of its note
 * among the loan's rows. A reversal without one gets a fault. */
void repayment_reversal_pair_all(struct imported_loan *loan);
