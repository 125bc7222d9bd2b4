/* A witnessed log goes on as a witnessed log: the same members, of whom some have new keys. */
#pragma once
#include "cli/consortium/continued_log.h"

enum { CONTINUED_KEYS_MAX = 64 };

struct continued_keys {
    size_t     n;
    struct key list[CONTINUED_KEYS_MAX];
};
/* Adds those of a file that `guzheng ledger new-keys` has written: a public key a line. Here and
 * below, what is wrong is said on standard error. */
enum gz_err continued_keys_read(const char *path, struct continued_keys *out);
/* The old policy with the new keys in the place of the old ones, and the organisations of the new
 * genesis. GZ_MISMATCH: a key replaces none or is not new; the log's own, or the submission key of
 * somebody whose entries are left behind, is not among them. */
enum gz_err continued_keys_apply(const struct continued_keys *keys, const struct continued_log *l,
                                 struct buf *policy, json_t **rows);

/* The other way round, for who is given a genesis: the keys in which it differs from the old one.
 * GZ_MISMATCH, of which nothing is said: members, addresses, quorum or earlier keys differ too. */
enum gz_err continued_keys_find(const struct process_genesis *old,
                                const struct process_genesis *next, struct continued_keys *out);
bool        continued_key_is_in_force(const struct genesis *g, const struct key *k);
void        continued_keys_print(const struct continued_keys *keys); /* a line each */
