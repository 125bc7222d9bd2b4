/* Finds the parties who are liable for a loan and the assets that secure it. A party or asset that
 * staff leave out of a suit is still included, because the bank keeps its rights against it. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

/* Fills the history's lists of parties and assets. Also adds events for guarantees, mortgages, and
 * the demands for payment that staff have reported. Guarantees and mortgages get the date
 * `security_date`. `already_loaded` is a loaded suit to reuse, or NULL. */
enum gz_err loan_history_add_parties_and_assets(const struct litigation_context *l,
                                                const struct loan_facts         *f,
                                                struct loaded_suit              *already_loaded,
                                                struct date                      security_date,
                                                struct loan_history             *history);
/* For each guarantor whose latest demand for payment lacks proof of delivery, stores that demand's
 * date in `unproved_on`. Call this once the history has all its events. */
void        loan_history_mark_demands_not_proved_served(struct loan_history *history);
