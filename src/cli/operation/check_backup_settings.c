/* Checks the settings for full backups, for the continuous backup between them, and for the people
 * who hold the master keys in escrow. */
#include <errno.h>
#include <sys/stat.h>

#include "base/time.h"
#include "cli/operation/check_paths_and_ports.h"
#include "cli/operation/config_checks_by_process.h"
#include "process/process_journal.h"

static bool has_backup_setting(const struct config_check_context *c, const char *setting)
{
    return config_row_named(c->config, setting) != NULL;
}

static void warn_if_on_data_disk(const struct config_check_context *c, const char *setting)
{
    struct stat there, own;
    if (stat(get_valid_setting_text(c, setting), &there) != 0) return;
    if (stat(get_valid_setting_text(c, "folder"), &own) != 0 && stat(c->path, &own) != 0) return;
    if (there.st_dev == own.st_dev)
        check_report_add_problemf(
            c, CHECK_WARNING, setting,
            "与数据位于同一文件系统，磁盘损坏时将同时丢失：请检查另一台机器的磁盘是否已挂载");
}

/* Checks the backup folder that `setting` names. Returns false if none is configured. */
static bool check_encrypted_backup_folder(const struct config_check_context *c, const char *setting)
{
    if (!has_backup_setting(c, setting) || get_valid_setting_text(c, setting)[0] == 0) return false;
    if (config_count(c->config, "backup_keys") == 0 && !config_is_refused(c->config, "backup_keys"))
        check_report_add_problemf(c, CHECK_ERROR, setting,
                                  "缺少 backup_keys，无法加密写入的内容："
                                  "请填写 guzheng keygen --purpose backup 输出的公钥");
    warn_if_on_data_disk(c, setting);
    check_report_mark_as_checked(c, "备份的目录");
    return true;
}

/* Warns if backup_folder does not exist. That is normal before the first backup, but can also mean
 * that the backup disk is not mounted. */
static void check_backup_folder(const struct config_check_context *c)
{
    struct stat there;
    check_folder_is_creatable(c, "backup_folder");
    if (stat(get_valid_setting_text(c, "backup_folder"), &there) != 0 && errno == ENOENT)
        check_report_add_problemf(
            c, CHECK_WARNING, "backup_folder",
            "目录不存在：首次使用的由进程建立，用过的则不再备份；请检查存放备份的磁盘是否已挂载");
}

static void warn_of_bank_without_backups(const struct config_check_context *c)
{
    if (config_count(c->config, "backup_keys") > 0 || config_is_refused(c->config, "backup_keys"))
        return;
    check_report_add_problemf(
        c, CHECK_WARNING, "backup_folder",
        "未配置备份，磁盘损坏时数据将全部丢失："
        "请停止银行，执行 guzheng recovery-key renew，或按《备份与恢复》配置");
}

static void check_backup_time_setting(const struct config_check_context *c)
{
    int minute = 0;
    if (!config_is_refused(c->config, "backup_at") &&
        time_minute_decode(bytes_str(get_valid_setting_text(c, "backup_at")), &minute) != GZ_OK)
        check_report_add_problemf(c, CHECK_ERROR, "backup_at",
                                  "不是有效的时刻：请写成 HH:MM，如 03:30");
}

static void check_custodian_public_keys(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf why = {0};
    struct keepers             custodians = {0};
    check_report_add_if_error(c, "keeper_keys", process_read_keepers(c->config, &custodians, &why),
                              &why, "请分别填入两名保管人 keygen --purpose backup 的输出");
    if (config_count(c->config, "keeper_keys") > 0) check_report_mark_as_checked(c, "保管人的公钥");
}

void check_backup_settings(const struct config_check_context *c)
{
    DEFER(buf_fini) struct buf why = {0};
    struct envelope_recipients readers;
    if (!has_backup_setting(c, "backup_keys")) return;
    check_report_add_if_error(c, "backup_keys",
                              backup_read_public_keys(c->config, "backup_keys", &readers, &why),
                              &why, "请整行填入 keygen --purpose backup 的输出");
    if (config_count(c->config, "backup_keys") > 0) check_report_mark_as_checked(c, "备份公钥");
    if (check_encrypted_backup_folder(c, "backup_folder")) check_backup_folder(c);
    else if (has_backup_setting(c, "keeper_file_with_backups")) warn_of_bank_without_backups(c);
    if (has_backup_setting(c, "backup_at")) check_backup_time_setting(c);
    if (check_encrypted_backup_folder(c, "journal_folder"))
        check_folder_exists(c, "journal_folder");
    if (has_backup_setting(c, "keeper_keys")) check_custodian_public_keys(c);
}
