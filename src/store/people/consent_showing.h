/* Stores when a user was last shown the text of a consent agreement, or the explanation of what
 * withdrawing that consent means. */
#pragma once
#include "compliance/consent.h"
#include "store/people/person_loan.h"

enum { SHOWN_VERSION_SIZE = 129 }; /* Room for 32 characters of UTF-8 and a NUL. */

struct agreement_display_record {
    int64_t        loan_id, account;
    /* The keyed hash of the customer's identity number, PERSON_HASH_SIZE bytes. */
    const uint8_t *person_hash;
    enum agreement agreement;
    bool           shows_withdrawal_effects;
    /* The version of the agreement that was shown. The members before this one are the lookup
     * key. */
    char           version[SHOWN_VERSION_SIZE];
    int64_t        at_s;
};
/* Looks up which version of an agreement was last shown, and when, into s->version and s->at_s.
 * Both stay unchanged if nothing was shown. */
enum gz_err agreement_display_get_latest(struct db *db, struct agreement_display_record *s);

/* Records that an agreement was shown. This function and those below require a transaction. */
enum gz_err agreement_display_record_put(struct db *db, const struct agreement_display_record *s);
/* Deletes the note that a consent agreement's text was shown to the user, so that each display
 * permits only one action. GZ_MISSING: the note was already used. */
enum gz_err agreement_display_record_consume(struct db                             *db,
                                             const struct agreement_display_record *s);
enum gz_err consent_showings_forget(struct db *db, int64_t loan_id);
