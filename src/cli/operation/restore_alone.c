#include "cli/operation/restore_alone.h"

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

/* Returns NULL for the backup of anything but a bank alone on SQLite. */
static struct config *read_config_of_bank_alone(const char *folder, const struct backup_reader *b)
{
    DEFER(buf_fini) struct buf unheard = {0};
    struct config             *config = NULL;
    char                       path[BACKUP_PATH_SIZE];
    if (b->label.role != BACKUP_BANK || backup_manifest_postgres_info(b->manifest) != NULL ||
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

enum gz_err restore_alone_finish(void *ctx, const struct restored_backup *r,
                                 const struct unwrap_key *key, struct buf *why)
{
    struct restore_alone             *a = ctx;
    DEFER(config_free) struct config *config = read_config_of_bank_alone(a->folder, &r->backup);
    DEFER(buf_fini) struct buf        unheard = {0};
    if (config == NULL && !a->is_for_service) return GZ_OK;
    if (config == NULL)
        return refuse(why, GZ_MALFORMED,
                      "这不是单独启动的银行的备份：请用 --folder 给出目录，按《备份与恢复》操作");
    if (is_root_restoring_for_service(r->backup.manifest))
        return refuse(why, GZ_DENIED,
                      "以 root 恢复到 --folder 的，服务无法使用：请去掉 --folder，加上 --by 姓名；"
                      "只作试恢复的，请在命令前加上 runuser -u guzheng --");
    const enum gz_err e =
        recover_master_keys(a->folder, config, key, a->is_for_service ? why : &unheard);
    if (a->is_for_service) TRY(e);
    a->has_master_keys = e == GZ_OK;
    return let_backups_resume(config);
}
