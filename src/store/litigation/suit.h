/* Suits of the bank: which loan, how far, who drafted and who approved. What they say is sealed
 * under the loan's keys. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "litigation/suit_state.h"
#include "store/db/db.h"

enum { SUIT_REFERENCE_MAX = 64, SUIT_NOTE_MAX = 500 };

struct suit {
    int64_t         id, matter_id;
    char            reference[SUIT_REFERENCE_MAX + 1]; /* also the filer's, for ever */
    enum suit_state state;
    uint64_t        version;    /* of the papers: 1, 2 … */
    int64_t         drafted_by; /* account */
    int64_t         drafted_ms;
    int64_t         approved_by; /* 0: nobody has */
    int64_t         approved_ms;
    struct hash     content;                 /* SM3 of all that was drafted: what is approved */
    char            note[SUIT_NOTE_MAX + 1]; /* why it was returned or dropped */
    struct buf      sealed;
};
void suit_fini(struct suit *s); /* for DEFER */

/* In a transaction; id is filled. GZ_CONFLICT: the reference is taken. */
enum gz_err suit_add(struct db *db, struct suit *s);
/* In a transaction: all but id, matter and reference. */
enum gz_err suit_set(struct db *db, const struct suit *s);
/* GZ_MISSING. */
enum gz_err suit_get(struct db *db, struct bytes reference, struct suit *out);
enum gz_err suit_get_id(struct db *db, int64_t id, struct suit *out);
/* The newest one of a matter's loan that was not dropped, the head's first. GZ_MISSING. */
enum gz_err suit_of_matter(struct db *db, int64_t matter_id, struct suit *out);
/* In the transaction that drafts it anew, before suit_set: keeps the version that a reviewer has
 * approved or given back, in the place of an earlier one. One that nobody has decided on is not
 * kept. */
enum gz_err suit_keep_former(struct db *db, int64_t id);
/* That version of s: state, version, content and what is sealed, which opens as that of s does.
 * GZ_MISSING. */
enum gz_err suit_get_former(struct db *db, const struct suit *s, struct suit *out);
/* How many references begin so. */
enum gz_err suit_count(struct db *db, struct bytes front, uint64_t *out);
/* Newest first, without what is sealed. */
typedef enum gz_err (*suit_visitor)(void *ctx, const struct suit *s);
enum gz_err suit_list(struct db *db, suit_visitor visit, void *ctx);
/* Those of a matter's loan, likewise. */
enum gz_err suit_list_matter(struct db *db, int64_t matter_id, suit_visitor visit, void *ctx);

/* What a long list needs of a suit, without reading what is sealed: the row's sum is not looked at.
 */
struct suit_head {
    int64_t         id, matter_id;
    char            reference[SUIT_REFERENCE_MAX + 1];
    enum suit_state state;
    int64_t         drafted_by, drafted_ms;
    int64_t         approved_ms; /* of the last approval, also of an earlier version; 0: none */
    struct bytes    drafter;     /* the person's name; lives until the next one */
};
/* Newest first. */
typedef enum gz_err (*suit_head_visitor)(void *ctx, const struct suit_head *s);
enum gz_err suit_list_heads(struct db *db, suit_head_visitor visit, void *ctx);
enum gz_err suit_list_matter_heads(struct db *db, int64_t matter_id, suit_head_visitor visit,
                                   void *ctx);
