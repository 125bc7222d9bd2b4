#include "app/operation/outdated_database_check.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "host/file.h"

#define PROGRESS_FILE ".progress"
#define POSITION_FILE ".position"
#define WAIVER_FILE   "restored"
enum { FILE_MODE = 0600, PROGRESS_SIZE = 16 };

static enum gz_err open_file_in_folder(const char *folder, const char *name, int flags, int *fd)
{
    char path[PATH_MAX];
    TRY(path_join(folder, name, path, sizeof path));
    return file_open(path, flags | O_NOFOLLOW | O_NONBLOCK, FILE_MODE, fd);
}

enum gz_err open_file_of_highest_db_row_ids(const char *folder, int *fd)
{
    TRY(open_file_in_folder(folder, PROGRESS_FILE, O_WRONLY | O_CREAT, fd));
    copy_file_owner_if_root(*fd, folder);
    return GZ_OK;
}

enum gz_err write_highest_db_row_ids_to_file(int fd, struct db_highest_row_ids p)
{
    uint8_t wire[PROGRESS_SIZE];
    write_be64(wire, p.record_id);
    write_be64(wire + 8, p.audit_id);
    return file_write_all(fd, wire, sizeof wire, 0);
}

bool database_is_older_than_backup_journal(const char               *folder,
                                           struct db_highest_row_ids database_ids)
{
    DEFER(file_close) int fd = -1;
    uint8_t               wire[PROGRESS_SIZE];
    return open_file_in_folder(folder, PROGRESS_FILE, O_RDONLY, &fd) == GZ_OK &&
           file_read_all(fd, wire, sizeof wire, 0) == GZ_OK &&
           (read_be64(wire) > database_ids.record_id ||
            read_be64(wire + 8) > database_ids.audit_id);
}

enum gz_err write_committed_journal_file_number(const char *folder, uint64_t journal_file_number)
{
    DEFER(file_close) int fd = -1;
    uint8_t               wire[sizeof journal_file_number];
    write_be64(wire, journal_file_number);
    TRY(open_file_in_folder(folder, POSITION_FILE, O_WRONLY | O_CREAT, &fd));
    copy_file_owner_if_root(fd, folder);
    TRY(file_write_all(fd, wire, sizeof wire, 0));
    return file_sync(fd);
}

uint64_t read_committed_journal_file_number(const char *journal_folder)
{
    DEFER(file_close) int fd = -1;
    uint8_t               wire[sizeof(uint64_t)];
    const bool            is_read =
        open_file_in_folder(journal_folder, POSITION_FILE, O_RDONLY, &fd) == GZ_OK &&
        file_read_all(fd, wire, sizeof wire, 0) == GZ_OK;
    return is_read ? read_be64(wire) : 0;
}

enum gz_err outdated_db_check_suspend(const struct backup_journal_state_dir *h)
{
    DEFER(file_close) int fd = -1;
    TRY(open_file_in_folder(h->folder, WAIVER_FILE, O_WRONLY | O_CREAT, &fd));
    copy_file_owner_if_root(fd, h->folder);
    return folder_sync(h->folder);
}

bool outdated_db_check_is_suspended(const struct backup_journal_state_dir *h)
{
    char path[PATH_MAX];
    return path_join(h->folder, WAIVER_FILE, path, sizeof path) == GZ_OK && access(path, F_OK) == 0;
}

enum gz_err outdated_db_check_resume(const struct backup_journal_state_dir *h)
{
    char path[PATH_MAX];
    TRY(path_join(h->folder, WAIVER_FILE, path, sizeof path));
    return unlink(path) == 0 || errno == ENOENT ? GZ_OK : GZ_IO;
}
