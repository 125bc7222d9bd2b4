/* Keyed hashes of a suit's parties and of the subjects of its dispute. They are used to detect a
 * duplicate suit, whoever files it. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

/* What a hash for detecting duplicate suits stands for. These numbers are stored in the
 * database. */
enum duplicate_suit_hash_role {
    HASH_ROLE_DISPUTE_SUBJECT = 0,
    HASH_ROLE_PLAINTIFF = 1,
    HASH_ROLE_DEFENDANT = 2
};
struct duplicate_suit_hash {
    enum duplicate_suit_hash_role role;
    uint8_t                       hash[HASH_SIZE];
};
/* Replaces the suit's keyed hashes of one role (plaintiff, defendant or subject of the dispute)
 * with those in `hashes` that have that role. Requires a transaction. */
enum gz_err duplicate_suit_hashes_replace(struct db *db, int64_t filed_id,
                                          enum duplicate_suit_hash_role     role,
                                          const struct duplicate_suit_hash *hashes, size_t n);
/* An SQL condition: the suit f is not currently dismissed. That holds if its docket (JSON) has no
 * more dismissals ("code":"dismissed") than cancellations of a dismissal ("result":"dismissed"). To
 * count a phrase, the SQL appends one character to each occurrence and measures the length. */
#define SUIT_NOT_DISMISSED                                                                         \
    " instr(f.status, '\"dismissed_on_appeal\":') = 0 AND"                                         \
    " (instr(f.status, '\"code\":\"dismissed\"') = 0"                                              \
    " OR length(replace(f.status, '\"code\":\"dismissed\"', '\"code\":\"dismissed\"+'))"           \
    " <= length(replace(f.status, '\"result\":\"dismissed\"', '\"result\":\"dismissed\"+')))"

/* Finds the next suit after the one with the id *filed_id that is pending or decided, not
 * dismissed, and shares a plaintiff, a defendant and a subject of dispute with the suit whose keyed
 * hashes are `hashes`. Start with 0. GZ_MISSING: there is no further one. */
enum gz_err duplicate_suit_find_next(struct db *db, const struct duplicate_suit_hash *hashes,
                                     size_t n, int64_t *filed_id);
