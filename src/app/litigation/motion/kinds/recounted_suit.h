/* A suit that a court has, as it would be written now: of all that was recorded and mended since,
 * but over the same notes, by the same plaintiff and before the same court. */
#pragma once
#include "app/litigation/motion/kinds/motion_writing.h"
#include "app/litigation/suit_findings.h"
#include "app/loan/loan_claim.h"

struct recounted_suit {
    struct loan_facts facts; /* also those that the courts have yet to sign */
    struct loan_claim claim;
    json_t           *suit;       /* of its evidence only what staff have said (link_evidence.h) */
    bool              is_cleared; /* principal and interest are paid: its result has costs alone */
};
void recounted_suit_fini(struct recounted_suit *r); /* for DEFER */

/* Up to the day of the draft, or with that day where something was repaid on it. GZ_CONFLICT: no
 * suit can be made of the records; d->why says why. */
enum gz_err suit_recount(struct motion_writing *d, struct recounted_suit *out);
/* For another first day that is not counted. */
enum gz_err suit_recount_until(struct motion_writing *d, struct date cutoff,
                               struct recounted_suit *out);
/* As suit_recount, once the courts have signed all records. GZ_BUSY: they have not, in time. */
enum gz_err suit_recount_signed(struct motion_writing *d, struct recounted_suit *out);
/* What a new draft would be told about it. GZ_CONFLICT: something stops it that nobody may decide
 * away. *notices: the rest in sentences, a new array. */
enum gz_err recounted_suit_judge(struct motion_writing *d, const struct recounted_suit *r,
                                 json_t **notices);
