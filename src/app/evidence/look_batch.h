/* Previews how a spreadsheet batch file would be interpreted, before any of it is recorded. */
#pragma once
#include <jansson.h>

#include "intake/catalog.h"

enum { PREVIEW_SIZE_MAX = 8 * 1024 * 1024 /* Bytes. A larger file would keep the user waiting. */ };

/* Previews the import of the batch file at `path`, whose originals are in `folder`. *out has:
 * - "refused": the number of invalid rows;
 * - "reason": why the file is unreadable, or "";
 * - "read_as": how the valid rows were interpreted (batch_reading_json), or null if unreadable.
 * *out is JSON null for a large file, and for one that is not a spreadsheet. */
enum gz_err look_at_batch(const struct mapping *m, const char *path, const char *folder,
                          json_t **out);
