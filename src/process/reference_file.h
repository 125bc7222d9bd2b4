/* The stored text of the reference data (litigation/reference_data.h) of a bank or platform. */
#pragma once
#include "host/config.h"
#include "host/worker.h"
#include "litigation/reference_data.h"
#include "store/db/db_pool.h"

enum { REFERENCE_FILE_MAX = 256 * 1024, REFERENCE_VERSION_DIGITS = 8 };

/* The first digits of a text's SHA-256. Commands, the audit log and the process's log show it. */
struct reference_version {
    char text[REFERENCE_VERSION_DIGITS + 1];
};
struct reference_version reference_file_version(struct bytes text);

/* Without a stored file, *text stays empty and *out has no additions. */
enum gz_err reference_file_read(const struct config *c, struct buf *text,
                                struct reference_data *out, struct buf *why);
/* Stores the text unchecked (see reference_load.h). An empty text removes the file. */
enum gz_err reference_file_write(const struct config *c, struct bytes text, struct buf *why);
/* Puts the stored data in force now and whenever it changes, and keeps the alarm for holidays.
 * What comes into force without a load gets its audit line here. */
enum gz_err reference_file_watch(struct config *c, struct db_pool *pool, struct worker **out);
