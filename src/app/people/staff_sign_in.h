/* Authenticates staff, whether or not real-name accounts are required (the setting `people`). Each
 * function runs its own transactions. */
#pragma once
#include "app/people/second_factor.h"

/* The values that the user entered. They are borrowed, and empty if not given. */
struct credentials {
    struct bytes user, password, code;
    struct bytes invitation; /* The activation code, given in place of a local password. */
    /* The local password that the user chooses, on accepting an invitation or after the old one has
     * expired. */
    struct bytes new_password;
    bool         may_be_expired;
};
/* Signs a user in. Every refusal has a sentence in *why. GZ_DENIED: a credential is wrong, without
 * saying which. GZ_BUSY: the user must wait, or the directory is unavailable. GZ_CONFLICT: the
 * credentials are right, but a new password is needed. GZ_MALFORMED: the new password or the first
 * one-time code is rejected. */
enum gz_err staff_sign_in(struct db *db, const struct credentials *c, struct time now,
                          struct account *who, struct buf *why);
/* Issues a secret for the authenticator app to the holder of an activation code. The account's
 * approver also knows that code, so every call makes a new secret and never reveals an earlier
 * secret. */
enum gz_err staff_start_totp_enrolment(struct db *db, const struct credentials *c, struct time now,
                                       struct totp_enrolment *out, struct buf *why);
