/* Encrypts the journal file's ID in *p by XOR with a keyed hash of the file's number and length.
 * The hash key belongs to the encrypted store of business data, and stays the same when the master
 * key changes. */
#pragma once
#include "store/operation/backup_journal_position.h"
#include "vault/vault.h"

void backup_journal_position_encrypt(const struct vault *v, struct backup_journal_position *p);
/* Decrypts the journal file's ID in *p at start-up, before the encrypted store is open. Fails if
 * the master key is missing or wrong. */
enum gz_err backup_journal_position_decrypt(struct db *db, const struct vault_options *o,
                                            struct backup_journal_position *p);
