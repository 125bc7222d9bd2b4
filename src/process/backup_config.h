/* What the configurations say of backups. */
#pragma once
#include "process/process_config.h"
#include "vault/envelope.h"

enum { BACKUP_KEEP_MAX = 1000 };

#define BACKUP_KEYS_ROW                                                                            \
    {                                                                                              \
        .name = "backup_keys", .type = CONFIG_STRINGS, .max = ENVELOPE_KEYS_MAX, .preset = "",     \
        .sentence = "能打开备份的公钥 (keygen --purpose backup 的输出)；私钥不放在这台机器上"                            \
    }

/* The public keys of a row such as `backup_keys`; the vault is left to the caller. GZ_MALFORMED,
 * with a line in *why. */
enum gz_err backup_read_keys(const struct config *c, const char *row, struct envelope_readers *out,
                             struct buf *why);
