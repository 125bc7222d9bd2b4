/* The tasks that a booked payment brings, one for each payment:
 * - The core system says that it came from a court. Staff name its source and confirm the sum.
 * - The bank has reversed it, and the judge of a pending suit is asked whether to deduct it all the
 *   same. Staff bring the voucher, and a reviewer confirms that. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"

enum gz_err payment_tasks_add(const struct loan_sources *s, struct loan_history *h);
/* Whether a court's money of this day or a later one awaits that confirmation. */
bool        payment_tasks_await_source(const struct loan_history *h, struct date since);
