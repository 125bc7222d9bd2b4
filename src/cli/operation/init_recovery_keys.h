/* The recovery keys and the backup settings of a bank that starts alone. Each of the two keys opens
 * both the backups and the escrow file of the master keys, so that one file restores the bank. */
#pragma once
#include "cli/operation/init_command_options.h"

#define INIT_BANK_FOLDER   INIT_STATE_FOLDER "/bank"
#define INIT_BACKUP_FOLDER "/var/backups/guzheng/bank"

/* Writes the private keys into the bank's folder, from where the operator must remove them. Sets
 * the template values "recovery_keys" and "backup_folder". */
enum gz_err init_recovery_keys_create(struct init_transaction *r, const struct init_options *o,
                                      json_t *values);
