/* Counts the evidence records that were lost when the database was restored from a backup (table
 * outbox_lost), and were recovered when their filings were submitted again. */
#pragma once
#include "store/db/db.h"

enum gz_err get_count_of_records_recovered_after_restore(struct db *db, uint64_t *records);
/* Requires a transaction. */
enum gz_err add_to_count_of_recovered_records(struct db *db, uint64_t records);
