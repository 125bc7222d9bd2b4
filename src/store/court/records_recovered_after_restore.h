/* Counts the evidence records that were lost in a restore from backup and later recovered from
 * resubmitted filings. */
#pragma once
#include "store/db/db.h"

enum gz_err get_count_of_records_recovered_after_restore(struct db *db, uint64_t *records);
/* Requires a transaction. */
enum gz_err add_to_count_of_recovered_records(struct db *db, uint64_t records);
