#include "process/store_engine.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/file.h>
#include <unistd.h>

#include "app/operation/backup_journal_state.h"
#include "base/refusal.h"
#include "host/file.h"

enum { NOTE_SIZE = 16, NOTE_MODE = 0600, FOLDER_MODE = 0700 };

static const char *const names[] = {[STORE_SQLITE] = "sqlite", [STORE_POSTGRES] = "postgres"};

enum store_engine store_engine_decode(struct bytes word)
{
    if (bytes_eq(word, bytes_str(names[STORE_SQLITE]))) return STORE_SQLITE;
    return bytes_eq(word, bytes_str(names[STORE_POSTGRES])) ? STORE_POSTGRES : STORE_NOWHERE;
}

enum store_engine store_engine_configured(const struct config *c)
{
    return config_text(c, "database_url")[0] != 0 ? STORE_POSTGRES : STORE_SQLITE;
}

enum gz_err store_engine_find(const struct config *c, enum store_engine *out, struct buf *why)
{
    DEFER(buf_fini) struct buf note = {0};
    char                       path[PATH_MAX];
    TRY(path_join(config_text(c, "folder"), STORE_ENGINE_FILE, path, sizeof path));
    if (access(path, F_OK) != 0 && errno != EIO) {
        *out = access(config_text(c, "database"), F_OK) == 0 ? STORE_SQLITE : STORE_NOWHERE;
        return GZ_OK;
    }
    if (file_read(path, NOTE_SIZE, &note) != GZ_OK) note.n = 0;
    *out = store_engine_decode((struct bytes){note.p, bytes_find(buf_bytes(&note), '\n')});
    if (*out != STORE_NOWHERE) return GZ_OK;
    return refusef(why, GZ_CONFLICT,
                   "%s 无法读取或已损坏：请改正属主，或写入数据当前所在的 sqlite 或 postgres\n",
                   path);
}

enum gz_err store_engine_check(const struct config *c, enum store_engine *out, struct buf *why)
{
    TRY(store_engine_find(c, out, why));
    if (*out == STORE_NOWHERE || *out == store_engine_configured(c)) return GZ_OK;
    return refusef(
        why, GZ_CONFLICT,
        *out == STORE_SQLITE
            ? "数据在 SQLite 中，但配置了 database_url：请删除该行；如需改用 PostgreSQL，"
              "先执行 guzheng database move --to postgres --config %s\n"
            : "数据在 PostgreSQL 中，但配置缺少 database_url：请恢复该行；如需改回 SQLite，"
              "恢复后执行 guzheng database move --to sqlite --config %s\n",
        config_source(c).path);
}

/* Opens or creates a file and makes the folder's owner its owner, so that a command run as root
 * leaves no file that the service cannot read. */
static enum gz_err open_file_and_chown_to_folder_owner(const char *folder, const char *path,
                                                       int *fd)
{
    TRY(file_open(path, O_RDWR | O_CREAT | O_NOFOLLOW, NOTE_MODE, fd));
    copy_file_owner_if_root(*fd, folder);
    return GZ_OK;
}

static enum gz_err report_unwritable_file(const char *path, struct buf *why)
{
    return refusef(why, GZ_IO, "%s 无法写入：请以运行进程的用户执行，并检查磁盘的空间\n", path);
}

enum gz_err store_engine_note(const struct config *c, enum store_engine engine, struct buf *why)
{
    DEFER(file_close) int fd = -1;
    const char           *folder = config_text(c, "folder");
    char                  path[PATH_MAX], note[NOTE_SIZE];
    (void)snprintf(note, sizeof note, "%s\n", names[engine]);
    TRY(path_join(folder, STORE_ENGINE_FILE, path, sizeof path));
    enum gz_err e = folder_make(folder, FOLDER_MODE);
    if (e == GZ_OK) e = file_replace(path, bytes_str(note), NOTE_MODE);
    if (e == GZ_OK) e = open_file_and_chown_to_folder_owner(folder, path, &fd);
    return e == GZ_OK ? GZ_OK : report_unwritable_file(path, why);
}

enum gz_err store_engine_lock(const struct config *c, enum store_lock_mode use, struct buf *why)
{
    const char *folder = config_text(c, "folder");
    char        path[PATH_MAX];
    int         fd = -1;
    /* Before the first start the data folder does not exist, so there is no database to lock. */
    if (access(folder, F_OK) != 0) return GZ_OK;
    TRY(path_join(folder, STORE_ENGINE_FILE ".lock", path, sizeof path));
    if (open_file_and_chown_to_folder_owner(folder, path, &fd) != GZ_OK)
        return report_unwritable_file(path, why);
    if (flock(fd, (use == STORE_EXCLUSIVE ? LOCK_EX : LOCK_SH) | LOCK_NB) == 0) return GZ_OK;
    file_close(&fd);
    return refuse(why, GZ_CONFLICT,
                  use == STORE_EXCLUSIVE
                      ? "数据库正在使用：请先停止进程，并等其他命令结束 (in use)\n"
                      : "guzheng database 正在迁移或比对：请等待其结束 (being moved)\n");
}
