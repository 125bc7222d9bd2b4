/* Defines and reads the backup settings in the configuration file of a bank or court platform. */
#pragma once
#include "process/process_config.h"
#include "vault/encrypted_envelope.h"

enum { BACKUP_KEEP_MAX = 1000 };

/* clang-format off */
#define BACKUP_KEYS_ROW                                                                            \
    {                                                                                              \
        .name = "backup_keys", .type = CONFIG_STRINGS, .max = ENVELOPE_KEYS_MAX, .preset = "",     \
        .sentence = "可解密备份的公钥 (keygen --purpose backup 的输出)；私钥不应存放在本机"        \
    }
/* clang-format on */

/* The backup settings of a bank or court platform. */
#define BACKUP_ROWS                                                                                \
    BACKUP_KEYS_ROW,                                                                               \
        {.name = "backup_folder",                                                                  \
         .type = CONFIG_PATH,                                                                      \
         .max = PROCESS_PATH_MAX,                                                                  \
         .preset = "",                                                                             \
         .sentence =                                                                               \
             "每天及每次销毁后自动备份到此目录，每周检验一次；应在另一块盘上。留空则不自动备份"},  \
        {.name = "backup_at",                                                                      \
         .type = CONFIG_STRING,                                                                    \
         .max = 5,                                                                                 \
         .preset = "03:30",                                                                        \
         .sentence = "每天自动备份的时刻（北京时间 HH:MM）"},                                      \
        {.name = "backup_keep",                                                                    \
         .type = CONFIG_INTEGER,                                                                   \
         .min = 1,                                                                                 \
         .max = BACKUP_KEEP_MAX,                                                                   \
         .preset = "14",                                                                           \
         .sentence = "backup_folder 中保留的最新备份数量"}

/* Reads the public keys for encrypting backups from the named setting, such as `backup_keys`.
 * Leaves out->vault unset. Returns GZ_MALFORMED with an error line in *why. */
enum gz_err backup_read_public_keys(const struct config *c, const char *setting,
                                    struct envelope_recipients *out, struct buf *why);

struct backup_settings {
    struct envelope_recipients decryption_public_keys;
    int                        start_minute_of_day;
};
/* Reads the backup keys and the daily backup time. Returns GZ_MALFORMED with an error line in
 * *why. */
enum gz_err backup_read_settings(const struct config *c, struct backup_settings *out,
                                 struct buf *why);
