/* Finds out whether newer records of the loan have made a drafted suit outdated. It recalculates
 * the claim, and compares a suit drafted from the old records with one drafted from all records.
 * Records count even before the courts have cosigned them. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "litigation/suit_outdated_reasons.h"
#include "store/litigation/suit_table.h"

struct suit_changes {
    /* How the loan differs from the draft, as old and new values; NULL if it does not */
    json_t     *rows;
    json_t     *text_changes;  /* the differences in the documents' text, without those in sums */
    unsigned    reasons;       /* why the draft is outdated: bits of enum suit_outdated_reason */
    json_t     *records;       /* the newest records since the draft, as JSON for the web page */
    json_t     *repayments;    /* ids of the latest new repayments and repayment plans */
    json_t     *borrower;      /* the borrower's current name; NULL if nothing has changed */
    bool        is_settled;    /* nothing is overdue any more */
    bool        is_corrected;  /* some of the changes are staff's manual corrections to the suit */
    struct date first_paid_on; /* date of the earliest new repayment; year 0: none */
    uint64_t    seq;           /* sequence number of the newest record examined */
};
void suit_changes_fini(struct suit_changes *c); /* Frees the changes. Use with DEFER. */

/* These two functions report what has changed in a suit's loan: since the draft, or since the
 * record with the sequence number `seq`. New records are ignored if the suit is decided or was
 * imported from the court. Call both outside a transaction. */
enum gz_err suit_changes_find_since_draft(const struct litigation_context *l, struct loaded_suit *s,
                                          struct suit_changes *out);
enum gz_err suit_changes_find_since_record(const struct litigation_context *l,
                                           struct loaded_suit *s, uint64_t seq,
                                           struct suit_changes *out);
/* Like the second, if staff have also dealt with all that was wrong with the draft itself. */
enum gz_err suit_changes_find_since_told(const struct litigation_context *l, struct loaded_suit *s,
                                         uint64_t seq, struct suit_changes *out);
/* If the loan has changed, adds to the JSON object `to` the differences ("changes"), their kinds
 * ("since"), the "new_records", and whether nothing is overdue any more ("is_settled"). */
enum gz_err suit_changes_add_to_json(const struct suit_changes *c, json_t *to);
/* Returns the names of the reasons why a draft is outdated (bits of enum suit_outdated_reason) as a
 * new array, such as ["party","paid"]. */
json_t     *suit_change_reason_names(unsigned reasons);

/* Appends the changes as one sentence, without the closing 。. */
enum gz_err suit_changes_describe(const struct suit_changes *c, struct buf *out);
/* Returns GZ_BUSY if the loan has a record newer than the sequence number `seq`. Call it in the
 * transaction that approves or files the suit. */
enum gz_err suit_check_no_new_records(struct db *db, const struct suit *s, uint64_t seq,
                                      struct buf *why);
