/* What the comparison of a suit with its evidence has left open, and the contracts and notes that
 * this evidence names, as keyed hashes. All of it can be made anew from the filing. */
#pragma once
#include "store/court/filing_row.h"

struct compared_suit {
    int64_t      filed_id;
    int64_t      changes; /* how often the suit had changed when it was compared */
    struct bytes open;    /* JSON without personal data */
};
/* In a transaction, in place of what was there. marks: hashes in a row. */
enum gz_err compared_suit_set(struct db *db, const struct compared_suit *s, struct bytes marks);
/* Appends what is open. GZ_MISSING: it was not compared after so many changes. */
enum gz_err compared_suit_get(struct db *db, int64_t filed_id, int64_t changes, struct buf *open);
/* The suit that was changed next behind *place, which moves on to it. GZ_MISSING: none. */
enum gz_err compared_suit_next(struct db *db, uint64_t *place, int64_t *filed_id);

/* Another suit that is pending or decided, with a plaintiff, a defendant and a mark of this one. */
struct suit_twin {
    char reference[FILING_REFERENCE_MAX + 1], court[FILING_COURT_MAX + 1];
};
enum twin_side { TWIN_EARLIER, TWIN_LATER };
/* GZ_MISSING: none was received on that side of it. */
enum gz_err compared_suit_twin(struct db *db, int64_t filed_id, enum twin_side side,
                               struct suit_twin *out);
/* Why finding none would prove nothing: the suit itself lacks marks of loan or parties, or another
 * between the same parties has none of a loan. */
enum twin_doubt { TWIN_DOUBT_NONE, TWIN_DOUBT_OWN, TWIN_DOUBT_OTHER };
enum gz_err compared_suit_doubt(struct db *db, int64_t filed_id, enum twin_doubt *out);
/* Appends a text that changes whenever what is kept of the suit does, or its earlier twin. */
enum gz_err compared_suit_basis(struct db *db, int64_t filed_id, struct buf *out);
