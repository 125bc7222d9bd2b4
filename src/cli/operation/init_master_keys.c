#include "cli/operation/init_master_keys.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/init_template.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_type_conversions.h"
#include "host/sdf_key.h"
#include "host/stream.h"
#include "vault/master.h"

static const struct master_key_setting_names {
    const char *option, *file, *setting, *file_value_name, *device_purpose;
} master_key_names[] = {
    {"keys", "master.key", "master_key", "master_key_file", "master"},
    {"identity-keys", "identity-master.key", "identity_master_key", "identity_master_key_file",
     "identity_master"},
};

/* Checks the master key folder that an option names. A missing folder is never created: if its disk
 * is not mounted, the key would land on the local disk. */
static enum gz_err check_master_key_folder(struct init_transaction *r, const char *option,
                                           json_t *values)
{
    const char *given = json_member_str(values, option);
    char        real[PATH_MAX];
    struct stat st;
    if (given[0] == 0) return GZ_OK;
    if (realpath(given, real) == NULL || stat(real, &st) != 0 || !S_ISDIR(st.st_mode))
        return init_print_error(r, "--%s %s 不是已有的目录：请先挂载存储并建立该目录", option,
                                given);
    if (access(real, W_OK | X_OK) != 0)
        return init_print_error(r, "--%s %s 不能写：该目录须属于运行进程的用户", option, given);
    size_t n = strlen(given);
    while (n > 1 && given[n - 1] == '/') n--;
    return json_put(values, option, given[0] == '/' ? json_stringn(given, n) : json_string(real));
}

enum gz_err init_master_keys_check_folders(struct init_transaction *r, json_t *values)
{
    for (size_t i = 0; i < COUNT_OF(master_key_names); i++)
        TRY(check_master_key_folder(r, master_key_names[i].option, values));
    return GZ_OK;
}

static enum gz_err write_master_key_file(struct init_transaction *r, const struct master_source *s,
                                         bool has_data)
{
    DEFER(buf_fini) struct buf why = {0};
    struct stat                st;
    const char                *path = s->path;
    if (lstat(path, &st) == 0) {
        if (s->device != NULL && !sdf_key_is_file(path))
            return init_print_error(r, "已有的主密钥 %s 未由密码设备保护：请另选目录", path);
        fprintf(stderr, "guzheng %s: 主密钥 %s 已存在，沿用\n", r->command, path);
        return GZ_OK;
    }
    if (has_data) return init_print_error(r, "已有数据库，但缺少主密钥 %s：请放回原主密钥", path);
    const enum gz_err e = master_create(s, &why);
    if (s->device != NULL) stream_write(stderr, &why);
    if (e != GZ_CONFLICT) TRY(init_track_path_for_rollback(r, path));
    return e == GZ_OK ? e : init_print_error(r, "无法写入主密钥 %s：%s", path, error_text(e));
}

enum gz_err init_master_keys_create(struct init_transaction *r, const struct master_key_setup *m,
                                    json_t *values)
{
    char        packaged[INIT_PATH_SIZE], path[INIT_PATH_SIZE];
    const char *folder = m->config_folder;
    const char *device = json_string_value(json_object_get(values, "device"));
    if (device != NULL)
        TRY(json_put(values, "master_device", quote_value_for_yaml(json_string(device))));
    TRY(init_master_keys_check_folders(r, values));
    TRY(path_join(INIT_MASTER_FOLDER, m->process_type, packaged, sizeof packaged));
    if (json_object_get(values, "packaged") != NULL) folder = packaged;
    for (size_t i = 0; i < COUNT_OF(master_key_names); i++) {
        const struct master_key_setting_names *names = &master_key_names[i];
        const char                            *given = json_member_str(values, names->option);
        /* Use the folder given on the command line. Without one, keep the previous key's folder, or
         * the default for the first key. */
        if (given[0] != 0) folder = given;
        TRY(init_make_folder(r, folder, INIT_PRIVATE));
        TRY(path_join(folder, names->file, path, sizeof path));
        const struct master_source source = {
            .path = path, .device = device, .device_purpose = names->device_purpose};
        TRY(write_master_key_file(r, &source, m->has_database));
        TRY(json_put(values, names->file_value_name, json_string_nocheck(path)));
        json_t    *setting = json_string(folder == m->config_folder ? names->file : path);
        const bool is_plain = folder == m->config_folder || folder == packaged;
        TRY(json_put(values, names->setting, is_plain ? setting : quote_value_for_yaml(setting)));
    }
    return GZ_OK;
}
