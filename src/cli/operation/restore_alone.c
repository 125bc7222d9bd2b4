#include "cli/operation/restore_alone.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/operation/backup_file_plan.h"
#include "app/operation/backup_postgres_cluster.h"
#include "app/operation/backup_status_file.h"
#include "base/refusal.h"
#include "cli/operation/init_recovery_keys.h"
#include "host/file.h"
#include "host/json_type_conversions.h"
#include "process/process_store.h"
#include "vault/keeper_file.h"

/* Returns NULL for the backup of anything but a bank alone. */
static struct config *read_config_of_bank_alone(const char *folder, const struct backup_reader *b)
{
    DEFER(buf_fini) struct buf unheard = {0};
    struct config             *config = NULL;
    char                       path[BACKUP_PATH_SIZE];
    if (b->label.role != BACKUP_BANK ||
        path_join(folder, BACKUP_CONFIG_FILE, path, sizeof path) != GZ_OK ||
        config_read(path, bank_config, bank_config_n, &config, &unheard) != GZ_OK)
        return NULL;
    if (!process_is_set(config, "keeper_file_with_backups")) config_free(&config);
    return config;
}

/* The master keys would land in the service's folder, and belong to root. */
static bool is_root_restoring_for_service(const json_t *manifest)
{
    struct stat st;
    return geteuid() == 0 && json_member_is(manifest, "home", INIT_BANK_FOLDER) &&
           stat(INIT_STATE_FOLDER, &st) == 0 && st.st_uid != 0;
}

static enum gz_err recover_master_keys(const char *folder, const struct config *config,
                                       const struct unwrap_key *key, struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    const struct master_source masters[SIDES] = {process_master_source(config, SIDE_BUSINESS),
                                                 process_master_source(config, SIDE_IDENTITY)};
    if (!keeper_file_is_in(folder))
        return refuse(why, GZ_MISSING,
                      "该备份由旧版本生成，不含主密钥：请把原备份目录中的 " KEEPER_FILE
                      " 与它放在同一目录，再恢复");
    TRY(process_open_store(config, DB_MIGRATE, &db, why));
    return keeper_file_recover(folder, key, db, masters, why);
}

/* The package's own folder is no mount point, so a new host may simply make it. */
static enum gz_err let_backups_resume(const struct config *config)
{
    if (strcmp(config_text(config, "backup_folder"), INIT_BACKUP_FOLDER) != 0) return GZ_OK;
    return backup_state_write(config_text(config, "folder"), &(struct backup_state){0});
}

/* The restored bank backs up at once, so a newer backup would no longer be the newest. */
static void find_newer_backup(const struct config *config, const struct backup_label *restored,
                              char out[BACKUP_PATH_SIZE])
{
    char own_name[BACKUP_NAME_SIZE];
    backup_file_name(restored, own_name);
    if (backup_find_newest(config_text(config, "backup_folder"), restored, out) != GZ_OK ||
        strcmp(strrchr(out, '/') + 1, own_name) <= 0)
        out[0] = 0;
}

/* A stray copy of the master keys would outlive the next destruction of a loan. */
static enum gz_err remove_escrow_file(const char *folder)
{
    char path[BACKUP_PATH_SIZE];
    TRY(path_join(folder, KEEPER_FILE, path, sizeof path));
    return folder_remove(path);
}

enum gz_err restore_alone_finish(void *ctx, const struct restored_backup *r,
                                 const struct unwrap_key *key, struct buf *why)
{
    struct restore_alone             *a = ctx;
    DEFER(config_free) struct config *config = read_config_of_bank_alone(a->folder, &r->backup);
    DEFER(buf_fini) struct buf        unheard = {0};
    if (config == NULL && !a->is_for_service) return remove_escrow_file(a->folder);
    /* The master keys are checked against the database, whose server is yet to be started. */
    const bool is_on_postgres = backup_manifest_postgres_info(r->backup.manifest) != NULL;
    if (a->is_for_service && (config == NULL || is_on_postgres))
        return refuse(why, GZ_MALFORMED,
                      "这不是单独启动的银行的备份，或其数据库是 PostgreSQL："
                      "请用 --folder 给出目录，按《备份与恢复》操作");
    if (a->is_for_service) {
        TRY(recover_master_keys(a->folder, config, key, why));
        a->has_master_keys = true;
    } else if (is_root_restoring_for_service(r->backup.manifest)) {
        puts("注意：以 root 恢复到 --folder 的，服务无法使用，只能用于查看。"
             "要恢复银行，请去掉 --folder，加上 --by 姓名");
    } else if (!is_on_postgres)
        a->has_master_keys = recover_master_keys(a->folder, config, key, &unheard) == GZ_OK;
    if (a->has_master_keys) TRY(remove_escrow_file(a->folder));
    a->keeps_escrow_file = keeper_file_is_in(a->folder);
    find_newer_backup(config, &r->backup.label, a->newer_backup);
    return let_backups_resume(config);
}
