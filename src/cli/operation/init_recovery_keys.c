#include "cli/operation/init_recovery_keys.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/beijing.h"
#include "cli/init_template.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "process/device_keys.h"
#include "vault/keeper_file.h"

/* The set-up's rollback must never remove a key that was there before. */
static enum gz_err create_recovery_key(struct init_transaction *r, const char *folder,
                                       const char *name, struct key *out)
{
    char path[INIT_PATH_SIZE];
    if (snprintf(path, sizeof path, "%s/%s.pem", folder, name) >= (int)sizeof path) return GZ_LIMIT;
    if (access(path, F_OK) == 0) return init_print_error(r, "%s 已存在：请先把它移到别处", path);
    TRY(init_track_path_for_rollback(r, path));
    return device_keys_create((struct wanted_key){NULL, SUITE_GM, KEY_BACKUP, bytes_str(name)},
                              path, out);
}

/* The folder has room for one escrow file, so a second bank could never finish a backup there. */
static enum gz_err check_folder_is_no_other_banks(struct init_transaction *r, const char *folder)
{
    if (!keeper_file_is_in(folder)) return GZ_OK;
    return init_print_error(r,
                            "%s 中已有一家银行的备份：要恢复它，请按《备份与恢复》操作；"
                            "新建银行请用 --backups 另选目录",
                            folder);
}

/* A missing folder is never created: if its disk is not mounted, backups would land on this one. */
enum gz_err init_recovery_keys_choose_backup_folder(struct init_transaction   *r,
                                                    const struct init_options *o, json_t *values)
{
    const char *given = json_member_str(o->values, "backups");
    char        real[PATH_MAX];
    if (given[0] != 0) TRY(check_folder_is_no_other_banks(r, given));
    else if (o->uses_package_folders) TRY(check_folder_is_no_other_banks(r, INIT_BACKUP_FOLDER));
    if (given[0] == 0)
        return json_put(values, "backup_folder",
                        json_string(o->uses_package_folders ? INIT_BACKUP_FOLDER : "backups"));
    if (realpath(given, real) == NULL || !init_path_exists(real, ".") || access(real, W_OK) != 0)
        return init_print_error(r,
                                "--backups %s 不是可写的目录：请先挂载磁盘，建立该目录，"
                                "并使其属于运行银行的用户",
                                given);
    return json_put(values, "backup_folder", quote_value_for_yaml(json_string(real)));
}

enum gz_err init_recovery_keys_write_keys(struct init_transaction *r, const char *name,
                                          struct recovery_keys *all, json_t *values)
{
    DEFER(json_unref) json_t *public_keys = json_array();
    char                      path[INIT_PATH_SIZE], numbered[KEY_NAME_MAX + 1];
    *all = (struct recovery_keys){.folder = all->folder, .n = KEEPERS};
    TRY(path_join(all->folder, RECOVERY_KEYS_FOLDER, path, sizeof path));
    TRY(init_make_folder(r, path, INIT_PRIVATE));
    for (size_t i = 0; i < KEEPERS; i++) {
        DEFER(buf_fini) struct buf vkey = {0};
        (void)snprintf(numbered, sizeof numbered, "%s-%zu", name, i + 1);
        TRY(create_recovery_key(r, path, numbered, &all->keys[i].public_key));
        TRY(key_encode(&all->keys[i].public_key, &vkey));
        TRY(json_append(public_keys, json_of_bytes(buf_bytes(&vkey))));
        all->keys[i].made_on = date_in_beijing(clock_now());
    }
    return json_put(values, "recovery_keys", quote_value_for_yaml(json_incref(public_keys)));
}

enum gz_err init_recovery_keys_create(struct init_transaction *r, const char *bank_folder,
                                      json_t *values)
{
    struct recovery_keys all = {.folder = bank_folder};
    char                 path[INIT_PATH_SIZE];
    TRY(init_recovery_keys_write_keys(r, "recovery", &all, values));
    TRY(path_join(bank_folder, RECOVERY_KEYS_FILE, path, sizeof path));
    TRY(init_track_path_for_rollback(r, path));
    return recovery_keys_write(&all);
}
