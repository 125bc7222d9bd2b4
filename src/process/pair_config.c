#include "process/pair_config.h"

#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

#include "app/operation/backup_file_plan.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/crypto/hash.h"
#include "host/file.h"
#include "host/folder_list.h"

enum { SETTINGS_FILE_MAX = 16 * 1024 * 1024, SETTINGS_DEPTH_MAX = 4, FOLDER_MODE = 0700 };

static bool has_setting(const struct config *c, const char *name)
{
    return config_row_named(c, name) != NULL && config_text(c, name)[0] != 0;
}

bool pair_is_configured(const struct config *c)
{
    return has_setting(c, "shared_folder");
}

const char *pair_state_folder(const struct config *c)
{
    return config_text(c, pair_is_configured(c) ? "shared_folder" : "folder");
}

/* Returns true if `path` is inside the folder. The path itself need not exist yet. */
static bool is_path_within(const char *path, const char *real_folder)
{
    char copy[PATH_MAX], real[PATH_MAX];
    (void)snprintf(copy, sizeof copy, "%s", path);
    if (realpath(path, real) == NULL && realpath(dirname(copy), real) == NULL) return false;
    const size_t n = strlen(real_folder);
    return strncmp(real, real_folder, n) == 0 && (real[n] == '/' || real[n] == 0);
}

/* Resolves the folder that holds the file `path`. Returns false if it does not exist. */
static bool resolve_folder_of(const char *path, char out[PATH_MAX])
{
    char copy[PATH_MAX];
    (void)snprintf(copy, sizeof copy, "%s", path);
    return realpath(dirname(copy), out) != NULL;
}

static bool paths_have_same_parent_folder(const char *path, const char *other)
{
    char folder[PATH_MAX], other_folder[PATH_MAX];
    return resolve_folder_of(path, folder) && resolve_folder_of(other, other_folder) &&
           strcmp(folder, other_folder) == 0;
}

bool is_identity_key_outside_shared_folder(const struct config *c)
{
    char shared[PATH_MAX];
    return realpath(pair_state_folder(c), shared) == NULL ||
           !is_path_within(config_text(c, "identity_master_key"), shared);
}

bool pair_master_keys_share_folder(const struct config *c)
{
    return pair_is_configured(c) &&
           paths_have_same_parent_folder(config_text(c, "master_key"),
                                         config_text(c, "identity_master_key"));
}

/* Checks that the folder of the master key for personal data is accessible and could be shared with
 * the standby machine. Whether it really is shared is checked at run time. */
static enum gz_err check_identity_master_key_folder(const struct config *c, struct buf *why)
{
    const char *key = config_text(c, "identity_master_key");
    char        folder[PATH_MAX];
    if (!resolve_folder_of(key, folder))
        return buf_addf(why, "identity_master_key 所在的目录无法访问（%s）：请先挂载\n", key);
    if (is_identity_key_outside_shared_folder(c) &&
        paths_have_same_parent_folder(key, config_source(c).path))
        return buf_add_str(why, "identity_master_key 须位于两台机器共同挂载的目录，"
                                "备机接管时要用到\n");
    return GZ_OK;
}

enum gz_err pair_check_config(const struct config *c, struct buf *why)
{
    static const char *const needed[] = {"database_url", "object_store_url", "node_url"};
    /* These settings must name paths in the folder that both machines share. `database` is included
     * because the backup's state file is stored next to that path. */
    static const char *const shared[] = {"master_key", "submitted", "database"};
    static const char *const local[] = {"folder", "vault_folder", "identity_folder", "socket"};
    const size_t             before = why->n;
    char                     folder[PATH_MAX];
    if (!pair_is_configured(c)) return GZ_OK;
    for (size_t i = 0; i < COUNT_OF(needed); i++)
        if (!has_setting(c, needed[i])) TRY(buf_addf(why, "主备部署须同时配置 %s\n", needed[i]));
    if (realpath(pair_state_folder(c), folder) == NULL)
        return refusef(why, GZ_MALFORMED, "共享目录 %s 无法访问：请先挂载\n", pair_state_folder(c));
    for (size_t i = 0; i < COUNT_OF(shared); i++)
        if (!is_path_within(config_text(c, shared[i]), folder))
            TRY(buf_addf(why, "%s 须位于 shared_folder 之内，备机接管时要用到\n", shared[i]));
    for (size_t i = 0; i < COUNT_OF(local); i++)
        if (is_path_within(config_text(c, local[i]), folder))
            TRY(buf_addf(why, "%s 须位于本机磁盘，不能在 shared_folder 之内\n", local[i]));
    TRY(check_identity_master_key_folder(c, why));
    return why->n == before ? GZ_OK : GZ_MALFORMED;
}

enum gz_err pair_create_local_inbox_folders(const struct config *c)
{
    static const struct {
        const char *setting, *below;
    } folders[] = {{"inbox", "files"}, {"inbox_done", ""}};
    char path[PATH_MAX], home[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s", config_source(c).path);
    if (realpath(dirname(path), home) == NULL) return GZ_IO;
    for (size_t i = 0; i < COUNT_OF(folders); i++) {
        const char *name = folders[i].setting;
        if (!has_setting(c, name) || !is_path_within(config_text(c, name), home)) continue;
        TRY(path_join(config_text(c, name), folders[i].below, path, sizeof path));
        TRY(folder_make(path, FOLDER_MODE));
    }
    return GZ_OK;
}

bool pair_setting_is_synced_file_path(const struct config *c, const struct config_row *setting)
{
    return setting->type == CONFIG_PATH && has_setting(c, setting->name) &&
           (backup_plan_is_config_file_setting(setting->name) ||
            bytes_ends(bytes_str(setting->name), BYTES_LIT("_file")));
}

static int is_visible_folder_entry(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}

/* Hashes a settings file or folder. An unreadable file counts as absent, because the code that uses
 * the file reports that error. */
static enum gz_err hash_settings_file_or_folder(struct hasher *h, const char *path, int depth)
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    DEFER(wiped_buf_fini) struct buf           content = {0};
    if (folder_list_read(path, is_visible_folder_entry, &list) != GZ_OK &&
        file_read(path, SETTINGS_FILE_MAX, &content) == GZ_OK)
        hasher_add(h, buf_bytes(&content));
    for (int i = 0; i < list.n && depth < SETTINGS_DEPTH_MAX; i++) {
        char below[PATH_MAX];
        hasher_add(h, bytes_str(list.entries[i]->d_name));
        TRY(path_join(path, list.entries[i]->d_name, below, sizeof below));
        TRY(hash_settings_file_or_folder(h, below, depth + 1));
    }
    return GZ_OK;
}

enum gz_err pair_digest_settings(const struct config *c, char *hex_digest)
{
    const struct config_source source = config_source(c);
    struct hasher              h;
    hasher_init(&h, SUITE_GM);
    for (size_t at = 0; at < source.text.n;) {
        const struct bytes rest = bytes_slice(source.text, at, source.text.n);
        const struct bytes line = bytes_slice(rest, 0, bytes_find(rest, '\n'));
        if (!bytes_ends(bytes_slice(line, 0, bytes_find(line, ':')), BYTES_LIT("_port")))
            hasher_add(&h, line);
        at += line.n + 1;
    }
    for (const struct config_row *r = source.rows; r < source.rows + source.rows_n; r++)
        if (pair_setting_is_synced_file_path(c, r))
            TRY(hash_settings_file_or_folder(&h, config_text(c, r->name), 0));
    const struct hash digest = hasher_end(&h);
    text_to_hex(BYTES_OF(digest.b), hex_digest);
    return GZ_OK;
}
