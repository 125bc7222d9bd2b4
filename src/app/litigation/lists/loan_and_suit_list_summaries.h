/* Builds, encrypts and decrypts the summaries of loans and suits that list pages show. The code
 * also calls such a summary an overview. */
#pragma once
#include "app/litigation/lists/last_loaded_suit.h"
#include "app/litigation/lists/suit_court_status.h"
#include "app/litigation/draft/screen_loan_for_suit.h"
#include "store/litigation/loan_and_suit_list_cache.h"

/* Returns the suit's status at the court, or on its way there, as a new JSON object {"state",
 * "label", "stage", "case_number"?}. Returns NULL if the suit was never filed. */
json_t *suit_filing_status_json(const struct suit_filings *filings,
                                const struct suit_status  *status);

/* Builds the list summary of a screened loan and encrypts it into `o`. Also validates the documents
 * of the suit that could be drafted, and adds the results to s->findings. `history`, which may be
 * NULL, supplies the earliest limitation or guarantee deadline. */
enum gz_err build_list_summary_of_screened_loan(const struct litigation_context *l,
                                                struct date today, struct screened_loan *s,
                                                const struct loan_history *history,
                                                struct cached_list_entry  *o);

struct list_summary_rebuild_result {
    size_t remaining_n; /* the outdated list summaries that remain for a further call */
};
/* Rebuilds at most `max` outdated list summaries of suits. Call it after drafting a suit, for
 * example, so that the list shows the suit at once. */
enum gz_err list_summaries_rebuild_for_stale_suits(const struct litigation_context *l, size_t max,
                                                   struct list_summary_rebuild_result *out);
/* Rebuilds the outdated list summaries of one loan's suits. */
enum gz_err list_summaries_rebuild_for_loan(const struct litigation_context *l, int64_t loan_id);

/* Suit summaries that are built but not stored yet. {0} is an empty list. */
struct unstored_list_summaries {
    struct buf entries; /* array of struct cached_list_entry */
};
void        unstored_list_summaries_fini(struct unstored_list_summaries *o); /* Use with DEFER. */
/* The two steps of list_summaries_rebuild_for_loan, for callers that handle many loans. The first
 * appends to `out`. The second requires a transaction. */
enum gz_err list_summaries_build_for_loan(const struct litigation_context *l, int64_t loan_id,
                                          struct last_loaded_suit        *last,
                                          struct unstored_list_summaries *out);
enum gz_err list_summaries_store(struct db *db, struct unstored_list_summaries *o);

/* Encrypts `row` and `detail`, which may be NULL, into o->encrypted_entry. The caller sets
 * o->matter_id and o->suit_id. GZ_ERASED: the loan's data was destroyed. */
enum gz_err list_summary_encrypt(const struct bank *bank, struct db *db, const json_t *row,
                                 const json_t *detail, struct cached_list_entry *o);
/* Decrypts the overview (list summary) of a loan or suit into new JSON references.
 * - *row is the list row: "contract_no", "borrower", "total", "sub_branch", "expiry" and more. A
 * loan adds "id", "overdue_since" and its screening "result" and "reason". A suit adds "court",
 * "filed" and "is_changed". A draft adds "review", and "lacks_facts" if a screening rule blocks it.
 * - *detail, unless NULL, is a loan's screening report: "on", "findings", "passed", "unchecked".
 * GZ_ERASED: the loan's data was destroyed. GZ_CORRUPT: the overview is damaged. */
enum gz_err list_summary_decrypt(const struct bank *bank, struct db *db,
                                 const struct cached_list_entry *o, json_t **row, json_t **detail);
