/* Finds the suits whose docket has a publication (公告). */
#pragma once
#include "store/db/db.h"

/* Finds the first such suit that has changed after *change_number, and advances that number.
 * GZ_MISSING: there is none, and *change_number is the newest. */
enum gz_err published_suit_next(struct db *db, uint64_t *change_number, int64_t *filed_id);
