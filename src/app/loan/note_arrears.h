/* Since when something of a note that was due has always been unpaid, and from which day on its
 * claim is reckoned. Pure. */
#pragma once
#include "app/loan/loan_note.h"

/* Fills overdue_since, interest_from and counted_from; all else is there already. Days up to today
 * count. */
void note_find_arrears(struct loan_note *n, struct date today);
