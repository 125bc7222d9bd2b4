/* Who has asked to give up a right, and what a second person has said. What it is and why stands in
 * its record. Only this row makes it count, since anybody who may send records can send one of that
 * kind. */
#pragma once
#include "core/entry.h"
#include "store/db/db.h"

/* Stored by number: only add. */
enum waiver_state {
    WAIVER_WAITS = 1,
    WAIVER_CONFIRMED = 2,
    WAIVER_SENT_BACK = 3,
    WAIVER_TAKEN_BACK = 4
};
struct waiver {
    char              record[ENTRY_ID_SIZE + 1]; /* its evidence number */
    int64_t           matter_id, asked_by;
    enum waiver_state state;
};

/* In a transaction, as the next. */
enum gz_err waiver_add(struct db *db, const struct waiver *w);
/* GZ_CONFLICT: it is no longer in the state that w has. */
enum gz_err waiver_move(struct db *db, const struct waiver *w, enum waiver_state to);
/* GZ_MISSING. */
enum gz_err waiver_get(struct db *db, struct bytes record, struct waiver *out);
/* Appends those that wait, each a struct waiver, the oldest first. */
enum gz_err waiver_list_waiting(struct db *db, struct buf *out);
