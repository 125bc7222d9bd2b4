#include "process/move_restored_data_to_shared_folder.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/operation/journal.h"
#include "base/refusal.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "litigation/reference_data.h"
#include "log/comeback.h"
#include "process/pair_config.h"

enum { FOLDER_MODE = 0700, FILE_MODE = 0600, PIECE = 64 * 1024 };

static enum gz_err copy_uploaded_file(const char *from, const char *to, uint64_t size)
{
    DEFER(file_close) int source = -1, copy = -1;
    char                  beside[PATH_MAX];
    uint8_t               piece[PIECE];
    TRY(file_beside(to, beside, sizeof beside));
    TRY(file_open(from, O_RDONLY, 0, &source));
    TRY(file_open(beside, O_WRONLY | O_CREAT | O_EXCL, FILE_MODE, &copy));
    copy_file_owner_if_root(copy, from);
    for (uint64_t at = 0; at < size; at += PIECE) {
        const size_t n = size - at < PIECE ? (size_t)(size - at) : PIECE;
        TRY(file_read_all(source, piece, n, at));
        TRY(file_write_all(copy, piece, n, at));
    }
    TRY(file_sync(copy));
    return file_rename(beside, to);
}

static int is_not_dot_entry(const struct dirent *e)
{
    return strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0;
}

/* Copies a file or folder. Files that the shared folder already has are kept. */
static enum gz_err copy_uploads_recursively(const char *from, const char *to)
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    DEFER(file_close) int                      folder = -1;
    char                                       from_below[PATH_MAX], to_below[PATH_MAX];
    struct stat                                s;
    if (lstat(from, &s) != 0) return GZ_IO;
    if (!S_ISDIR(s.st_mode))
        return access(to, F_OK) == 0 ? GZ_OK : copy_uploaded_file(from, to, (uint64_t)s.st_size);
    TRY(folder_make(to, FOLDER_MODE));
    TRY(file_open(to, O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, &folder));
    copy_file_owner_if_root(folder, from);
    TRY(folder_list_read(from, is_not_dot_entry, &list));
    for (int i = 0; i < list.n; i++) {
        TRY(path_join(from, list.entries[i]->d_name, from_below, sizeof from_below));
        TRY(path_join(to, list.entries[i]->d_name, to_below, sizeof to_below));
        TRY(copy_uploads_recursively(from_below, to_below));
    }
    return folder_sync(to);
}

static enum gz_err move_uploads_to_shared_folder(const struct config *c)
{
    char from[PATH_MAX], to[PATH_MAX];
    TRY(path_join(config_text(c, "folder"), "handed-in", from, sizeof from));
    TRY(path_join(pair_state_folder(c), "handed-in", to, sizeof to));
    if (access(from, F_OK) != 0) return GZ_OK;
    TRY(copy_uploads_recursively(from, to));
    TRY(backup_journal_request_data_folder_scan(config_text(c, "database")));
    return folder_remove(from);
}

static enum gz_err move_reference_data_to_shared_folder(const struct config *c)
{
    char from[PATH_MAX], to[PATH_MAX];
    TRY(path_join(config_text(c, "folder"), REFERENCE_DATA_FILE, from, sizeof from));
    TRY(path_join(pair_state_folder(c), REFERENCE_DATA_FILE, to, sizeof to));
    if (access(from, F_OK) != 0) return GZ_OK;
    TRY(copy_uploads_recursively(from, to));
    TRY(folder_sync(pair_state_folder(c)));
    return unlink(from) == 0 ? GZ_OK : GZ_IO;
}

static enum gz_err move_restore_state_to_shared_folder(const struct config *c)
{
    struct comeback restored;
    TRY(comeback_read(config_text(c, "folder"), &restored));
    if (!comeback_waits(&restored)) return GZ_OK;
    TRY(comeback_record_backup_restore(pair_state_folder(c)));
    return comeback_clear_restore_state(config_text(c, "folder"));
}

enum gz_err pair_move_restored_data_to_shared_folder(const struct config *c, struct buf *why)
{
    struct stat own, shared;
    if (!pair_is_configured(c)) return GZ_OK;
    if (stat(pair_state_folder(c), &shared) != 0)
        return refusef(why, GZ_IO, "共享目录 (shared_folder) %s 无法访问：请先挂载\n",
                       pair_state_folder(c));
    /* There is nothing to move if the local data folder is missing or is the shared folder itself.
     * The server refuses the latter configuration, but a command-line tool skips that check. */
    if (stat(config_text(c, "folder"), &own) != 0 ||
        (own.st_dev == shared.st_dev && own.st_ino == shared.st_ino))
        return GZ_OK;
    if (move_uploads_to_shared_folder(c) == GZ_OK &&
        move_reference_data_to_shared_folder(c) == GZ_OK &&
        move_restore_state_to_shared_folder(c) == GZ_OK)
        return GZ_OK;
    return refusef(why, GZ_IO,
                   "恢复出的文件无法移入共享目录 (shared_folder) %s：请检查权限与剩余空间\n",
                   pair_state_folder(c));
}
