/* By what a suit is known again, whoever files it: parties and subjects as keyed hashes. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

/* Stored by number. */
enum suit_mark_role { MARK_SUBJECT = 0, MARK_PLAINTIFF = 1, MARK_DEFENDANT = 2 };
struct suit_mark {
    enum suit_mark_role role;
    uint8_t             hash[HASH_SIZE];
};
/* In a transaction: those of a role in place of what stood there. */
enum gz_err suit_mark_set(struct db *db, int64_t filed_id, enum suit_mark_role role,
                          const struct suit_mark *marks, size_t n);
/* SQL: the suit f has no dismissal that stands. A dismissal leaves the state as it is, and a strike
 * has the struck code as its result; both are counted by adding a character to each. */
#define SUIT_NOT_DISMISSED                                                                         \
    " (instr(f.status, '\"code\":\"dismissed\"') = 0"                                              \
    " OR length(replace(f.status, '\"code\":\"dismissed\"', '\"code\":\"dismissed\"+'))"           \
    " <= length(replace(f.status, '\"result\":\"dismissed\"', '\"result\":\"dismissed\"+')))"

/* Is there another suit that is pending or decided, and not dismissed, with a plaintiff, a
 * defendant and a subject of these? */
enum gz_err suit_mark_find(struct db *db, const struct suit_mark *marks, size_t n, bool *found);
