/* The renewal of a freeze counts to its careful end, which its event carries. This adds what only
 * the case's list knows: that the freeze waits behind another, or that its stated end is later. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"

void freeze_deadlines_revise_rows(const struct loan_history *h, struct date day,
                                  struct deadline_rows *rows);
bool freeze_deadlines_is_waiting(const struct deadline *row);
