/* The suits that were selected into batches, which a court accepts in bulk
 * (app/court/desk/suit_batch_acceptance.h). */
#pragma once
#include "store/db/db.h"

enum { BATCH_MEMBERS_MAX = 200 };

struct acceptance_batch_suit {
    int64_t  filed_id, batch_id, added_ms;
    /* The filing's change number (a counter that grows with each change) when it was put into the
     * batch. */
    uint64_t change_number;
    bool     is_sample;
};
/* Adds a suit to a batch. Requires a transaction. */
enum gz_err acceptance_batch_add_suit(struct db *db, const struct acceptance_batch_suit *m);
/* Updates the change counter that a bulk acceptance batch remembers for a suit, so that a harmless
 * edit does not count as a change. Does nothing unless the stored counter is `old_number`. Requires
 * a transaction. */
enum gz_err acceptance_batch_set_suit_change_number(struct db *db, int64_t filed_id,
                                                    uint64_t old_number, uint64_t new_number);
/* Reads a suit's batch membership. Returns GZ_MISSING if the suit was never put into a batch. */
enum gz_err acceptance_batch_get_suit(struct db *db, int64_t filed_id,
                                      struct acceptance_batch_suit *out);
/* Lists the suits of a batch, oldest first. */
enum gz_err acceptance_batch_list_suits(struct db *db, int64_t batch_id,
                                        struct acceptance_batch_suit out[BATCH_MEMBERS_MAX],
                                        size_t                      *n);
