#include "process/backup_config.h"

#include "base/refusal.h"
#include "base/time.h"

enum gz_err backup_read_public_keys(const struct config *c, const char *setting,
                                    struct envelope_recipients *out, struct buf *why)
{
    *out = (struct envelope_recipients){0};
    for (size_t i = 0; i < config_count(c, setting); i++) {
        const enum gz_err e =
            envelope_recipients_add(out, bytes_str(config_text_at(c, setting, i)));
        if (e == GZ_OK) continue;
        return refusef(why, GZ_MALFORMED, "%s 第 %zu 项%s\n", setting, i + 1,
                       e == GZ_CONFLICT ? "与前面的一项是同一把公钥"
                                        : "不是备份公钥 (keygen --purpose backup 的输出)");
    }
    return GZ_OK;
}

enum gz_err backup_read_settings(const struct config *c, struct backup_settings *out,
                                 struct buf *why)
{
    TRY(backup_read_public_keys(c, "backup_keys", &out->decryption_public_keys, why));
    if (time_minute_decode(bytes_str(config_text(c, "backup_at")), &out->start_minute_of_day) !=
        GZ_OK)
        return refuse(why, GZ_MALFORMED, "backup_at 须为 HH:MM，如 03:30\n");
    if (config_text(c, "backup_folder")[0] == 0 || out->decryption_public_keys.keys_n > 0)
        return GZ_OK;
    return refuse(
        why, GZ_MALFORMED,
        "配置 backup_folder 时须同时配置 backup_keys (guzheng keygen --purpose backup)\n");
}
