/* The bank's filings with courts, such as a suit, its supplements and its withdrawal. Each row
 * holds the progress of sending the filing (litigation/filing_state_machine.h), the court's
 * answers, and the exact JSON that is sent, encrypted with the loan's key. */
#pragma once
#include <string.h>

#include "base/buf.h"
#include "core/crypto/hash.h"
#include "litigation/filing_state_machine.h"
#include "store/db/db.h"

enum { FILING_REFERENCE_MAX = 64, FILING_KIND_MAX = 64, FILING_BATCH_MAX = 64 };

struct filing {
    int64_t id, matter_id, suit_id;
    char    reference[FILING_REFERENCE_MAX + 1];
    char    kind[FILING_KIND_MAX + 1]; /* The kind of filing, such as "first_instance". */
    /* If several suits were filed together, the name of that batch. Otherwise "". */
    char    batch[FILING_BATCH_MAX + 1];
    struct filing_delivery_state context;
    /* When the filing is next sent to the court or polled there, in Unix seconds. 0: never. */
    int64_t                      due_s;
    int64_t                      filed_by; /* The ID of the account that submitted the filing. */
    /* The SM3 hash of the approved suit or motion that is being filed. */
    struct hash                  approved;
    /* The SM3 hash of the filing's one-line JSON as sent to the court, without the line feed. */
    struct hash                  line;
    /* The filing as sent to the court: one line of JSON, encrypted. */
    struct buf                   sealed;
    struct buf                   status; /* The court's newest status, as received. May be empty. */
    /* The receipt from the court's first answer. It never changes. */
    struct buf                   receipt;
};
void               filing_fini(struct filing *f); /* Use with DEFER. */
/* Returns whether no court has ever received the filing and no earlier attempt can still arrive. */
static inline bool filing_is_unsent(const struct filing *f)
{
    return f->context.state != FILING_FILED && f->context.in_flight_until_s == 0 &&
           f->receipt.n == 0;
}
/* The kinds of filing that the bank sends to a court. Except for the suit itself and its
 * supplements, they are requests about an existing suit. */
enum filing_kind {
    FILING_OF_SUIT,
    FILING_OF_SUPPLEMENT,
    FILING_OF_AMENDMENT,
    FILING_OF_WITHDRAWAL,
    FILING_OF_OTHER
};
enum filing_kind   filing_kind_of(const struct filing *f);
/* Returns whether the filing is the suit itself or a supplement to it. */
static inline bool filing_is_suit_or_supplement(const struct filing *f)
{
    return filing_kind_of(f) <= FILING_OF_SUPPLEMENT;
}

/* Adds the filing and sets f->id. GZ_CONFLICT: the reference is taken. Requires a transaction. */
enum gz_err filing_add(struct db *db, struct filing *f);
/* Updates every field except id, matter_id, suit_id, reference and kind. Requires a transaction. */
enum gz_err filing_update(struct db *db, const struct filing *f);
/* Reads the filing with this reference. GZ_MISSING: there is none. */
enum gz_err filing_get(struct db *db, struct bytes reference, struct filing *out);
/* Reads the filing with this ID. GZ_MISSING: there is none. */
enum gz_err filing_get_by_id(struct db *db, int64_t id, struct filing *out);

typedef enum gz_err (*filing_visitor)(void *ctx, const struct filing *f);
/* Visits a suit's filings, oldest first. Use lazy_loaded_suit.h instead of calling this directly.
 */
enum gz_err filing_list_of_suit(struct db *db, int64_t suit_id, filing_visitor visit, void *ctx);
/* Visits the filings in this state, oldest first. */
enum gz_err filing_list_in_state(struct db *db, enum filing_state s, filing_visitor visit,
                                 void *ctx);

/* Returns the IDs of up to max filings that are due at now_s and go through the court's API. The
 * oldest comes first, so that a suit precedes its supplement. */
enum gz_err filing_list_due_ids(struct db *db, int64_t now_s, int64_t *ids, size_t max, size_t *n);
/* Returns when the next filing is due. GZ_MISSING: none is scheduled. */
enum gz_err filing_next_due_time(struct db *db, int64_t *at_s);
