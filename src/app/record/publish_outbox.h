/* Send what waits in the outbox to the log: gather, sign, store the signed bytes, write H(body) to
 * the `submitted` file, send the same bytes until they are taken (docs/spec/network.md section
 * 2). */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

enum publish_outcome {
    PUBLISH_IDLE,    /* nothing waits */
    PUBLISH_SENT,    /* what was sent was taken; there may be more */
    PUBLISH_MORE,    /* likewise, it was full, and the next is stored */
    PUBLISH_LATER,   /* the log does not accept now: the same bytes again later */
    PUBLISH_STOPPED, /* the log refuses ours as defective, or has lost what was published: nothing
                        is sent until somebody has looked */
    PUBLISH_BEHIND,  /* nor here: the log holds what our store does not know, which was set back to
                        an older backup (import_submissions.h) */
    PUBLISH_COPY,    /* nor here: another copy of this bank may run (comeback.h) */
};

/* Before the first sending after a start, once the log has all that the courts hold: does it hold,
 * under our next numbers, anything that is not our own stored bytes? Then import_submissions.h.
 * *waits: before anything is appended, a person has to confirm that no other copy runs. */
enum gz_err publish_check_start(const struct bank *bank, struct db *db, bool *waits,
                                enum publish_outcome *out);
/* One submission, of the consortium chain several at once. *marked: up to this size of the log it
 * is noted what a quorum has covered; where something is sent, it is noted too. GZ_IO, GZ_CORRUPT:
 * nothing was lost; try again. */
enum gz_err publish_outbox(const struct bank *bank, struct db *db, uint64_t *marked,
                           enum publish_outcome *out);

/* Fills s->wire, for its seq and count. Needs no log. */
struct outbox_submission;
enum gz_err publish_sign(const struct bank *bank, struct outbox_submission *s,
                         const struct submission_item *items);
