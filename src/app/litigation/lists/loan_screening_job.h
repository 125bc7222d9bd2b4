/* Background screening checks whether the bank can sue on a loan. Every loan with a drawdown is
 * screened when it gets a new record, daily while it is in default, and otherwise on the first day
 * on which it could default. Screening also:
 * - stores the list summary of each loan in default and of its suits;
 * - stores the history of any loan that may have deadlines (deadline_cache.h);
 * - schedules the records that prove a loan's evidence complete
 *   (app/loan/loan_tally.h).
 * store/litigation/pre_suit_screening_queue.h defines the order in which loans are screened. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "base/time.h"
#include "store/litigation/loan_and_suit_list_cache.h"

/* Hashes of the configured interest rules and of all settings. When either changes, loans are
 * screened again. */
struct screening_settings_hashes {
    uint64_t loan_terms, all_settings;
};
struct screening_settings_hashes screening_settings_hashes_of(const json_t *settings);

struct loan_screening_run_result {
    /* The number of new evidence records that this screening run took into account */
    size_t new_records_n;
    bool   has_more;    /* more new records are waiting */
    size_t loans_due_n; /* loans that are still due for screening */
};
/* Screens the most urgent loans that are due, for about 100 ms. If many are due and no records are
 * arriving, it screens on all cores, with further contexts from l->pool. */
enum gz_err screen_next_batch_of_loans(const struct litigation_context  *l,
                                       struct screening_settings_hashes  hashes,
                                       struct loan_screening_run_result *out);

/* Screens all loans that are due, even if another thread is screening too, so that the result is
 * complete. Then visits the list summary of each loan in default that has no suit, in id order. */
enum gz_err for_each_unsued_loan_in_default(const struct litigation_context *l,
                                            cached_list_entry_visitor visit, void *ctx);
