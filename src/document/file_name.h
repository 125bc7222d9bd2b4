/* Makes part of a file's name from a title that somebody else has chosen. */
#pragma once
#include "base/buf.h"

enum { FILE_NAME_BYTES_MAX = 255 }; /* what common file systems allow */

/* Writes as many whole characters of the UTF-8 title as fit into `bytes_max`, without a NUL, and
 * returns their size. Invisible characters and those that Windows forbids become '_'. */
size_t      file_name_clean(struct bytes title, size_t bytes_max, uint8_t *out);
enum gz_err file_name_append(struct bytes title, size_t bytes_max, struct buf *out);
