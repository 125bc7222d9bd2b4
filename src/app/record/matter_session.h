/* The loan that an item belongs to, with its data keys. Items often come loan by loan, so it is
 * kept from one to the next, inside of one transaction only: nobody else changes it meanwhile, and
 * after a rollback it says what never was. */
#pragma once
#include "app/record/matter_choice.h"
#include "app/record/matter_keys.h"
#include "intake/intake_item.h"
#include "store/evidence/matter.h"

/* Belongs to who seals the matter's records, one behind the other. */
struct matter_sealing {
    struct vault_ready ready[SIDES];
    bool               has_begun; /* and so the two below */
    struct hmac        events;    /* what recognises an event's content */
    struct hash        last;      /* fingerprint */
};
struct matter_session {
    struct buf            name; /* source and numbers that it was looked for by; empty: none */
    struct matter_choice  choice;
    struct matter         matter; /* as its row is */
    uint64_t              added;  /* records that the row does not say yet */
    size_t                users;  /* of record_pipeline.c: drafts that are not stored yet */
    struct matter_keys    keys;
    struct matter_sealing sealing;
};
/* for DEFER, and at the begin of a transaction */
void matter_session_fini(struct matter_session *m);

/* Is it the item's? */
bool        matter_session_is_of(const struct matter_session *m, const struct intake_item *item);
/* The item's matter in place of what m was. An error is about reading only: see keys.state. */
enum gz_err matter_session_find(const struct bank *bank, struct db *db,
                                const struct intake_item *item, struct matter_session *m);
/* Both have found one stored matter: m goes on under the name of the other, which is emptied. */
void        matter_session_merge(struct matter_session *m, struct matter_session *other);
/* Store it, or the key that it lacks. */
enum gz_err matter_session_complete(const struct bank *bank, struct db *db,
                                    struct matter_session *m);
/* Its row says what was added. Before the transaction ends, or m is used for another. */
enum gz_err matter_session_keep(struct db *db, struct matter_session *m);
