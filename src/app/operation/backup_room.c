#include "app/operation/backup_room.h"

#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "app/operation/backup_archive.h"
#include "compliance/metric_alarm_thresholds.h"
#include "host/disk_room.h"
#include "host/host.h"

static bool would_spares_make_room(const struct backup_shelf *shelf, const struct backup_spares *s)
{
    struct statvfs disk;
    return statvfs(shelf->folder, &disk) == 0 &&
           (uint64_t)disk.f_bavail * disk.f_frsize + s->bytes >=
               s->newest_backup_bytes + BACKUP_RESERVE;
}

bool backup_room_remove_oldest(const struct backup_shelf *shelf)
{
    struct backup_spares spares;
    if (backup_find_spares(shelf, &spares) != GZ_OK || spares.oldest[0] == 0 ||
        !would_spares_make_room(shelf, &spares) || unlink(spares.oldest) != 0)
        return false;
    log_line(LOG_WARNING, "backup", "removed for lack of room file=%s",
             strrchr(spares.oldest, '/') + 1);
    return true;
}

/* If other files have filled the disk so far that the intake stays stopped, backups go in vain. */
static bool do_spares_crowd_data(const struct backup_shelf *shelf)
{
    struct backup_spares spares;
    struct statvfs       disk;
    if (backup_find_spares(shelf, &spares) != GZ_OK || statvfs(shelf->folder, &disk) != 0)
        return false;
    const enum alarm_level without_them =
        metric_disk_space_alarm_level((uint64_t)disk.f_bavail * disk.f_frsize + spares.bytes,
                                      (uint64_t)disk.f_blocks * disk.f_frsize);
    return without_them != ALARM_RED &&
           disk_would_be_full(shelf->folder, spares.newest_backup_bytes);
}

void backup_room_keep_for_data(const struct backup_shelf *shelf)
{
    while (do_spares_crowd_data(shelf))
        if (!backup_room_remove_oldest(shelf)) return;
}
