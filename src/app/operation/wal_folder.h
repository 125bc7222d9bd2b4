/* A folder of PostgreSQL's write-ahead log, as pg_receivewal or a server has written it. The log is
 * cut into segments of one size, each named by 24 hexadecimal digits: 8 of its timeline, 16 of its
 * place. The receiver's newest ends in ".partial", and is filled up with zeros. */
#pragma once
#include <limits.h>

#include "base/bytes.h"
#include "host/folder_list.h"

enum { WAL_NAME_SIZE = 24 + 1 };

bool     wal_name_is_segment(const char *name);
bool     wal_name_is_partial(const char *segment);
uint64_t wal_name_timeline(const char *segment);
/* The position of its first byte in the log. */
uint64_t wal_name_start(const char *segment, uint64_t segment_size);

struct wal_folder {
    char               path[PATH_MAX];
    struct folder_list segments; /* by timeline, then by place: the newest is the last */
};
void        wal_folder_fini(struct wal_folder *f); /* for DEFER */
/* Lists parent/name; one that is not there has no segments. GZ_IO. */
enum gz_err wal_folder_init(struct wal_folder *f, const char *parent, const char *name);
const char *wal_folder_newest(const struct wal_folder *f); /* NULL: it has none */
/* The segment with this position, of the latest timeline that has one; or NULL. */
const char *wal_folder_find(const struct wal_folder *f, uint64_t position, uint64_t segment_size);
/* Is there a segment for each position from `start`, where one begins, to before `end`? */
bool        wal_folder_covers(const struct wal_folder *f, uint64_t start, uint64_t end,
                              uint64_t segment_size);
/* Removes those of an earlier place, but never the newest: the receiver goes on from that. */
enum gz_err wal_folder_drop_before(const struct wal_folder *f, const char *segment);
