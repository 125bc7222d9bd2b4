/* Replaces members' keys when the evidence log is continued under a new genesis file. The members
 * stay the same, and some of them get new keys. */
#pragma once
#include "cli/consortium/continued_log.h"

enum { CONTINUED_KEYS_MAX = 64 };

struct continued_keys {
    size_t     n;
    struct key list[CONTINUED_KEYS_MAX];
};
/* Adds the public keys, one per line, from a file that `guzheng ledger new-keys` wrote. This
 * function and the following ones explain failures on standard error. */
enum gz_err continued_keys_read(const char *path, struct continued_keys *out);
/* Builds the new genesis file's trust policy and list of organisations, using the members' new
 * keys. GZ_MISMATCH: a new key replaces none or was used before, or a required new key is missing.
 * New keys are required for signing the log, and for each organisation whose latest entries the new
 * log drops. */
enum gz_err continued_keys_apply(const struct continued_keys *keys, const struct continued_log *l,
                                 struct buf *policy, json_t **rows);

/* Finds the keys that differ between the old and the new genesis file, for a member that receives
 * the new one. Returns GZ_MISMATCH, and prints nothing, if the members, addresses, quorum or
 * earlier keys differ too. */
enum gz_err find_keys_changed_in_new_genesis(const struct process_genesis *old,
                                             const struct process_genesis *next,
                                             struct continued_keys        *out);
bool        is_key_valid_in_genesis(const struct genesis *g, const struct key *k);
void        continued_keys_print(const struct continued_keys *keys); /* Prints one line per key. */
