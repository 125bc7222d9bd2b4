/* Writes strays.csv, the list of records that name an unknown contract or loan note. It goes next
 * to the result files of the folder that is watched for batch files. Systems that drop files there
 * wait for no response, and a record is only known to be unmatched once all of the night's files
 * have arrived. Like a result file, the list contains no field values. */
#pragma once
#include "store/db/db.h"

enum { UNMATCHED_FILE_ROWS_MAX = 10000 };

/* Lists the unmatched records that arrived in batch files before until_ms. The file is not
 * rewritten if its content is unchanged, and it is removed if there are no such records. */
enum gz_err unmatched_records_csv_write(struct db *db, const char *folder, int64_t until_ms);
