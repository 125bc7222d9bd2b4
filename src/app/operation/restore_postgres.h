/* The database part of a restore on PostgreSQL. The archived WAL is replayed on the unpacked data
 * folder at once, so that a gap is reported before anybody relies on the restored database. */
#pragma once
#include "app/operation/restore_backup.h"

/* Replays the WAL on the unpacked PostgreSQL backup, and leaves a cleanly shut down data folder.
 * Sets r->key_generation and adds to r->journal_report. GZ_CORRUPT: the WAL has a gap. This error
 * and GZ_IO add a message to *why. */
enum gz_err restore_postgres_data(const struct backup_restore_options *o, struct restored_backup *r,
                                  struct buf *why);
