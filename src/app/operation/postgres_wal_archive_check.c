#include "app/operation/postgres_wal_archive_check.h"

#include "app/operation/wal_folder.h"
#include "host/file.h"
#include "store/operation/pg_cluster_status.h"

/* This file holds the name of the newest backup's last WAL segment. */
#define BACKED_FILE "wal-backed"

enum { FILE_MODE = 0600 };

static const struct {
    const char *word, *trouble;
} states[] = {
    [JOURNAL_WAL_UNKNOWN] = {"unknown", "数据库或 journal_folder 无响应，WAL 的接收情况不明"},
    [JOURNAL_WAL_NO_PERMISSION] = {"hidden",
                                   "数据库账号无法查看 WAL 的接收方：请授予其 pg_read_all_stats"},
    [JOURNAL_WAL_NO_RECEIVER] =
        {"no_receiver", "数据库的 WAL 未进入备份流水：请检查流水所在机器上的 guzheng-wal 服务"},
    [JOURNAL_WAL_WRONG_FOLDER] = {"elsewhere",
                                  "收到的 WAL 不在 journal_folder 的 wal 目录中，或无法读取："
                                  "请检查 guzheng-wal 的目录与用户，勿启用压缩"},
    [JOURNAL_WAL_NO_BACKUP] = {"unbacked", "收到的 WAL 与备份不衔接：请运行 guzheng backup"},
    [JOURNAL_WAL_ASYNCHRONOUS] = {"trailing", "数据库未等待另一台机器落盘即确认："
                                              "请检查 synchronous_standby_names 与同步备库"},
    [JOURNAL_WAL_SYNCHRONOUS] = {"synchronous", NULL},
};

const char *wal_archive_state_name(struct wal_archive_status r)
{
    return states[r.state].word;
}

const char *wal_archive_problem_text(struct wal_archive_status r)
{
    return r.state == JOURNAL_WAL_ASYNCHRONOUS && r.has_standby ? NULL : states[r.state].trouble;
}

static enum gz_err read_wal_end_of_newest_backup(const char *journal_folder, uint64_t segment_size,
                                                 uint64_t *out)
{
    DEFER(buf_fini) struct buf name = {0};
    char                       path[PATH_MAX];
    TRY(path_join(journal_folder, BACKED_FILE, path, sizeof path));
    TRY(file_read(path, WAL_NAME_SIZE, &name));
    TRY(buf_add_byte(&name, 0));
    if (!wal_name_is_segment((const char *)name.p)) return GZ_MALFORMED;
    *out = wal_name_start_position((const char *)name.p, segment_size) + segment_size;
    return GZ_OK;
}

static enum wal_archive_state classify_wal_archive_state(const struct pg_replication_status *c,
                                                         const char                         *folder)
{
    DEFER(wal_folder_fini) struct wal_folder wal = {0};
    uint64_t                                 backed = 0;
    if (!c->can_read_statistics) return JOURNAL_WAL_NO_PERMISSION;
    if (c->receiver_wal_position == 0) return JOURNAL_WAL_NO_RECEIVER;
    if (wal_folder_init(&wal, folder, JOURNAL_WAL_FOLDER) != GZ_OK ||
        wal_folder_find_segment(&wal, c->receiver_wal_position - 1, c->segment_size) == NULL)
        return JOURNAL_WAL_WRONG_FOLDER;
    if (read_wal_end_of_newest_backup(folder, c->segment_size, &backed) != GZ_OK ||
        !wal_folder_covers_range(&wal, backed, c->receiver_wal_position, c->segment_size))
        return JOURNAL_WAL_NO_BACKUP;
    return c->waits_for_backup_receiver ? JOURNAL_WAL_SYNCHRONOUS : JOURNAL_WAL_ASYNCHRONOUS;
}

static struct wal_archive_status query_wal_status(struct db *db, const char *journal_folder)
{
    struct pg_replication_status c;
    if (pg_cluster_get_replication(db, &c) != GZ_OK) return (struct wal_archive_status){0};
    return (struct wal_archive_status){classify_wal_archive_state(&c, journal_folder),
                                       c.waits_for_standby};
}

/* A folder listing can miss a WAL segment that is being renamed or removed, so the check is
 * repeated once if a segment seems to be missing. */
struct wal_archive_status wal_archive_check(struct db *db, const char *journal_folder)
{
    const struct wal_archive_status r = query_wal_status(db, journal_folder);
    const bool lacks = r.state == JOURNAL_WAL_WRONG_FOLDER || r.state == JOURNAL_WAL_NO_BACKUP;
    return lacks ? query_wal_status(db, journal_folder) : r;
}

enum gz_err wal_archive_drop_older_segments(const char *journal_folder, const char *segment)
{
    DEFER(wal_folder_fini) struct wal_folder wal = {0};
    char                                     path[PATH_MAX];
    TRY(path_join(journal_folder, BACKED_FILE, path, sizeof path));
    TRY(file_replace(path, bytes_str(segment), FILE_MODE));
    TRY(wal_folder_init(&wal, journal_folder, JOURNAL_WAL_FOLDER));
    return wal_folder_drop_older_segments(&wal, segment);
}
