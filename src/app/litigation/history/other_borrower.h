/* What a conflict with an imported ledger (app/loan/ledger_conflict.h) means for a history. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* Stops the sums and adds the reviewer's task while something is not assigned. Call it before
 * judgments_add_to_history. */
enum gz_err other_borrower_add_to_history(const struct loan_facts *f, struct loan_history *h);
