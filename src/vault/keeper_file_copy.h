/* The escrow file (keeper_file.h) as the backups of a bank alone carry it. */
#pragma once
#include "vault/keeper_file.h"

/* Appends an escrow file of the current master keys. The caller holds the lock against key
 * rotation. */
enum gz_err keeper_file_encode(const struct keepers *k, struct vault *const vaults[SIDES],
                               struct db *db, struct buf *out, struct buf *why);
/* Appends the escrow file in `folder`. Returns false if there is none that `key` opens. */
bool        keeper_file_read(const char *folder, const struct unwrap_key *key, struct buf *out,
                             uint64_t *generation);
/* Whether `folder` has an escrow file of the master keys that open `db`, judged by its header. */
bool        keeper_file_fits(const char *folder, struct db *db);
/* Whether each custodian's key is one of `keys`. */
bool        keepers_are_among(const struct keepers *k, const struct key *keys, size_t n);
/* Whether each custodian's key opens the escrow file in `folder`, judged by its header. */
bool        keepers_open_file(const struct keepers *k, const char *folder);
