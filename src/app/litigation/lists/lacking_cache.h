/* The lists' copy of the loans that need a check because a file lacks them
 * (filing/lacking_loan.h). {0} is empty. */
#pragma once
#include "base/date.h"
#include "store/people/sheet_presence.h"

struct lacking_cache {
    uint64_t   version; /* of the table when it was read */
    struct buf rows;    /* struct sheet_presence, sorted by loan */
};
/* Reads the table again if it has changed, and sets *has_changed then. A file that is half written
 * or half screened seems to lack its other half, so a filled cache waits until that work is done.
 */
enum gz_err lacking_cache_refresh(struct lacking_cache *c, struct db *db, size_t unscreened_n,
                                  bool *has_changed);
/* Returns the loan's row, or NULL if it needs no check. */
const struct sheet_presence *lacking_cache_find(const struct lacking_cache *c, int64_t loan_id);
