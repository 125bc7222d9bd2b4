/* Replaces the signing keys of consortium members. The evidence log then goes on under a new
 * genesis file, which lists the members with their new keys. */
#pragma once
#include "cli/consortium/continued_log.h"
#include "cli/consortium/continued_members.h"

enum { CONTINUED_KEYS_MAX = 64 };

struct continued_keys {
    size_t                   n;
    struct key               list[CONTINUED_KEYS_MAX];
    struct continued_members members;
};
/* Reads the members' new public keys from a file that `guzheng ledger new-keys` wrote, one per
 * line. All functions in this header explain failures on standard error. */
enum gz_err continued_keys_read(const char *path, struct continued_keys *out);
/* Builds the trust policy and the list of organisations for a new genesis file, using the members'
 * new keys. Returns GZ_MISMATCH if a new key replaces no old key, if it was used before, or if a
 * key that must be replaced is not. The log's signing key must be replaced, and so must the
 * submission key of each organisation whose later entries are dropped. */
enum gz_err continued_keys_apply(const struct continued_keys *keys, const struct continued_log *l,
                                 struct buf *policy, json_t **rows);

/* Finds the keys that were replaced between the old and the new genesis file, and the courts that
 * joined and left. Returns GZ_MISMATCH if the files differ in anything else, or if a retired key
 * returns. */
enum gz_err find_keys_changed_in_new_genesis(const struct process_genesis *old,
                                             const struct process_genesis *next,
                                             struct continued_keys        *out);
bool        is_key_valid_in_genesis(const struct genesis *g, const struct key *k);
void        continued_keys_print(const struct continued_keys *keys); /* Prints one line per key. */
