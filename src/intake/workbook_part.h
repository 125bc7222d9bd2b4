/* The parts of a workbook in its ZIP file, by the rules of ECMA-376 part 2: names have no case, and
 * relations say where each part lies. */
#pragma once
#include <zip.h>

#include "base/buf.h"

enum { WORKBOOK_PATH_SIZE = 256 };

/* Where the target of a relation of the part `from` lies; "" is the package itself. */
void workbook_part_target(const char *from, const char *target, char out[WORKBOOK_PATH_SIZE]);
/* The part that holds the relations of this one. */
void workbook_part_relations(const char *part, char out[WORKBOOK_PATH_SIZE]);
/* Its bytes, which count against *room. GZ_MISSING: there is none of this name; GZ_MALFORMED: there
 * are two, or it is damaged, which its checksum tells; GZ_LIMIT: it says that it is larger. */
enum gz_err workbook_part_unpack(zip_t *zip, const char *name, size_t *room, struct buf *out);
