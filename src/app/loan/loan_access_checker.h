/* Checks which loans a user may see, and caches the answer for the loan checked last. A loan that
 * is unreadable or destroyed is visible only to staff with access to the whole branch. */
#pragma once
#include "app/loan/loan_access_scope.h"

struct loan_access_checker {
    const struct bank               *bank;
    struct db                       *db;
    const struct permission_request *permit;
    /* The ID of the loan that was checked last, whose result is cached. */
    int64_t                          last_matter_id;
    bool                             may_see_last;
};
bool loan_access_checker_may_see(struct loan_access_checker *v, int64_t matter_id);
