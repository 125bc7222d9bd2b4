/* What a configuration says of backups, their journal and the keepers of the master keys. */
#include <errno.h>
#include <sys/stat.h>

#include "base/time.h"
#include "cli/operation/check_places.h"
#include "cli/operation/check_roles.h"
#include "process/process_journal.h"

static bool has_row(const struct check *c, const char *row)
{
    return config_row_named(c->config, row) != NULL;
}

static void check_other_disk(const struct check *c, const char *row)
{
    struct stat there, own;
    if (stat(check_text(c, row), &there) != 0) return;
    if (stat(check_text(c, "folder"), &own) != 0 && stat(c->path, &own) != 0) return;
    if (there.st_dev == own.st_dev)
        check_say(c, CHECK_WARNING, row,
                  "与数据在同一个文件系统上，磁盘坏了会一起丢失：请看另一台机器的磁盘是否已经挂载");
}

/* Is it given? */
static bool check_sealed_folder(const struct check *c, const char *row)
{
    if (!has_row(c, row) || check_text(c, row)[0] == 0) return false;
    if (config_count(c->config, "backup_keys") == 0 && !config_is_refused(c->config, "backup_keys"))
        check_say(
            c, CHECK_DEFECT, row,
            "没有 backup_keys，写入的内容无从加密：请填写 guzheng keygen --purpose backup 输出的公钥");
    check_other_disk(c, row);
    check_note_done(c, "备份的目录");
    return true;
}

/* The process makes it where it is missing, which is also how a disk looks that is not mounted. */
static void check_shelf(const struct check *c)
{
    struct stat there;
    check_folder(c, "backup_folder");
    if (stat(check_text(c, "backup_folder"), &there) != 0 && errno == ENOENT)
        check_say(c, CHECK_WARNING, "backup_folder",
                  "目录还不存在，进程会自己建立：请看存放备份的磁盘是否已经挂载");
}

static void check_backup_minute(const struct check *c)
{
    int minute = 0;
    if (!config_is_refused(c->config, "backup_at") &&
        time_minute_decode(bytes_str(check_text(c, "backup_at")), &minute) != GZ_OK)
        check_say(c, CHECK_DEFECT, "backup_at", "不是一天里的时刻：请写成 HH:MM，如 03:30");
}

static void check_keepers(const struct check *c)
{
    DEFER(buf_fini) struct buf why = {0};
    struct keepers             keepers = {0};
    check_take_error(c, "keeper_keys", process_read_keepers(c->config, &keepers, &why), &why,
                     "请照两人各自的 keygen --purpose backup 的输出抄入");
    if (config_count(c->config, "keeper_keys") > 0) check_note_done(c, "保管人的公钥");
}

void check_backups(const struct check *c)
{
    DEFER(buf_fini) struct buf why = {0};
    struct envelope_readers    readers;
    if (!has_row(c, "backup_keys")) return;
    check_take_error(c, "backup_keys", backup_read_keys(c->config, "backup_keys", &readers, &why),
                     &why, "请照 keygen --purpose backup 的输出整行抄入");
    if (config_count(c->config, "backup_keys") > 0) check_note_done(c, "备份公钥");
    if (check_sealed_folder(c, "backup_folder")) check_shelf(c);
    if (has_row(c, "backup_at")) check_backup_minute(c);
    if (check_sealed_folder(c, "journal_folder")) check_present_folder(c, "journal_folder");
    if (has_row(c, "keeper_keys")) check_keepers(c);
}
