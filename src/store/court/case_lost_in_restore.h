/* Cases that exist in the courts' case system, but whose suit this filing platform lost when its
 * database was restored from a backup. The filer may submit such a suit again under a new
 * reference. */
#pragma once
#include "core/entry.h"
#include "store/court/filing_row.h"

enum { CASE_NUMBER_MAX = 127, DAY_TEXT_MAX = 10 };

struct case_lost_in_restore {
    /* The sequence number of the case system's event that assigned the case number. */
    uint64_t event_seq;
    /* The receipt ID of the suit that was lost in a restore. */
    char     receipt_id[ENTRY_ID_SIZE + 1];
    char case_number[CASE_NUMBER_MAX + 1];   /* The case number, such as （2026）鲁9902民初348号. */
    char registration_day[DAY_TEXT_MAX + 1]; /* The date of registration, or "" if unknown. */
};
typedef enum gz_err (*lost_case_visitor)(void *ctx, const struct case_lost_in_restore *c);
/* Visits a court's registered cases whose suit was lost in a restore, in the order in which their
 * case numbers were assigned. */
enum gz_err lost_case_visit_all_at_court(struct db *db, struct bytes court, lost_case_visitor visit,
                                         void *ctx);
/* Visits the cases that were lost in a database restore and that this suit may be resubmitting: the
 * earlier cases at the same court. */
enum gz_err lost_case_visit_possible_matches_for_suit(struct db *db, const struct filing_row *suit,
                                                      lost_case_visitor visit, void *ctx);
/* Assigns a case whose suit was lost in a restore, with all its past and future events, to the suit
 * filed_id. Requires a transaction. */
enum gz_err lost_case_link_to_suit(struct db *db, const struct case_lost_in_restore *c,
                                   int64_t filed_id);
/* If the suit filed_id was resubmitted after being lost in a database restore, sets receipt_id to
 * the original receipt ID, which the courts' case system still uses. Otherwise receipt_id is
 * unchanged. */
enum gz_err lost_case_get_original_receipt_id(struct db *db, int64_t filed_id,
                                              char receipt_id[ENTRY_ID_SIZE + 1]);
/* Finds the suit that the case system knows by this receipt ID, or gives 0. */
enum gz_err lost_case_find_suit(struct db *db, struct bytes receipt_id, int64_t *suit_id);
