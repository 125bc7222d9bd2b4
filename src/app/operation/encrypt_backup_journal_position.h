/* Encrypts the secret ID of the backup file that *p refers to, by XOR with a keyed hash of the
 * file's number and length. The hash key is one of the keys that protect the bank's business data,
 * and it stays the same when the master key changes. */
#pragma once
#include "store/operation/incremental_backup_position.h"
#include "vault/vault.h"

void backup_journal_position_encrypt(const struct vault *v, struct incremental_backup_position *p);
/* Decrypts the secret ID of the backup file that *p refers to. Works at start-up, before the store
 * of encrypted data is open. Fails if the master key is missing or wrong. */
enum gz_err backup_journal_position_decrypt(struct db *db, const struct vault_options *o,
                                            struct incremental_backup_position *p);
