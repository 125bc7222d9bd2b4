#include "host/disk_room.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include "base/text.h"
#include "host/alarm.h"
#include "host/metric_registry.h"

static struct {
    pthread_mutex_t lock;
    size_t          n;
    struct {
        const char *name, *path;
    } places[DISK_PLACES_MAX];
    _Atomic bool is_full;
} disks;

void disk_space_watch_path(const char *name, const char *path)
{
    pthread_mutex_lock(&disks.lock);
    assert(disks.n < DISK_PLACES_MAX);
    disks.places[disks.n].name = name;
    disks.places[disks.n++].path = path;
    pthread_mutex_unlock(&disks.lock);
}

void disk_space_unwatch_all(void)
{
    pthread_mutex_lock(&disks.lock);
    disks.n = 0;
    disks.is_full = false;
    pthread_mutex_unlock(&disks.lock);
}

/* GUZHENG_DISK_ENOUGH_MIB sets an amount of free space that raises no alarm. The demo and the tests
 * use it, because they need little space and may run on a nearly full disk. */
static bool has_free_space_declared_enough_by_env(uint64_t free_bytes)
{
    const char *text = getenv("GUZHENG_DISK_ENOUGH_MIB");
    uint64_t    mib = 0;
    return text != NULL && text_to_u64(bytes_str(text), UINT32_MAX, &mib) == GZ_OK &&
           free_bytes >> 20 >= mib;
}

/* Updates a disk's alarm and metrics. A disk that cannot be measured counts as not full, since a
 * write to it will reveal the real error. */
static enum alarm_level measure_disk(const char *name, const char *path)
{
    struct statvfs s;
    if (statvfs(path, &s) != 0) s = (struct statvfs){0};
    const uint64_t         free_bytes = (uint64_t)s.f_bavail * s.f_frsize,
                           total_bytes = (uint64_t)s.f_blocks * s.f_frsize;
    const enum alarm_level level = has_free_space_declared_enough_by_env(free_bytes)
                                       ? ALARM_NONE
                                       : metric_disk_space_alarm_level(free_bytes, total_bytes);
    alarm_set_level(ALARM_DISK_FULL, name, level);
    if (total_bytes == 0) {
        metric_unset(METRIC_DISK_FREE_RATIO, name);
        metric_unset(METRIC_DISK_FREE_BYTES, name);
        return level;
    }
    metric_set(METRIC_DISK_FREE_RATIO, name, metric_share_ppm(free_bytes, total_bytes));
    metric_set(METRIC_DISK_FREE_BYTES, name, (int64_t)free_bytes);
    return level;
}

bool disk_would_be_full(const char *path, uint64_t bytes)
{
    struct statvfs s;
    if (statvfs(path, &s) != 0) return false;
    const uint64_t free_bytes = (uint64_t)s.f_bavail * s.f_frsize;
    return metric_disk_space_alarm_level(free_bytes > bytes ? free_bytes - bytes : 0,
                                         (uint64_t)s.f_blocks * s.f_frsize) == ALARM_RED;
}

void disk_space_measure_path(const char *name, const char *path)
{
    (void)measure_disk(name, path);
}

void disk_space_measure_all(void)
{
    dev_t  seen[DISK_PLACES_MAX];
    size_t seen_n = 0;
    bool   is_full = false;
    pthread_mutex_lock(&disks.lock);
    for (size_t i = 0; i < disks.n; i++) {
        struct stat s;
        size_t      k = 0;
        if (stat(disks.places[i].path, &s) != 0) continue;
        while (k < seen_n && seen[k] != s.st_dev) k++;
        if (k < seen_n) continue;
        seen[seen_n++] = s.st_dev;
        is_full |= measure_disk(disks.places[i].name, disks.places[i].path) == ALARM_RED;
    }
    disks.is_full = is_full;
    pthread_mutex_unlock(&disks.lock);
}

bool disk_is_full_and_explains(enum gz_err e)
{
    if (e != GZ_IO) return false;
    disk_space_measure_all();
    return disks.is_full;
}

bool disk_has_room(void)
{
    if (disks.is_full) disk_space_measure_all();
    return !disks.is_full;
}
