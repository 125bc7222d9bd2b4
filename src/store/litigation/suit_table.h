/* The bank's suits: their loan, their state, and who drafted and approved them. A suit's content is
 * encrypted with the loan's keys. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "litigation/suit_draft_state.h"
#include "store/db/db.h"

enum { SUIT_REFERENCE_MAX = 64, SUIT_NOTE_MAX = 500 };

struct suit {
    int64_t               id, matter_id;
    /* The suit's permanent identifier, which is also the reference of its filing. */
    char                  reference[SUIT_REFERENCE_MAX + 1];
    enum suit_draft_state state;
    uint64_t              version;    /* The version of the suit's documents, from 1. */
    int64_t               drafted_by; /* The ID of the drafter's account. */
    int64_t               drafted_ms;
    int64_t               approved_by; /* The ID of the approver's account. 0 if not approved. */
    int64_t               approved_ms;
    struct hash content_hash; /* The SM3 hash of the whole draft. A reviewer approves this hash. */
    char        note[SUIT_NOTE_MAX + 1]; /* Why the suit was returned or dropped. */
    struct buf  encrypted_draft;
};
void suit_fini(struct suit *s); /* Use with DEFER. */

/* Adds the suit and sets s->id. GZ_CONFLICT: the reference is taken. Requires a transaction. */
enum gz_err suit_add(struct db *db, struct suit *s);
/* Updates every field except id, matter_id and reference. Requires a transaction. */
enum gz_err suit_update(struct db *db, const struct suit *s);
/* Reads a suit by its reference, as suit_get_by_id does by ID. GZ_MISSING: there is no such suit.
 */
enum gz_err suit_get(struct db *db, struct bytes reference, struct suit *out);
enum gz_err suit_get_by_id(struct db *db, int64_t id, struct suit *out);
/* Returns the loan's newest draft that was not dropped. If duplicate loans were merged into this
 * one, its own suits are preferred to theirs. GZ_MISSING: there is none. */
enum gz_err suit_get_newest_of_loan(struct db *db, int64_t matter_id, struct suit *out);
/* The same for the newest suit that has a page, whether it was drafted or entered. */
enum gz_err suit_get_shown_for_loan(struct db *db, int64_t matter_id, struct suit *out);
/* Keeps a copy of the suit's current version, if a reviewer has approved or returned it. Call it
 * before suit_update, in the transaction that redrafts the suit. */
enum gz_err suit_save_copy_of_reviewed_draft(struct db *db, int64_t id);
/* Reads the last reviewed (approved or returned) version of a suit that has since been redrafted.
 * Its content is decrypted in the same way as that of `s`. GZ_MISSING: there is no such version. */
enum gz_err suit_get_last_reviewed_draft(struct db *db, const struct suit *s, struct suit *out);
/* Counts the suits whose reference begins with `prefix`. */
enum gz_err suit_count_by_reference_prefix(struct db *db, struct bytes prefix, uint64_t *out);
/* The callback of suit_list, which visits all suits, newest first, without their encrypted
 * content. */
typedef enum gz_err (*suit_visitor)(void *ctx, const struct suit *s);
enum gz_err suit_list(struct db *db, suit_visitor visit, void *ctx);
/* Visits the suits of one loan, newest first, without their encrypted content. */
enum gz_err suit_list_of_loan(struct db *db, int64_t matter_id, suit_visitor visit, void *ctx);

/* The fields of a suit that long lists need. Reading them skips the encrypted content and the row
 * checksum. */
struct suit_metadata {
    int64_t               id, matter_id;
    char                  reference[SUIT_REFERENCE_MAX + 1];
    enum suit_draft_state state;
    int64_t               drafted_by, drafted_ms;
    int64_t               approved_ms; /* When any version of the suit was last approved, or 0. */
    /* The account ID of the officer now in charge of the suit (suit_handover.h). */
    int64_t               officer_id;
    /* The names of the suit's drafter and of the officer now in charge. They are valid only during
     * the callback. */
    struct bytes          drafter, officer;
};
/* The callback for listing suits' summary fields. The newest suit is visited first. */
typedef enum gz_err (*suit_metadata_visitor)(void *ctx, const struct suit_metadata *s);
enum gz_err suit_list_metadata(struct db *db, suit_metadata_visitor visit, void *ctx);
enum gz_err suit_list_metadata_of_loan(struct db *db, int64_t matter_id,
                                       suit_metadata_visitor visit, void *ctx);
