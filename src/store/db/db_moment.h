/* Both databases as they are at one moment, to be copied while others write on. Writers wait only
 * while the two begin to read; the write-ahead logs cannot begin anew until it is closed. */
#pragma once
#include "store/db/db.h"

/* *out reads that moment like any connection, until db_close. All that it sees is synced. */
enum gz_err db_moment_open(struct db *db, struct db **out);

enum db_part { DB_OWN, DB_IDENTITY };
enum gz_err db_moment_size(struct db *moment, enum db_part part, uint64_t *bytes);
/* Page by page, so that rows keep their numbers and frames of the log still fit, into a file that
 * is made in folder and has no name there: no crash leaves it behind. GZ_BUSY: *is_over came true;
 * GZ_IO. */
enum gz_err db_moment_copy(struct db *moment, enum db_part part, const char *folder,
                           const _Atomic bool *is_over, int *fd);
