#include "app/operation/wal_folder.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "host/file.h"

enum { NAME_DIGITS = WAL_NAME_SIZE - 1, PART_DIGITS = 8 };

/* --- parsing the file names of WAL segments --------------------------------------------------- */

bool wal_name_is_partial(const char *segment)
{
    return strcmp(segment + NAME_DIGITS, ".partial") == 0;
}

bool wal_name_is_segment(const char *name)
{
    return strspn(name, "0123456789ABCDEF") == NAME_DIGITS &&
           (name[NAME_DIGITS] == 0 || wal_name_is_partial(name));
}

static uint64_t parse_segment_name_part(const char *segment, size_t part_index)
{
    char digits[PART_DIGITS + 1] = "";
    memcpy(digits, segment + part_index * PART_DIGITS, PART_DIGITS);
    return strtoull(digits, NULL, 16);
}

uint64_t wal_name_timeline(const char *segment)
{
    return parse_segment_name_part(segment, 0);
}

uint64_t wal_name_start_position(const char *segment, uint64_t segment_size)
{
    return (parse_segment_name_part(segment, 1) << 32) +
           parse_segment_name_part(segment, 2) * segment_size;
}

/* --- listing and pruning the folder's WAL segments -------------------------------------------- */

static int is_segment_entry(const struct dirent *e)
{
    return wal_name_is_segment(e->d_name);
}

enum gz_err wal_folder_init(struct wal_folder *f, const char *parent, const char *name)
{
    TRY(path_join(parent, name, f->path, sizeof f->path));
    const enum gz_err e = folder_list_read(f->path, is_segment_entry, &f->segments);
    return e == GZ_MISSING ? GZ_OK : e;
}

void wal_folder_fini(struct wal_folder *f)
{
    folder_list_fini(&f->segments);
}

const char *wal_folder_newest_segment(const struct wal_folder *f)
{
    return f->segments.n == 0 ? NULL : f->segments.entries[f->segments.n - 1]->d_name;
}

const char *wal_folder_find_segment(const struct wal_folder *f, uint64_t position,
                                    uint64_t segment_size)
{
    for (int i = f->segments.n - 1; i >= 0; i--) {
        const char *name = f->segments.entries[i]->d_name;
        if (wal_name_start_position(name, segment_size) == position - position % segment_size)
            return name;
    }
    return NULL;
}

bool wal_folder_covers_range(const struct wal_folder *f, uint64_t start, uint64_t end,
                             uint64_t segment_size)
{
    for (int i = 0; i < f->segments.n; i++)
        if (wal_name_start_position(f->segments.entries[i]->d_name, segment_size) == start)
            start += segment_size;
    return start >= end;
}

enum gz_err wal_folder_drop_older_segments(const struct wal_folder *f, const char *segment)
{
    char path[PATH_MAX];
    for (int i = 0; i < f->segments.n - 1; i++) {
        const char *name = f->segments.entries[i]->d_name;
        if (memcmp(name + PART_DIGITS, segment + PART_DIGITS, NAME_DIGITS - PART_DIGITS) >= 0)
            continue;
        TRY(path_join(f->path, name, path, sizeof path));
        if (unlink(path) != 0 && errno != ENOENT) return GZ_IO;
    }
    return GZ_OK;
}
