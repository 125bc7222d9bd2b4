/* Caches the result of comparing a suit with its evidence: the unresolved discrepancies, and keyed
 * hashes of the contracts and loan notes that the evidence names. All of it can be rebuilt from the
 * filing. */
#pragma once
#include "store/court/filing_row.h"

struct suit_evidence_comparison_row {
    int64_t      filed_id;
    /* The suit's change counter at the time when it was compared with its evidence. */
    int64_t      change_count;
    /* The unresolved discrepancies between the suit and its evidence, as JSON without personal
     * data. */
    struct bytes discrepancies;
};
/* Replaces the stored result of comparing a suit with its evidence. `loan_number_hashes` holds the
 * concatenated hashes of the contracts and loan notes that the evidence names. Requires a
 * transaction. */
enum gz_err suit_evidence_comparison_store(struct db                                 *db,
                                           const struct suit_evidence_comparison_row *s,
                                           struct bytes loan_number_hashes);
/* Appends the unresolved discrepancies between a suit and its evidence to *discrepancies.
 * GZ_MISSING: no comparison is stored, or it was made at another `change_count` of the suit. */
enum gz_err suit_evidence_get_discrepancies(struct db *db, int64_t filed_id, int64_t change_count,
                                            struct buf *discrepancies);
/* Returns the next suit that changed after *change_number, a counter of changes to all filings, and
 * advances that number. GZ_MISSING: there is none. */
enum gz_err next_changed_suit_id(struct db *db, uint64_t *change_number, int64_t *filed_id);

/* A possible duplicate: another pending or decided suit that shares a plaintiff, a defendant and a
 * contract or loan note with this suit. */
struct duplicate_suit {
    char reference[FILING_REFERENCE_MAX + 1], court[FILING_COURT_MAX + 1];
};
enum duplicate_search_direction { DUPLICATE_EARLIER, DUPLICATE_LATER };
/* Finds a duplicate that was received earlier or later than the suit. GZ_MISSING: there is none. */
enum gz_err find_duplicate_suit_for_same_loan(struct db *db, int64_t filed_id,
                                              enum duplicate_search_direction direction,
                                              struct duplicate_suit          *out);
/* Why the check for a duplicate suit is inconclusive. THIS_SUIT: this suit's loan or parties are
 * unknown. OTHER_SUIT: another suit has the same parties, but its loan is unknown. */
enum why_duplicate_suit_check_is_inconclusive {
    DUPLICATE_DOUBT_NONE,
    DUPLICATE_DOUBT_THIS_SUIT,
    DUPLICATE_DOUBT_OTHER_SUIT
};
enum gz_err explain_inconclusive_duplicate_suit_check(
    struct db *db, int64_t filed_id, enum why_duplicate_suit_check_is_inconclusive *out);
/* Appends a cache key that changes with the result of comparing the suit with its evidence, and
 * with the earlier suit that this suit duplicates, if any. */
enum gz_err build_cache_key_of_suit_evidence_check(struct db *db, int64_t filed_id,
                                                   struct buf *out);
