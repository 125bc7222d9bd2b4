/* A folder of PostgreSQL's write-ahead log (WAL), as written by pg_receivewal or a server. The log
 * is split into segments of equal size, each named by 24 hex digits: 8 for its timeline and 16 for
 * its position. The receiver's newest segment ends in ".partial" and is padded with zeros. */
#pragma once
#include <limits.h>

#include "base/bytes.h"
#include "host/folder_list.h"

enum { WAL_NAME_SIZE = 24 + 1 };

bool     wal_name_is_segment(const char *name);
bool     wal_name_is_partial(const char *segment);
uint64_t wal_name_timeline(const char *segment);
/* Returns the log position of the segment's first byte. */
uint64_t wal_name_start_position(const char *segment, uint64_t segment_size);

struct wal_folder {
    char               path[PATH_MAX];
    struct folder_list segments; /* sorted by timeline, then position; the newest is last */
};
/* Releases what the argument owns. Use with DEFER. */
void        wal_folder_fini(struct wal_folder *f);
/* Lists the segments in parent/name. A missing folder has none. May return GZ_IO. */
enum gz_err wal_folder_init(struct wal_folder *f, const char *parent, const char *name);
const char *wal_folder_newest_segment(
    const struct wal_folder
        *f); /* Returns the name of the newest WAL segment, or NULL if the folder has none. */
/* Returns the segment that contains this position, from the latest timeline that has one, or
 * NULL. */
const char *wal_folder_find_segment(const struct wal_folder *f, uint64_t position,
                                    uint64_t segment_size);
/* Whether the segments cover the range from `start`, a segment boundary, up to but excluding
 * `end`. */
bool        wal_folder_covers_range(const struct wal_folder *f, uint64_t start, uint64_t end,
                                    uint64_t segment_size);
/* Removes the segments positioned before `segment`. It never removes the newest, from which
 * pg_receivewal continues. */
enum gz_err wal_folder_drop_older_segments(const struct wal_folder *f, const char *segment);
