/* A consistent snapshot of the business and identity databases in SQLite, which can be copied while
 * writing continues. Writers wait only while the snapshot starts. The write-ahead logs cannot be
 * reset until it is closed. */
#pragma once
#include "store/db/db.h"

/* Opens a snapshot of the database. *out is a connection that reads the snapshot until db_close.
 * All data in the snapshot is already synced to disk. */
enum gz_err db_snapshot_open(struct db *db, struct db **out);

enum db_file_choice { DB_MAIN_FILE, DB_IDENTITY_FILE };
enum gz_err db_snapshot_size_in_bytes(struct db *snapshot, enum db_file_choice file,
                                      uint64_t *bytes);
/* Copies one database page by page, so that row IDs stay the same and WAL frames still apply. *fd
 * is an already unlinked file in `folder`, so a crash leaves no copy behind. GZ_BUSY: the copy was
 * cancelled through *is_cancelled. GZ_IO: copying failed. */
enum gz_err db_snapshot_copy(struct db *snapshot, enum db_file_choice file, const char *folder,
                             const _Atomic bool *is_cancelled, int *fd);
