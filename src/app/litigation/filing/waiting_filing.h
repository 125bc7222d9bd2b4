/* Asks the gate (suit_gate.h) about a queued filing, just before the sender or a robot delivers it.
 * A filing with outdated papers goes back to its drafter. For any other hold it stays queued, with
 * a task that names the cause, and is asked about again until the hold ends. */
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
