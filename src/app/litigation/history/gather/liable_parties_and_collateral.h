/* Finds the parties who are liable for a loan and the assets that secure it. A party or asset that
 * staff leave out of a suit is still included, because the bank keeps its rights against it. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"

/* Fills the history's lists of parties and assets. Also adds events for guarantees, mortgages, and
 * the demands for payment that staff have reported. Guarantees and mortgages get the date
 * `security_date`. */
enum gz_err loan_history_add_parties_and_assets(const struct loan_sources *sources,
                                                struct date                security_date,
                                                struct loan_history       *history);
/* For each guarantor whose latest demand for payment lacks proof of delivery, stores that
 * demand's date in `unproved_on`. */
void        loan_history_mark_demands_not_proved_served(struct loan_history *history);
