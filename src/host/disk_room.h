/* Monitors the free space on the disks that this process writes to. It sets the metrics and the
 * disk_full alarm, and decides whether new records may still be accepted. Thread-safe. */
#pragma once
#include <stdint.h>

#include "base/err.h"

enum { DISK_PLACES_MAX = 8 };

/* Adds a data folder or file to the paths whose free disk space is monitored. `name` is the setting
 * that configures the path. Both strings must stay valid until disk_space_unwatch_all. */
void disk_space_watch_path(const char *name, const char *path);
void disk_space_unwatch_all(void);
/* Measures all registered paths. Each file system is reported once, under its first registered
 * name. */
void disk_space_measure_all(void);
/* Returns false while a registered disk is so full that its alarm is at the most severe (red)
 * level. In that state every call measures again, so the intake of records resumes as soon as space
 * is freed. Otherwise a call costs one atomic read. */
bool disk_has_room(void);
/* Measures anew, and returns whether a full disk is the cause of the error `e`. */
bool disk_is_full_and_explains(enum gz_err e);
#define DISK_IS_FULL "磁盘空间不足，暂无法登记：请运维人员释放空间后重试"
/* Returns whether writing `bytes` more would leave the disk of `path` so full that its alarm
 * reaches the most severe (red) level. */
bool disk_would_be_full(const char *path, uint64_t bytes);
/* Updates the free-space alarm and metrics for a path such as the backup folder, which may be on
 * another machine and slow to respond. A full disk there must never stop the server from accepting
 * records. */
void disk_space_measure_path(const char *name, const char *path);
