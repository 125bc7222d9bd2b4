/* What is known of a signed-in person beyond the account: whether the rules of `people: named`
 * apply, the training, and the last one-time code. */
#pragma once
#include "app/named_mode.h"
#include "base/date.h"
#include "base/time.h"
#include "store/db/db.h"

struct assurance {
    /* False under `people: open`, for customers and parties, and for accounts from before. Such a
     * person is asked for neither training nor codes. */
    bool        is_named;
    struct date trained;          /* the last day of the training; year 0: none */
    struct time code_at;          /* of the last good code in this session; 0: none */
    bool        has_code;         /* a good code came with this very request */
    int64_t     account, session; /* session 0: the password came with the request */
};
/* Checks and spends a one-time code in a transaction of its own, and updates *a and the session.
 * GZ_DENIED with *why: the code is wrong or used, or the account is locked. */
enum gz_err assurance_take_code(struct db *db, struct assurance *a, struct bytes code,
                                struct time now, struct buf *why);
