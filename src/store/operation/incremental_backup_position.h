/* Stores how far the backup journal, the log of all writes since a backup, has been written. If an
 * active/standby pair of servers loses its shared folder, writing resumes from this position
 * (app/operation/journal.h). */
#pragma once
#include "store/db/db.h"

enum { JOURNAL_ID_SIZE = 16 };

/* Identifies one incremental backup file. The ID is a secret that prevents forging the next file.
 * It is stored encrypted, because the database's write-ahead log is kept beside the backup
 * files. */
struct incremental_backup_file_identity {
    uint64_t number; /* The incremental backup file's number, from 1. 0 means no file. */
    uint8_t  secret_id[JOURNAL_ID_SIZE];
};
struct incremental_backup_position {
    struct incremental_backup_file_identity file;
    /* How many bytes of the current incremental backup file were synced to disk. */
    uint64_t                                synced_bytes;
};

/* Reads how far the log of changes since the last backup has been written. *out is {0} if nothing
 * is stored. */
enum gz_err incremental_backup_position_get(struct db *db, struct incremental_backup_position *out);
/* Stores how far the log of changes since the last backup has been written. Requires a
 * transaction. */
enum gz_err incremental_backup_position_put(struct db                                *db,
                                            const struct incremental_backup_position *p);
