/* Letters that were written about loans. The text never changes, and is sealed under the key of its
 * matter. How a letter has fared is said by the loan's records; the row keeps it for lists. */
#pragma once
#include "store/db/db.h"

/* Stored. */
enum letter_state {
    LETTER_WRITTEN = 1,
    LETTER_SENT = 2,
    LETTER_REFUSED = 3,
    LETTER_RETURNED = 4,
    LETTER_ARRIVED = 5,
    LETTER_DROPPED = 6, /* or another has taken its place; no record says this, and it is final */
};

/* Borrowed. */
struct notice_letter {
    int64_t           matter_id, loan_id; /* the loan's id is only read */
    struct bytes      number, sealed;
    enum letter_state state;
    int64_t           since_day; /* of that state, since 1970-01-01 */
    int64_t           seen;      /* how many records the loan had when the state was found */
    int64_t           records_n; /* how many it has now; only read */
};
/* Both in a transaction. GZ_CONFLICT: the number is taken. */
enum gz_err notice_letter_add(struct db *db, const struct notice_letter *n);
/* Writes state, since_day and seen, unless it was dropped. */
enum gz_err notice_letter_set_state(struct db *db, const struct notice_letter *n);

/* The oldest first; none that was dropped. */
typedef enum gz_err (*notice_letter_visitor)(void *ctx, const struct notice_letter *n);
enum gz_err notice_letter_by_number(struct db *db, struct bytes number, notice_letter_visitor visit,
                                    void *ctx);
enum gz_err notice_letter_of_loan(struct db *db, int64_t loan_id, notice_letter_visitor visit,
                                  void *ctx);
/* All that have not arrived, and those that have since this day. */
enum gz_err notice_letter_list(struct db *db, int64_t arrived_since, notice_letter_visitor visit,
                               void *ctx);
