/* Finds and extracts the parts of a workbook's ZIP file (ECMA-376 part 2). Part names are
 * case-insensitive, and relationships give their locations. */
#pragma once
#include <zip.h>

#include "base/buf.h"

enum { WORKBOOK_PATH_SIZE = 256 };

/* Resolves the relative path `target`, found in a relationship of the ZIP member `from`, to a path
 * in the workbook's ZIP file. An empty `from` means the root. */
void workbook_part_resolve_path(const char *from, const char *target, char out[WORKBOOK_PATH_SIZE]);
/* Writes the path of the .rels part that holds the relationships of `part`. */
void workbook_part_build_rels_path(const char *part, char out[WORKBOOK_PATH_SIZE]);

/* A part that is unpacked while it is read, so that reading can end early. */
struct workbook_part {
    zip_file_t *file;
    size_t      left;        /* of its declared size */
    size_t     *size_budget; /* what is read is subtracted from it */
    bool        is_damaged;
};
/* Returns GZ_MISSING if the part is absent, GZ_MALFORMED if it is duplicated, and GZ_LIMIT if its
 * declared size exceeds *size_budget. */
enum gz_err workbook_part_open(zip_t *zip, const char *name, size_t *size_budget,
                               struct workbook_part *out);
/* Reads from a struct workbook_part, as libxml2 wants it: returns the bytes read, or -1. */
int         workbook_part_read(void *part, char *out, int size);
/* Reads the rest. Returns GZ_MALFORMED if the part differs from its size or checksum. */
enum gz_err workbook_part_check_end(struct workbook_part *part);
void        workbook_part_close(struct workbook_part *part);
