/* The room `gather` establishes what has happened. From the sources it makes the loan's notes,
 * parties, suits and events, and where two sources disagree it decides which one counts. It may ask
 * `acts`, `state` and `course`. It can ask no debt, and reads nothing itself. A rule belongs here
 * if it changes which events there are, or their days.
 *
 * Suppose that staff enter that a judgment took effect on 26 March, and the court's docket says 28
 * March. history_gather adds both events. history_reconcile keeps the court's day, and asks a
 * reviewer about the other. Neither knows whether the 80,000 yuan of the judgment are paid. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/gather/court_reported_appeal.h"

/* Fills a new history from the records, the dockets and staff's entries. *appeals receives what the
 * dockets say against those entries, in the history's pool. */
enum gz_err history_gather(const struct loan_sources *s, struct loan_history *h,
                           struct reported_appeals *appeals);
/* Removes what is void, decides whose date counts, and completes each suit. */
enum gz_err history_reconcile(const struct loan_sources *s, struct reported_appeals appeals,
                              struct loan_history *h);
