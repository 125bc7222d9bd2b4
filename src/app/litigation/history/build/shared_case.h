/* A case with several loans: entered or imported suits that have one court and a case number
 * in common, the trial's or an enforcement's. Each loan keeps its own suit, parties and records.
 * Its history is built once alone, and again with what the case's other loans add: its shares of
 * the money (shared_case_money.h), and the steps of the enforcement. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/litigation/litigation_context.h"

/* Finds the cases of a loan whose history was built alone. *out stays NULL if it shares none. */
enum gz_err shared_case_read_all(const struct litigation_context *l, int64_t loan_id,
                                 const struct loan_history *alone, struct shared_cases **out);
/* Adds what the other loans know of the loan's cases. `cases` may be NULL. */
void        shared_case_add_to_history(struct shared_cases *cases, struct loan_history *h);
