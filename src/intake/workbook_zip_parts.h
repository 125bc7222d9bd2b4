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
/* Decompresses a part and subtracts its size from the budget *size_budget. Returns GZ_MISSING if it
 * is absent, GZ_MALFORMED if it is duplicated or fails its checksum, and GZ_LIMIT if its declared
 * size exceeds *size_budget. */
enum gz_err workbook_part_unpack(zip_t *zip, const char *name, size_t *size_budget,
                                 struct buf *out);
