/* Restores a backup into an empty folder. Unless later changes are replayed too, the database
 * schema is not upgraded, so the release that made the backup can still use it. */
#pragma once
#include "app/operation/backup_reader.h"
#include "app/operation/backup_journal_replay.h"

struct restored_backup;
struct backup_restore_options {
    const char *backup_path; /* a backup, or a folder from which one is chosen */
    const char *target_folder, *private_key_path;
    const char *expected_checksum; /* the expected hash of the checksum list, in hex; or NULL */
    const char *journal_folder;    /* the folder with the changes since the backup, or NULL */
    enum backup_journal_gap_policy gap_rule;
    const char *custodian_folder; /* a further folder with the key escrow file, or NULL */
    /* skip the database, because the PostgreSQL server has survived */
    bool        is_files_only;
    /* Discard the changes logged since the backup, so that the restored process may start without
     * them. */
    bool        abandons_journal;
    /* Optional. It runs once the key and the backup are open, and before anything is written. */
    enum gz_err (*before_writing)(void);
    /* Optional. It runs last, and its failure undoes the restore. The configuration is still named
     * BACKUP_CONFIG_FILE. The target folder has the backup's escrow file, or one from beside the
     * backup that `key` opens. This call must remove it once it is not needed. */
    enum gz_err (*finish)(void *ctx, const struct restored_backup *r, const struct unwrap_key *key,
                          struct buf *why);
    void *ctx;
};
struct restored_backup {
    char                 file[BACKUP_PATH_SIZE];
    struct backup_reader backup;
    /* The version of the master keys that the restored database needs, after any later changes have
     * been replayed. */
    uint64_t             key_generation;
    bool                 has_journal;   /* later changes were logged in a backup journal */
    bool       can_resume_wal_receiver; /* pg_receivewal can continue in its existing folder */
    /* a summary for the operator, if changes made after the backup were replayed */
    struct buf journal_report;
};
#define RESTORED_BACKUP_NONE ((struct restored_backup){.backup = BACKUP_READER_NONE})
/* Use with DEFER. */
void restored_backup_fini(struct restored_backup *r);

/* Restores the backup into o->target_folder, creating it if needed. After an error the folder is
 * unchanged, and *why has a message. GZ_CONFLICT: the folder is not empty, or belongs to another
 * user. GZ_ERASED: a loan was destroyed since the backup. For other errors see backup_reader.h and
 * backup_journal_replay.h.
 * A restored bank sends no records to the chain until an operator confirms the restore. It also
 * refuses writes while changes logged since the backup have been neither replayed nor discarded. */
enum gz_err restore_backup(const struct backup_restore_options *o, struct restored_backup *out,
                           struct buf *why);
