/* strays.csv beside the results of the watched folder: its senders wait for no answer, and what
 * does not find its loan is known only after the night. As a result, it repeats no value. */
#pragma once
#include "store/db/db.h"

enum { STRAY_FILE_ROWS_MAX = 10000 };

/* Those that came in batch files before until_ms. The file is left alone where it says just that,
 * and removed where there are none. */
enum gz_err stray_file_write(struct db *db, const char *folder, int64_t until_ms);
