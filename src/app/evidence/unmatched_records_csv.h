/* Writes strays.csv, which lists the imported records that name an unknown contract or loan note,
 * into the folder where batch files arrive. One list covers all batch files, because a missing
 * contract may still arrive in a later file. The list contains none of the records' field
 * values. */
#pragma once
#include "store/db/db.h"

enum { UNMATCHED_FILE_ROWS_MAX = 10000 };

/* Lists the unmatched records that arrived in batch files before until_ms. The file is not
 * rewritten if its content is unchanged, and it is removed if there are no such records. */
enum gz_err unmatched_records_csv_write(struct db *db, const char *folder, int64_t until_ms);
