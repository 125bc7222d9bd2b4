/* Stops a restored bank from forking its log. If two copies of a bank both append, they write two
 * histories, and the courts stop cosigning both. A bank whose files are older than the courts' copy
 * of the log has been restored, so it appends nothing until an operator confirms that no other copy
 * is running. The request and the confirmation are stored in the file `comeback` in the bank's
 * folder, so that they survive restarts and imports. Safe for several threads and processes. */
#pragma once
#include <stdbool.h>
#include <stdint.h>

#include "base/err.h"

enum {
    CLOCK_SKEW_TOLERANCE_S = 60 /* the tolerated clock skew between bank and courts */
};

struct comeback {
    int64_t  noticed_s;   /* When the restore was detected. 0: no confirmation is needed. */
    int64_t  confirmed_s; /* When an operator confirmed that no other copy runs. 0: not yet. */
    /* The log itself was restored to an older state, not only the database. */
    bool     by_log;
    /* The log was lost and is being fetched in full from the courts. If a crash interrupts that,
     * the incomplete log is not taken for a restore that an operator must confirm. */
    bool     is_refilled;
    /* The next submission number in the log and in the restored database, as first seen after the
     * operator confirmed the restore. If either changes, the operator must confirm again. 0: not
     * seen yet. */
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

/* Records that the bank's log, which has `size` entries, is behind the courts' copy. Call it before
 * fetching the missing entries. cosigned_s is when the courts cosigned the newest of them, by the
 * courts' clock. */
enum gz_err comeback_note_log(const char *folder, uint64_t size, int64_t cosigned_s);

/* Records a restore from a backup. An operator must then confirm that no other copy of the bank is
 * running, even if the courts have no newer entries. */
enum gz_err comeback_record_backup_restore(const char *folder);

/* Compares a restored bank's database with its log, after the log has been updated from the
 * courts. */
struct comeback_store {
    /* The next chain submission's number according to the log and to the database. The database is
     * behind if store_next is smaller. */
    uint64_t log_next, store_next;
    bool     is_imported; /* An operator has imported the missing submissions from the log. */
};
enum gz_err comeback_note_store(const char *folder, const struct comeback_store *s,
                                struct comeback *out);

/* Records an operator's confirmation that no other copy is running. GZ_MISSING: no confirmation is
 * needed. GZ_CONFLICT: it was already given. */
enum gz_err comeback_confirm_old_instance_stopped(const char *folder, int64_t now_s);
/* Forgets that the bank was restored from a backup. Call this when the bank has keys that its old
 * instance lacks, so that no operator needs to confirm that the old instance is stopped. */
enum gz_err comeback_clear_restore_state(const char *folder);
