/* Two readings with one digest check an item alike, unless its loan has changed in between. */
#pragma once
#include "app/litigation/import/import_reading.h"

/* Covers the cells, the day, the settings, the access of the reader, and the bank's sub-branches
 * and officers. Call it after import_reading_open_items, and before any item is checked. */
enum gz_err reading_digest_take(const struct import_reading *r, struct hash *out);
