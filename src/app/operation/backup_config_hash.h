/* Hashes the configuration and the files that it names. Only full backups preserve these; the
 * continuous backup does not. So if the hash has changed since the last full backup, a restore
 * would undo that change. */
#pragma once
#include "core/crypto/hash.h"
#include "host/config.h"

enum { BACKUP_CONFIG_HASH_SIZE = 2 * HASH_SIZE + 1 };

/* Hashes the configuration's text, and the name, size and modification time of each file that it
 * names. No file is opened, because one could be a link to a SQLite database, and closing it would
 * drop this process's locks on that database. */
void backup_config_hash_compute(const struct config *c, char out[BACKUP_CONFIG_HASH_SIZE]);
