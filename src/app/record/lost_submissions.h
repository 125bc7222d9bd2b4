/* A witnessed log answers a submission before any court has a copy. If the bank's disk is lost in
 * between, the restored log lacks submissions that their sender has stored as answered. The sender
 * then forgets these answers and sends the submissions again (docs/spec/network.md section 2).
 * A log that has lost entries with a quorum is never repaired in this way. */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

/* Recovers what the local log, or its mirror, shows to be lost. Call this before noting what a
 * quorum has covered, because other entries may now have the indexes of the lost ones. */
enum gz_err lost_submissions_recover(const struct bank *bank, struct db *db);
/* Requeues when a remote log has answered that it expects the earlier number expected_seq.
 * *is_requeued is false if a lost unpublished tail does not explain that answer. GZ_BUSY:
 * the mirror must refill first, as after a restore. */
enum gz_err lost_submissions_requeue_from(const struct bank *bank, struct db *db,
                                          uint64_t expected_seq, bool *is_requeued);
