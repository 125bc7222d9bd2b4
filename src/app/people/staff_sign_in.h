/* How staff prove who they are, in both modes. Each function uses its own transactions. */
#pragma once
#include "app/people/second_factor.h"

/* The texts are borrowed, and empty where they were not given. */
struct credentials {
    struct bytes user, password, code;
    struct bytes invitation;   /* the activation code, in place of a password */
    struct bytes new_password; /* required with an invitation, or once the password has expired */
    bool         may_be_expired;
};
/* Every refusal has a sentence in *why. GZ_DENIED does not say which part was wrong. GZ_BUSY: the
 * person must wait. GZ_CONFLICT: all is right, but a new password is needed.
 * GZ_MALFORMED: the new password or the first code is refused. */
enum gz_err staff_sign_in(struct db *db, const struct credentials *c, struct time now,
                          struct account *who, struct buf *why);
/* Gives the holder of an activation code a secret for the phone. Each call makes a new one, so the
 * approver, who has seen the code, cannot learn the secret that the owner enrols. */
enum gz_err staff_open_invitation(struct db *db, const struct credentials *c, struct time now,
                                  struct enrolment *out, struct buf *why);
