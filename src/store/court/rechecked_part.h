/* The operative parts that need no further check (app/court/desk/operative_recheck.h). */
#pragma once
#include "store/db/db.h"

/* Finds the next suit with an operative part that changed after *change_number, and advances that
 * number. GZ_MISSING: there is none, and the number is then past all filings. */
enum gz_err rechecked_part_next_suit(struct db *db, uint64_t *change_number, int64_t *filed_id);
/* `sm3` is the hash of the part's file, in hex. Adding requires a transaction. */
enum gz_err rechecked_part_exists(struct db *db, int64_t filed_id, const char *sm3, bool *out);
enum gz_err rechecked_part_add(struct db *db, int64_t filed_id, const char *sm3);
