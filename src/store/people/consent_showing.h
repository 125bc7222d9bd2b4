/* Stores when a user was last shown the text of a consent agreement, or the explanation of what
 * withdrawing that consent means. */
#pragma once
#include "compliance/consent.h"
#include "store/people/person_loan.h"

enum { SHOWN_VERSION_SIZE = 129 }; /* Room for 32 characters of UTF-8 and a NUL. */

struct consent_text_shown_to_user {
    int64_t        loan_id, account;
    /* The keyed hash of the customer's identity number, PERSON_HASH_SIZE bytes. */
    const uint8_t *person_hash;
    enum agreement agreement;
    bool           shows_withdrawal_effects;
    /* The version of the consent agreement that was shown. It is not part of the row's lookup
     * key. */
    char           version[SHOWN_VERSION_SIZE];
    int64_t        at_s;
};
/* Looks up which version of an agreement was last shown, and when, into s->version and s->at_s.
 * Both stay unchanged if nothing was shown. */
enum gz_err consent_text_shown_to_user_get_latest(struct db                         *db,
                                                  struct consent_text_shown_to_user *s);

/* Records that an agreement was shown. This function and those below require a transaction. */
enum gz_err consent_text_shown_to_user_put(struct db                               *db,
                                           const struct consent_text_shown_to_user *s);
/* Deletes the row that says that a consent agreement was shown to the user. The user must then be
 * shown the agreement again before another action. GZ_MISSING: there is no such row. */
enum gz_err consent_text_shown_to_user_delete(struct db                               *db,
                                              const struct consent_text_shown_to_user *s);
enum gz_err consent_showings_forget(struct db *db, int64_t loan_id);
