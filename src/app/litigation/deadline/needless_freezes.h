/* A freeze whose debt is paid, or whose suit is withdrawn, is to be lifted and not renewed. Its row
 * stays among the deadlines, without a last day, until the release is entered or it has run out. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/state/case_property.h"

/* Call this when the rows of renewals have their final days. */
void needless_freezes_revise_rows(const struct loan_history *h, struct date day,
                                  struct deadline_rows *rows);
bool needless_freezes_include(const struct deadline *row);
/* Whether the thing's freezes are to be lifted. `rows` are the deadlines of the loan. */
bool needless_freezes_include_thing(const struct loan_history *h, const struct deadline_rows *rows,
                                    const struct property *thing, struct date day);
