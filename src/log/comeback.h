/* Keeps a bank's server that was restored from a backup from forking the evidence log. If the old
 * server still runs and both append, the courts stop cosigning. A server whose files are older than
 * the courts' copy of the log therefore appends nothing until an operator confirms that the old
 * server is stopped. This state is stored in the file `comeback` in the data folder, so that it
 * survives restarts and imports. Safe for several threads and processes. */
#pragma once
#include <stdint.h>

#include "base/err.h"

enum {
    CLOCK_SKEW_TOLERANCE_S = 60 /* the tolerated clock skew between bank and courts */
};

struct comeback {
    int64_t  noticed_s; /* When the restore was detected. 0: no confirmation is needed. */
    /* When an operator confirmed that the old server is stopped. 0: not yet. */
    int64_t  confirmed_s;
    /* True if the evidence log, and not only the database, was restored to an older state. */
    bool     by_log;
    /* The evidence log was lost and is being downloaded in full from the courts. If a crash
     * interrupts the download, this flag keeps the partial log from being mistaken for a restored
     * backup. */
    bool     is_refilled;
    /* After a restore from backup, an operator must confirm that the old server is stopped. These
     * are the next batch numbers of the evidence log and of the outdated database that the
     * confirmation covers, or 0 if they have not been compared since it. If either number changes,
     * the operator must confirm again. */
    uint64_t log_next, store_next;
};
static inline bool comeback_waits(const struct comeback *c)
{
    return c->noticed_s != 0 && c->confirmed_s == 0;
}

/* Reads from the bank's folder whether a restore from backup was detected and confirmed. A missing
 * file gives all zeros. After a damaged file, an operator must confirm the restore again. Fails
 * with GZ_IO. */
enum gz_err comeback_read(const char *folder, struct comeback *out);

/* Records that the bank's evidence log, with `size` entries, is behind the courts' copy. Call this
 * before fetching the missing entries. cosigned_s is the time, by the courts' clock, at which they
 * cosigned the newest entry. */
enum gz_err comeback_note_log(const char *folder, uint64_t size, int64_t cosigned_s);

/* Records a restore from a backup. An operator must then confirm that the bank's old server is
 * stopped, even if the courts have no newer log entries. */
enum gz_err comeback_record_backup_restore(const char *folder);

/* The input for checking whether a database restored from backup lags behind the evidence log. The
 * log must first have been updated from the courts. */
struct comeback_store {
    /* The number of the bank's next batch of log entries, according to the evidence log and to the
     * database. The database is behind the log if store_next is smaller. */
    uint64_t log_next, store_next;
    /* True once an operator has copied into the restored database the evidence log's entries that
     * it lacked. */
    bool     is_imported;
};
enum gz_err comeback_note_store(const char *folder, const struct comeback_store *s,
                                struct comeback *out);

/* Records an operator's confirmation, after a restore from backup, that the bank's old server is
 * stopped. GZ_MISSING: no confirmation is needed. GZ_CONFLICT: it was already given. */
enum gz_err comeback_confirm_old_instance_stopped(const char *folder, int64_t now_s);
/* Clears the "restored from backup" state, so that no operator has to confirm that the old server
 * is stopped. Call this only if the restored server has new keys that the old server lacks. */
enum gz_err comeback_clear_restore_state(const char *folder);
