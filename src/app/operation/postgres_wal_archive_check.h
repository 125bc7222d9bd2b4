/* On PostgreSQL, database writes since the last backup are preserved by pg_receivewal, which copies
 * the WAL to the backup disk (docs/ops/postgres.md). This module checks that it does, and removes
 * WAL segments that no backup needs. */
#pragma once
#include "store/db/db.h"

#define JOURNAL_WAL_FOLDER "wal"

enum wal_archive_state {
    JOURNAL_WAL_UNKNOWN,       /* the database server or the archive folder did not respond */
    JOURNAL_WAL_NO_PERMISSION, /* the database role may not see the WAL receivers */
    JOURNAL_WAL_NO_RECEIVER,
    JOURNAL_WAL_WRONG_FOLDER, /* pg_receivewal writes into another folder */
    JOURNAL_WAL_NO_BACKUP,    /* the received WAL segments do not reach back to a backup */
    /* The received WAL is complete, but commits do not wait for pg_receivewal. */
    JOURNAL_WAL_ASYNCHRONOUS,
    JOURNAL_WAL_SYNCHRONOUS,
};
struct wal_archive_status {
    enum wal_archive_state state;
    bool                   has_standby; /* commits wait for a standby server */
};
/* Checks that pg_receivewal copies the WAL into the backup journal folder. The check queries the
 * server and lists the folder, and may block on either. It does not read the WAL segments. */
struct wal_archive_status wal_archive_check(struct db *db, const char *journal_folder);
/* Whether a second machine has each commit before it is acknowledged. */
static inline bool        wal_archive_is_commit_replicated(struct wal_archive_status r)
{
    return r.state == JOURNAL_WAL_SYNCHRONOUS || r.has_standby;
}
const char *wal_archive_state_name(struct wal_archive_status r); /* the state's name in JSON */
/* Returns the cause and remedy of a problem with copying the WAL, as a static Chinese string, or
 * NULL if nothing is wrong. */
const char *wal_archive_problem_text(struct wal_archive_status r);

/* Removes the WAL that is no longer needed, after a backup whose own WAL ends with `segment`. May
 * return GZ_IO. */
enum gz_err wal_archive_drop_older_segments(const char *journal_folder, const char *segment);
