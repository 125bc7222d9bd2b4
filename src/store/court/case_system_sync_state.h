/* Tracks whether the courts' case system has each suit's current parties and case details, which
 * corrections and amendments can change. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

struct case_system_sync_state {
    int64_t     filed_id;
    int64_t     change_count; /* The number of corrections and granted amendments to the suit. */
    /* A keyed hash of the suit's values as last sent to the case system; zeros if unknown. */
    struct hash sent_values_hash;
    bool        needs_manual_update; /* True if a clerk has to correct the case system by hand. */
    /* When to check the suit for changes that the courts' case system lacks, and to send them; 0 if
     * no check is due. */
    int64_t     next_ms;
};
/* Records that a suit's parties or details may have changed, and makes an update of the case system
 * due. Requires a transaction. */
enum gz_err case_system_schedule_suit_update(struct db *db, int64_t filed_id, int64_t now_ms);
/* Reads how far a suit's changes have been sent to the case system. A suit without a stored row
 * gets zeros. */
enum gz_err case_system_sync_get_state(struct db *db, int64_t filed_id,
                                       struct case_system_sync_state *out);
/* Stores how far a suit's changes have been sent to the case system. If the suit has changed again
 * since `u` was read, the stored due time (next_ms) is kept. Requires a transaction. */
enum gz_err case_system_sync_set_state(struct db *db, const struct case_system_sync_state *u);
/* Returns the suit that has waited longest for its changes to be sent to the courts' case system.
 * Only suits that this system already has are considered. GZ_MISSING: there is none. */
enum gz_err case_system_sync_next_due_suit(struct db *db, int64_t now_ms,
                                           struct case_system_sync_state *out);
/* Schedules another automatic attempt for all suit changes that were waiting for a clerk to enter
 * them into the case system by hand. Requires a transaction. */
enum gz_err case_system_retry_failed_suit_updates(struct db *db, int64_t now_ms);
/* Reports whether a change to a suit, made before before_ms, is still waiting: it has neither been
 * sent to the courts' case system nor been assigned to a clerk to enter by hand. */
enum gz_err case_system_has_unsent_change_before(struct db *db, int64_t before_ms, bool *out);
