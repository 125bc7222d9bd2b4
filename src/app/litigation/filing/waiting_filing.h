/* Decides what becomes of a queued filing. The gate (suit_gate.h) is asked just before the sender
 * or a robot delivers it. A filing with outdated papers goes back to its drafter. For any other
 * hold it stays queued, with a task that names the cause, and is asked about again until the hold
 * ends. Staff may give it up as long as no court can have it. */
#pragma once
#include "app/litigation/filing/suit_gate.h"

struct filing_clearance {
    enum suit_hold hold;    /* SUIT_HOLD_NONE: the filing may go */
    int64_t        again_s; /* when to ask again, if the filing waits; else 0 */
    uint64_t       seq;     /* the loan's newest record that was examined; 0: none was */
};
/* `way` is SUIT_WAY_SENDER or SUIT_WAY_ROBOT. A hold is explained in *why, without personal data.
 * Motions always pass. Call it outside a transaction. */
enum gz_err waiting_filing_clear(const struct litigation_context *l, int64_t filing_id,
                                 enum suit_way way, struct filing_clearance *out, struct buf *why);

/* Abandons a filing of any kind, in the caller's transaction. If the court has or may still get the
 * filing, *is_abandoned is false and *why says so. */
enum gz_err filing_abandon(struct db *db, struct filing *f, bool *is_abandoned, struct buf *why);
/* Abandons the suit's filing, in the caller's transaction. That is possible before the court has
 * the suit, or after the court has finished with it. Otherwise *is_abandoned is false, and *why
 * says that the suit may be in transit or is at the court. */
enum gz_err suit_abandon_filing(struct db *db, const struct suit *s, bool *is_abandoned,
                                struct buf *why);
