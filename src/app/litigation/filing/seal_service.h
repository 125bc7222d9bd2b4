/* The bank's electronic seal, put on approved papers by a signing service (docs/dev/litigation.md
 * has what it is asked). Its answers are not believed: pdf_seal.h. */
#pragma once
#include <stdatomic.h>

#include "app/litigation/filing/paper_seals.h"

enum {
    SEAL_TOKEN_MAX = 1024,
    SEAL_ADDED_MAX = 2 * 1024 * 1024, /* bytes by which a seal makes a paper longer */
    SEAL_SILENCE_MS = 2000, /* so long after it was too slow, the next suits do not wait for it */
};

struct seal_piles;
/* What the configuration says of seals. Threads share it. */
struct sealing {
    bool                    is_required; /* nothing goes to a court without */
    const char             *url;         /* NULL: there is no service */
    struct buf              token;       /* empty: it asks for none */
    struct signature_roots *roots;
    unsigned                within_ms; /* for one paper */
    _Atomic int64_t         silent_until_ms;
    struct seal_piles      *piles; /* borrowed; may be NULL */
};
static inline bool seals_are_required(const struct litigation *l)
{
    return l->sealing != NULL && l->sealing->is_required;
}
/* Of this suit they are also where its 补正说明 tells the court that sealed papers follow. */
enum gz_err suit_requires_seals(const struct litigation *l, struct loaded_suit *s, bool *out);
static inline bool seals_have_service(const struct litigation *l)
{
    return l->sealing != NULL && l->sealing->url != NULL;
}

struct seal_scope {
    bool is_again;      /* also papers that have a seal, as when a court has found fault with it */
    struct bytes paper; /* the name or title of the only one; empty: any */
};
/* All these papers of the suit get the seal, or none does. Outside of a transaction.
 * GZ_MISSING: no service, or no such paper; GZ_BUSY: it does not answer, or refuses; GZ_CONFLICT:
 * its answer is wrong, or as of suit_check_sealable. *why says what to do. */
enum gz_err suit_seal(const struct litigation *l, const struct account *by, const struct suit *s,
                      struct seal_scope scope, struct buf *why);
/* The same for papers of which the caller has checked that they may be sealed. */
enum gz_err seals_put_by_service(const struct litigation *l, const struct account *by,
                                 const struct suit_seals *seals, struct seal_scope scope,
                                 struct buf *why);
/* For whoever has checked that the suit may be filed: the service seals what is open. Errors as
 * above; GZ_CONFLICT also where seals are required, some lack, and there is no service, and while
 * scans of the suit are read. */
enum gz_err suit_seal_for_filing(const struct litigation *l, const struct account *by,
                                 const struct suit *s, struct buf *why);
