/* Requests to waive one of the bank's rights, and a second person's decision on each. A waiver
 * counts only once it is confirmed here. The evidence record with its details is not enough,
 * because any source system can submit records. */
#pragma once
#include "core/entry.h"
#include "store/db/db.h"

/* The state of a waiver request. These numbers are stored in the database, so never change them. */
enum waiver_state {
    WAIVER_PENDING = 1,
    WAIVER_CONFIRMED = 2,
    WAIVER_RETURNED = 3,
    WAIVER_WITHDRAWN = 4
};
struct waiver_request {
    char    evidence_number[ENTRY_ID_SIZE + 1]; /* The evidence number of the waiver's record. */
    int64_t matter_id, requested_by;
    enum waiver_state state;
};

/* Stores a request to waive a right. This function and waiver_request_change_state require a
 * transaction.
 */
enum gz_err waiver_request_add(struct db *db, const struct waiver_request *w);
/* Changes the waiver's state to new_state. GZ_CONFLICT: the stored state is no longer w->state. */
enum gz_err waiver_request_change_state(struct db *db, const struct waiver_request *w,
                                        enum waiver_state new_state);
/* Reads the waiver request whose record has this evidence number. GZ_MISSING: there is none. */
enum gz_err waiver_request_get(struct db *db, struct bytes evidence_number,
                               struct waiver_request *out);
/* Appends each pending request as a struct waiver_request, oldest first. */
enum gz_err waiver_request_list_pending(struct db *db, struct buf *out);
