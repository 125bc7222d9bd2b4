/* Which events of the courts' case system a suit has had, since that may tell one twice, or an
 * older one behind a newer. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

struct case_seen {
    int64_t     filed_id;
    struct hash mark;          /* keyed, of all that the event says */
    int64_t     hearing_set_s; /* when it set a hearing; 0: it is another event, or does not say */
};
/* In a transaction. *is_new: the suit has not had it. */
enum gz_err case_seen_add(struct db *db, const struct case_seen *e, bool *is_new);
/* Was a hearing of this suit set after the one second, and not after the other? */
enum gz_err case_seen_hearing(struct db *db, int64_t filed_id, int64_t after_s, int64_t until_s,
                              bool *out);
