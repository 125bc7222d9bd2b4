/* How much room the disks of this process have: the metrics, the alarm disk_full, and whether
 * intake may go on. Thread-safe. */
#pragma once
#include <stdbool.h>
#include <stdint.h>

enum { DISK_PLACES_MAX = 8 };

/* A folder or file that the process writes its own data to, by the name of its key in the
 * configuration. Both texts live until disk_room_forget. */
void disk_room_add(const char *name, const char *path);
void disk_room_forget(void);
/* Measures them. Of several on one file system the first speaks for all. */
void disk_room_look(void);
/* False while one of them is red. It then measures again, so intake goes on as soon as there is
 * room; otherwise it costs one atomic read. */
bool disk_has_room(void);
/* Would the disk of path be red with so many bytes more on it? */
bool disk_would_be_full(const char *path, uint64_t bytes);
/* Measures a place that stops no intake, such as the folder of the backups, which may be another
 * machine's and slow to answer. */
void disk_room_look_at(const char *name, const char *path);
