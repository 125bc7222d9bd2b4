/* What a sued loan's history is built from, besides its records, edits and filings
 * (app/litigation/lists/docket_replay.h). */
#pragma once
#include "base/buf.h"
#include "store/db/row_sum.h"

struct replay_basis {
    int64_t     suit_id;
    /* Covers the suit's version, the settings, the courts' names and the robots' data. */
    struct hash digest;
    struct buf  encrypted_history; /* owned; empty if there is none or its last refresh failed */
};
/* GZ_MISSING: the loan has several suits or no approved one, has had a settlement offer, or has
 * docket entries that its court has lost. */
enum gz_err replay_basis_get(struct db *db, int64_t loan_id, struct replay_basis *out);
