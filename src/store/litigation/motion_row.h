/* The bank's motions in existing suits. A motion's content and the staff's remarks on it are
 * encrypted with the loan's key. A motion has the same reference number as the filing that sends it
 * to the court. */
#pragma once
#include "litigation/motion_state.h"
#include "store/litigation/filing.h"

/* The printf format of the associated data (AAD) for encrypting a motion. The first argument is
 * "text" for the content or "story" for the staff's remarks. The second is the motion's
 * reference. */
#define MOTION_PART_ABOUT "motion %s %s"

struct motion_row {
    int64_t           id, suit_id;
    char              reference[FILING_REFERENCE_MAX + 1];
    char              kind[FILING_KIND_MAX + 1];
    enum motion_state state;    /* The motion's own state, regardless of its filing's progress. */
    uint64_t          version;  /* The version of the motion's documents, from 1. */
    uint64_t          revision; /* Counts changes, to detect concurrent updates. */
    int64_t           drafted_by, drafted_ms, changed_ms;
    /* The SM3 hash of the motion's content. A reviewer approves this hash. */
    struct hash       content;
    struct buf        story, sealed;
};
void motion_row_fini(struct motion_row *r); /* Use with DEFER. */

/* Updates the motion, or adds it and sets r->id if that is 0. Increments r->revision. GZ_CONFLICT:
 * the row has changed since it was read, or the reference is taken. Requires a transaction. */
enum gz_err motion_row_put(struct db *db, struct motion_row *r);
enum gz_err motion_row_get(struct db *db, struct bytes reference, struct motion_row *out);
enum gz_err motion_row_exists(struct db *db, struct bytes reference, bool *out);

/* A motion's metadata, which is known without decrypting anything. */
struct motion_head {
    int64_t           suit_id;
    char              reference[FILING_REFERENCE_MAX + 1];
    char              kind[FILING_KIND_MAX + 1];
    /* The state to display. It is MOTION_RECEIVED once the court has received the motion,
     * regardless of the stored state. */
    enum motion_state state;
    int64_t           drafted_by, changed_ms;
};
/* Appends the metadata (struct motion_head) of each of the suit's motions, oldest first. */
enum gz_err motion_heads_of_suit(struct db *db, int64_t suit_id, struct buf *out);
/* Appends the metadata of each motion that waits for action by staff, oldest first. */
enum gz_err motion_heads_waiting(struct db *db, struct buf *out);

static inline size_t motion_summaries_as_array(const struct buf          *list,
                                               const struct motion_head **out)
{
    *out = (const void *)list->p;
    return list->n / sizeof **out;
}
