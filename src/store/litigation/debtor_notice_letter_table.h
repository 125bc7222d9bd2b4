/* Stores the bank's letters to debtors. A letter's text never changes and is encrypted with the
 * loan's key. Its delivery state is derived from the loan's records, and cached here for lists. */
#pragma once
#include "store/db/db.h"

/* A letter's delivery state. These numbers are stored in the database. */
enum letter_delivery_status {
    LETTER_WRITTEN = 1,
    LETTER_SENT = 2,
    LETTER_REFUSED = 3,
    LETTER_RETURNED = 4,
    LETTER_ARRIVED = 5,
    /* The letter was dropped or replaced. This state is final, and is not derived from a record. */
    LETTER_DROPPED = 6,
};

/* A letter to a debtor. The struct does not own the memory of its byte fields. */
struct stored_debtor_notice_letter {
    /* matter_id is the loan for which the letter was written. loan_id is output only: the same ID,
     * or that of the loan into which it was later merged. */
    int64_t                     matter_id, loan_id;
    struct bytes                number, encrypted_text;
    enum letter_delivery_status state;
    int64_t                     state_since_day; /* When the state began, in days since 1970. */
    /* How many records the loan had when the letter's delivery state was computed. */
    int64_t                     state_records_n;
    int64_t                     records_n; /* The loan's current record count. Output only. */
};
/* Adds a letter. GZ_CONFLICT: the number is taken. Requires a transaction. */
enum gz_err notice_letter_add(struct db *db, const struct stored_debtor_notice_letter *n);
/* Stores a letter's delivery state, the day on which that state began, and how many records the
 * loan had then. A letter that was abandoned (LETTER_DROPPED) is not changed. Requires a
 * transaction. */
enum gz_err notice_letter_set_delivery_state(struct db                                *db,
                                             const struct stored_debtor_notice_letter *n);

/* The callback of the functions that list letters. They visit the oldest letter first, and skip
 * dropped ones. */
typedef enum gz_err (*notice_letter_visitor)(void                                     *ctx,
                                             const struct stored_debtor_notice_letter *n);
enum gz_err notice_letter_visit_by_number(struct db *db, struct bytes number,
                                          notice_letter_visitor visit, void *ctx);
enum gz_err notice_letter_list_of_loan(struct db *db, int64_t loan_id, notice_letter_visitor visit,
                                       void *ctx);
/* Visits the letters that have not arrived, and those that arrived since the day arrived_since_day.
 */
enum gz_err notice_letter_list_pending_or_recent(struct db *db, int64_t arrived_since_day,
                                                 notice_letter_visitor visit, void *ctx);
