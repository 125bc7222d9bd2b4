/* *p says how far the continuous backup has been written, and includes the secret ID of its current
 * file. This function encrypts that ID by XOR with a keyed hash of the file's number and length.
 * A reader of PostgreSQL's WAL could otherwise forge a continuation of the journal. The hash key
 * survives a change of the master key. */
#pragma once
#include "store/operation/incremental_backup_position.h"
#include "vault/vault.h"

void backup_journal_position_encrypt(const struct vault *v, struct incremental_backup_position *p);
/* Reverses backup_journal_position_encrypt: decrypts the file ID in the continuous backup's saved
 * position *p. Can be called early in start-up. Fails if the master key is missing or wrong. */
enum gz_err backup_journal_position_decrypt(struct db *db, const struct vault_options *o,
                                            struct incremental_backup_position *p);
