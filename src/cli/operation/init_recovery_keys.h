/* The recovery keys and the backup settings of a new bank. Each of the two keys opens both the
 * backups and the escrow file of the master keys, so that one file restores the bank. */
#pragma once
#include "app/operation/recovery_keys.h"
#include "cli/operation/init_command_options.h"

#define INIT_BANK_FOLDER   INIT_STATE_FOLDER "/bank"
#define INIT_BACKUP_FOLDER "/var/backups/guzheng/bank"
/* The value of --backups for a bank that brings its own keys and settings. */
#define INIT_NO_BACKUPS "none"

/* Sets the template value "backup_folder" from the option --backups, or to the default. */
enum gz_err init_recovery_keys_choose_backup_folder(struct init_transaction   *r,
                                                    const struct init_options *o, json_t *values);
/* Writes the private keys `name`-1 and `name`-2 into all->folder, where they wait for their
 * holders. Fills *all, whose acts the caller writes, and sets the template value "recovery_keys".
 */
enum gz_err init_recovery_keys_write_keys(struct init_transaction *r, const char *name,
                                          struct recovery_keys *all, json_t *values);
/* Writes the keys of a new bank, and their acts. */
enum gz_err init_recovery_keys_create(struct init_transaction *r, const char *bank_folder,
                                      json_t *values);
