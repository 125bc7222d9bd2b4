/* Motions of the bank: about which suit, how far, by whom. What one says, and what people have said
 * about it, is sealed under the loan's key. Its filing has the same reference. */
#pragma once
#include "litigation/motion_state.h"
#include "store/litigation/filing.h"

/* What loan_text.h calls a sealed part: "text" or "story", and the motion's reference. */
#define MOTION_PART_ABOUT "motion %s %s"

struct motion_row {
    int64_t           id, suit_id;
    char              reference[FILING_REFERENCE_MAX + 1];
    char              kind[FILING_KIND_MAX + 1];
    enum motion_state state;   /* as it is stored */
    uint64_t          version; /* of its papers: 1, 2 … */
    uint64_t          turn;    /* counts every change */
    int64_t           drafted_by, drafted_ms, changed_ms;
    struct hash       content; /* SM3 of what is sealed: what is approved */
    struct buf        story, sealed;
};
void motion_row_fini(struct motion_row *r); /* for DEFER */

/* In a transaction: a new one where id is 0, which is then filled. The turn is counted on.
 * GZ_CONFLICT: it has been changed since it was read, or the reference is taken. */
enum gz_err motion_row_put(struct db *db, struct motion_row *r);
enum gz_err motion_row_get(struct db *db, struct bytes reference, struct motion_row *out);
enum gz_err motion_row_exists(struct db *db, struct bytes reference, bool *out);

/* What is known of one without opening anything. */
struct motion_head {
    int64_t           suit_id;
    char              reference[FILING_REFERENCE_MAX + 1];
    char              kind[FILING_KIND_MAX + 1];
    enum motion_state state; /* with its filing's; whatever a court has is MOTION_RECEIVED */
    int64_t           drafted_by, changed_ms;
};
/* Both append struct motion_head, oldest first. */
enum gz_err motion_heads_of_suit(struct db *db, int64_t suit_id, struct buf *out);
/* Of all suits: those that wait for a person. */
enum gz_err motion_heads_waiting(struct db *db, struct buf *out);

static inline size_t motion_heads_in(const struct buf *list, const struct motion_head **out)
{
    *out = (const void *)list->p;
    return list->n / sizeof **out;
}
