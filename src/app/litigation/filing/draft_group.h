/* Many loans are drafted together: on all cores, and with one wait for the courts' cosignatures.
 * Their suits get their references in the order of the list. */
#pragma once
#include "app/litigation/filing/draft_suit.h"

enum { DRAFT_GROUP = 100 }; /* loans; their records stay in memory until all are drafted */

struct group_loan {
    struct buf        name; /* as draft_request.loan */
    struct suit_draft draft;
    enum gz_err       error; /* of the step that ended it, with why */
    struct buf        why;
    bool              is_begun; /* its exhibits are recorded */
};
void group_loan_fini(struct group_loan *g); /* for DEFER */

/* What ends one draft does not end the others, but for GZ_MEMORY and GZ_IO, which are returned.
 * r->loan is of no matter. Others may have the turn meanwhile. */
enum gz_err draft_group_make(const struct litigation *l, const struct account *by,
                             const struct draft_request *r, struct group_loan *list, size_t n);
