/* Caches the rows of the staff's lists of suits and of loans in default, encrypted with the loan's
 * keys. A suit's entry is a summary, and goes stale when its draft, loan or filings change. A
 * loan's entry says whether the bank can sue, and is refreshed by the queue of pre-suit
 * screenings. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

/* Increment this format version to make a new release rebuild all cached list entries. */
enum { OVERVIEW_FORM = 23 };

struct cached_list_entry {
    /* suit_id is 0 if the cached list entry is for the loan itself. */
    int64_t    matter_id, suit_id;
    /* Rises with each change to any cached list entry, from 1. list_cache_put sets it. */
    uint64_t   change_number;
    /* Detects a stale suit entry: the sum of the draft's timestamp, the loan's record count and its
     * manual edit count. 0 means that the entry was invalidated. */
    uint64_t   source_version;
    /* For a suit's entry: a number that changes whenever one of the suit's filings changes. */
    uint64_t   filing_version;
    struct buf encrypted_entry; /* The encrypted list entry. Empty if there is nothing to list. */
};
void cached_list_entry_fini(struct cached_list_entry *o); /* Use with DEFER. */

/* Adds or replaces the cached list entry of this loan or suit. Requires a transaction. */
enum gz_err list_cache_put(struct db *db, struct cached_list_entry *o);
/* Stores a suit's rebuilt list entry, unless another entry was stored for that suit since it was
 * found to be stale. */
enum gz_err list_cache_put_unless_concurrently_updated(struct db *db, struct cached_list_entry *o);
/* Invalidates a loan's cached list entry. Call this after a change that adds no evidence record to
 * the loan. Requires a transaction. */
enum gz_err list_cache_invalidate_loan(struct db *db, int64_t matter_id);
/* Invalidates the cached list entries of all suits that are not filed yet, or for which the court
 * has requested missing material. Requires a transaction. */
enum gz_err list_cache_invalidate_suits_awaiting_filing(struct db *db);
/* Returns GZ_MISSING if the loan or suit has no cached list entry. */
enum gz_err list_cache_get(struct db *db, int64_t matter_id, int64_t suit_id,
                           struct cached_list_entry *out);
/* The callback for visiting cached list entries. list_cache_visit_changed_entries visits the first
 * 200 of those whose change number is above after_change_number, in that order. */
typedef enum gz_err (*cached_list_entry_visitor)(void *ctx, const struct cached_list_entry *o);
enum gz_err list_cache_visit_changed_entries(struct db *db, uint64_t after_change_number,
                                             cached_list_entry_visitor visit, void *ctx);

/* Visits the non-empty cached list entries of the loans that have no active suit, in order of
 * ID. */
enum gz_err list_cache_visit_unsued_loans(struct db *db, cached_list_entry_visitor visit,
                                          void *ctx);
/* Visits the cached list entries of up to max loans for which robots were never asked to collect
 * data. Only loans with a payment reminder (loan.notice) and no active suit count. */
enum gz_err list_cache_visit_loans_needing_robot_data(struct db *db, size_t max,
                                                      cached_list_entry_visitor visit, void *ctx);

/* Visits up to max suits whose cached list entry is missing or stale, missing ones first, without
 * the encrypted content. *total receives the number of all such suits. Suits of destroyed loans are
 * skipped once their entry is empty. */
enum gz_err list_cache_visit_stale_suits(struct db *db, size_t max, cached_list_entry_visitor visit,
                                         void *ctx, size_t *total);
/* Visits the suits of one loan whose cached list entry is missing or stale. */
enum gz_err list_cache_visit_stale_suits_of_loan(struct db *db, int64_t loan_id,
                                                 cached_list_entry_visitor visit, void *ctx);
