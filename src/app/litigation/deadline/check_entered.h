/* Can an entry (entered_form.h) have happened, given all else that is known of the loan? */
#pragma once
#include "app/litigation/history/loan_history.h"

enum { ENTERED_YEARS_AHEAD_MAX = 20 };

/* history: without the entry that this one corrects. GZ_MALFORMED: a day cannot be; GZ_CONFLICT:
 * its suit has not come so far. *why says what to do. */
enum gz_err entered_check(const struct loan_history *history, const struct loan_event *event,
                          struct date today, struct buf *why);
