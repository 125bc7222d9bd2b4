/* Encrypts the secret file ID in *p, which says how far the continuous backup has been written. The
 * ID is XORed with a keyed hash of that file's number and length. The hash key stays the same when
 * the master key changes. */
#pragma once
#include "store/operation/incremental_backup_position.h"
#include "vault/vault.h"

void backup_journal_position_encrypt(const struct vault *v, struct incremental_backup_position *p);
/* Decrypts the secret file ID in *p, the saved position of the continuous backup. Works at
 * start-up, before the encrypted store is open. Fails if the master key is missing or wrong. */
enum gz_err backup_journal_position_decrypt(struct db *db, const struct vault_options *o,
                                            struct incremental_backup_position *p);
