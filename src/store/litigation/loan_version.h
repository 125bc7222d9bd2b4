/* Tells, without decrypting anything, whether a loan is still as it was when it was read. */
#pragma once
#include "store/db/db.h"

struct loan_version {
    int64_t loan_id; /* 0: no version vouches for this loan */
    int64_t records, change_position, memo_writes;
};
/* Read it before the loan. A loan that shares a case number gets no version, because it also
 * follows the other loans. Neither does a loan that has been joined to another. */
enum gz_err loan_version_get(struct db *db, int64_t loan_id, struct loan_version *out);
enum gz_err loan_version_is_current(struct db *db, struct loan_version version, bool *out);
