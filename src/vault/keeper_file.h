/* The escrow file: a copy of the master keys on another disk, which each key custodian ("keeper",
 * docs/ops/keys.md) can decrypt. Its plain header holds the keys' generation number, which rises
 * whenever a loan's data is destroyed, and so exposes outdated backups. During a key rotation, a
 * second file with the suffix MASTER_NEXT holds the new keys. Every error adds a Chinese sentence
 * to *why. */
#pragma once
#include "vault/encrypted_envelope.h"

#define KEEPER_FILE "master-keys.sealed"

enum { KEEPERS = 2 };

struct keepers {
    /* The key custodians' public keys. Empty if the bank has no custodians. */
    struct envelope_recipients readers;
    /* The folder of the file in which the master keys are escrowed. "" if it is not configured. */
    char                       folder[VAULT_PATH_MAX];
};
/* Returns whether any custodian is configured. k may be NULL. */
static inline bool keepers_are_named(const struct keepers *k)
{
    return k != NULL && k->readers.keys_n > 0;
}

bool        keeper_file_is_in(const char *folder);
/* Detects a database restored from a backup that still contains loans destroyed since. Each
 * destruction changes the master keys, so the database's key generation is then older than the
 * escrow file's. GZ_ERASED (backup_void): the backup is outdated. GZ_IO: the file is unreadable. A
 * missing file gives GZ_OK. */
enum gz_err escrow_file_check_key_generation(const char *folder, uint64_t db_key_generation,
                                             struct buf *why);

/* Rewrites the escrow file, the key custodians' copy of the master keys, with the current keys.
 * GZ_ERASED: the file has newer keys than the database. GZ_CONFLICT: it holds unrelated keys.
 * GZ_IO: reading or writing failed. */
enum gz_err keeper_file_seal(const struct keepers *k, struct vault *const vaults[SIDES],
                             struct db *db, struct buf *why);
/* Writes the new master keys to a second escrow file (the key custodians' copy). Call it inside the
 * key rotation's transaction, after the new key generation number is stored in the database. */
enum gz_err keeper_file_seal_next(const struct keepers *k, struct vault *const vaults[SIDES],
                                  struct db *db, struct buf *why);
/* Replaces the escrow file of the master keys with the copy that holds the new keys. Call it after
 * the key change is committed, and before the old master keys are destroyed. */
enum gz_err keeper_file_promote(const struct keepers *k, struct buf *why);

/* Restores db's master keys from the escrow file to the locations in masters. A correct key that is
 * already there is kept. These errors write nothing:
 * GZ_MISSING: there is no escrow file.
 * GZ_DENIED: key is not a custodian's.
 * GZ_ERASED: as in escrow_file_check_key_generation.
 * GZ_MISMATCH: the file was altered, or holds another database's keys.
 * GZ_CONFLICT: a different key is at a location.
 * It can also fail with GZ_IO. */
enum gz_err keeper_file_recover(const char *folder, const struct unwrap_key *key, struct db *db,
                                const struct master_source masters[SIDES], struct buf *why);
