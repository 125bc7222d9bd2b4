#include "store/db/deferred_sync.h"

#include <fcntl.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "store/db/db_follower.h"

enum { PATH_SIZE = 4096 };

static enum gz_err open_log(const char *path, int *fd)
{
    char log[PATH_SIZE];
    if ((size_t)snprintf(log, sizeof log, "%s-wal", path) >= sizeof log) return GZ_IO;
    return file_open(log, O_RDONLY, 0, fd);
}

void deferred_sync_forget_cached(const char *path)
{
    DEFER(file_close) int log = -1;
    if (open_log(path, &log) == GZ_OK && file_sync(log) == GZ_OK)
        (void)posix_fadvise(log, 0, 0, POSIX_FADV_DONTNEED);
}

/* Its name in the folder is synced too: SQLite does that with a commit that it syncs. */
enum gz_err deferred_sync_open(struct db *db, const char *path)
{
    char        folder[PATH_SIZE];
    const char *slash = strrchr(path, '/');
    (void)snprintf(folder, sizeof folder, "%.*s", slash == NULL ? 1 : (int)(slash - path + 1),
                   slash == NULL ? "." : path);
    TRY(open_log(path, &db->log));
    TRY(folder_sync(folder));
    return file_sync(db->log);
}

void deferred_sync_committed(struct db *db)
{
    write_turn_early(db->turn)->committed++;
}

bool deferred_sync_is_unsure(const struct db *db)
{
    return db->turn != NULL && write_turn_early(db->turn)->is_unsure;
}

static void stop_writing(struct early *e)
{
    if (!atomic_exchange(&e->is_unsure, true))
        alarm_raise(ALARM_DISK_REFUSED, "", "store",
                    "the disk refused a sync: nothing is recorded until a new start");
}

void deferred_sync_judge(struct db *db, int code)
{
    struct early *e = db->turn == NULL ? NULL : write_turn_early(db->turn);
    if (code == SQLITE_IOERR_FSYNC && e != NULL && e->committed != e->synced) stop_writing(e);
}

static enum gz_err sync_early(struct db *db)
{
    struct early  *e = write_turn_early(db->turn);
    const uint64_t committed = e->committed;
    if (e->is_unsure) return GZ_IO;
    if (committed == e->synced) return GZ_OK;
    if (file_sync(db->log) != GZ_OK) stop_writing(e);
    if (e->is_unsure) return GZ_IO;
    e->synced = committed; /* another thread may know of more: it is synced again */
    return GZ_OK;
}

enum gz_err db_sync(struct db *db)
{
    TRY(sync_early(db));
    return db_await_follower(db);
}
