/* How far the search index has got. */
#pragma once
#include "store/db/db.h"

/* Whether it has passed the newest record. It then has every contract's and note's number, though
 * it may still lack the parties that staff's edits and earlier ledgers name. */
enum gz_err loan_index_has_all_records(struct db *db, bool *out);
