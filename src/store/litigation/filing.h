/* What the bank files with courts: a suit, its supplements, its withdrawal; each with the machine's
 * context (litigation/filing_step.h), the line's exact bytes, sealed under the loan's key, and what
 * the court has answered. */
#pragma once
#include <string.h>

#include "base/buf.h"
#include "core/crypto/hash.h"
#include "litigation/filing_step.h"
#include "store/db/db.h"

enum { FILING_REFERENCE_MAX = 64, FILING_KIND_MAX = 64, FILING_BATCH_MAX = 64 };

struct filing {
    int64_t               id, matter_id, suit_id;
    char                  reference[FILING_REFERENCE_MAX + 1];
    char                  kind[FILING_KIND_MAX + 1];   /* "first_instance" */
    char                  batch[FILING_BATCH_MAX + 1]; /* under which it was handed in; "": none */
    struct filing_context context;
    int64_t               due_s;    /* when the machine gets its DUE; 0: nothing is to be done */
    int64_t               filed_by; /* account */
    struct hash           approved; /* SM3 of the suit, or of the request, that it was made of */
    struct hash           line;     /* SM3 of the line without its LF */
    struct buf            sealed;   /* the line */
    struct buf            status;   /* the newest, JSON as it came; empty: none */
    struct buf            receipt;  /* of the first status; never changes */
};
void               filing_fini(struct filing *f); /* for DEFER */
/* No court has it or had it, and no sending of it can take effect. */
static inline bool filing_is_unsent(const struct filing *f)
{
    return f->context.state != FILING_FILED && f->context.fence_s == 0 && f->receipt.n == 0;
}
/* The kinds that the bank's code tells apart. All but the first two ask something about a suit. */
enum filing_kind {
    FILING_OF_SUIT,
    FILING_OF_SUPPLEMENT,
    FILING_OF_AMENDMENT,
    FILING_OF_WITHDRAWAL,
    FILING_OF_OTHER
};
enum filing_kind   filing_kind_of(const struct filing *f);
/* Whether it is the suit itself or a supplement of it. */
static inline bool filing_has_suit_papers(const struct filing *f)
{
    return filing_kind_of(f) <= FILING_OF_SUPPLEMENT;
}

/* In a transaction; id is filled. GZ_CONFLICT: the reference is taken. */
enum gz_err filing_add(struct db *db, struct filing *f);
/* In a transaction: all but id, matter, suit, reference and kind. */
enum gz_err filing_set(struct db *db, const struct filing *f);
enum gz_err filing_get(struct db *db, struct bytes reference, struct filing *out); /* GZ_MISSING */
enum gz_err filing_get_id(struct db *db, int64_t id, struct filing *out);          /* GZ_MISSING */

typedef enum gz_err (*filing_visitor)(void *ctx, const struct filing *f);
/* Of a suit, oldest first. Use loaded_suit.h, which calls this. */
enum gz_err filing_of_suit(struct db *db, int64_t suit_id, filing_visitor visit, void *ctx);
/* In this state, oldest first. */
enum gz_err filing_in_state(struct db *db, enum filing_state s, filing_visitor visit, void *ctx);

/* Ids of those that are due at now_s over the interface, oldest first: a supplement may follow its
 * suit. */
enum gz_err filing_due(struct db *db, int64_t now_s, int64_t *ids, size_t max, size_t *n);
/* When the next is due. GZ_MISSING: none is. */
enum gz_err filing_next_due(struct db *db, int64_t *at_s);
