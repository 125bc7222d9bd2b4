/* Counts the evidence records that were lost when the database was restored from a backup (table
 * outbox_lost), and were recovered when their filings were submitted again. */
#pragma once
#include "store/db/db.h"

enum gz_err recovered_record_count_get(struct db *db, uint64_t *records);
enum gz_err recovered_record_count_add(struct db *db,
                                       /* Adds to the count of recovered records. Requires a
                                        * transaction. */
                                       uint64_t   records);
