/* In which monthly sheets each loan has stood, so that the loans that a later sheet lacks can be
 * found without decrypting any. The screening job derives the rows from the records. It lags,
 * so an import notes the day of each balance as it writes it, and the rows are read with that day.
 * Only `answered_day` is an act of staff. Days count from 1970. Writing requires a transaction. */
#pragma once
#include "base/buf.h"
#include "store/people/loan_branch.h"

struct sheet_presence {
    int64_t            loan_id;
    int64_t            undecided_suit_id; /* filed or not; 0: none */
    struct loan_branch lent_by;
    bool               is_case;   /* its last sheet was one of cases, and not of loans */
    bool               is_listed; /* it is in default or sued, and not paid, sold or written off */
    /* The days of its first and last balance from a sheet, or 0, and of its last from anywhere.
     * Among several notes that are still owed, the oldest such day is `newest_day`. */
    int32_t            first_day, last_day, newest_day;
    int32_t            answered_day; /* the newest_day for which staff said that it is still owed */
    int32_t            file_day;     /* not stored; see lacking_loan.h */
    /* An import has written a balance that the screening has not seen. `last_day` counts it, and
     * `newest_day` assumes that every note has got one. */
    bool               is_unscreened;
};
struct sheet_presences {
    struct sheet_presence *all;
    size_t                 n;
};
static inline struct sheet_presences sheet_presences_in(const struct buf *rows)
{
    return (struct sheet_presences){(void *)rows->p, rows->n / sizeof(struct sheet_presence)};
}

/* Keeps the answer. A presence without days only empties the row that the loan may have. */
enum gz_err sheet_presence_put(struct db *db, const struct sheet_presence *p);
/* Notes a balance that an import writes, if the loan has stood in a sheet of that kind before. */
enum gz_err sheet_presence_note_balance(struct db *db, int64_t loan_id, bool is_case, int32_t day);
enum gz_err sheet_presence_answer(struct db *db, const struct sheet_presence *p);
/* GZ_MISSING: no sheet has had the loan. */
enum gz_err sheet_presence_get(struct db *db, int64_t loan_id, struct sheet_presence *out);
/* Both append rows, with those of one sub-branch and kind of sheet side by side. The second reads
 * only the sub-branch and kind of `p`. */
enum gz_err sheet_presence_list(struct db *db, struct buf *out);
enum gz_err sheet_presence_list_peers(struct db *db, const struct sheet_presence *p,
                                      struct buf *out);
/* Gives a number that rises with each change to a row. */
enum gz_err sheet_presence_version(struct db *db, uint64_t *out);
