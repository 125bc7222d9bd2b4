/* The journal is a continuous backup (docs/dev/architecture.md). Every commit, and every file that
 * it refers to, is encrypted and synced to another machine's disk before db_commit or db_sync
 * returns. On SQLite the journal reads the -wal files, so it captures all processes' commits. On
 * PostgreSQL it copies only the files (postgres_wal_archive_check.h).
 * While the backup disk is down, new transactions fail with GZ_BUSY and running transactions with
 * GZ_IO. They continue, however, if a synchronous PostgreSQL standby and an object store already
 * protect the data. The files are then copied later. */
#pragma once
#include "app/operation/postgres_wal_archive_check.h"
#include "app/operation/backup_journal_state.h"
#include "vault/encrypted_envelope.h"

enum {
    JOURNAL_TICK_MS = 1000, /* how often the backup journal checks its disk when idle */
    /* How long to wait for the backup disk if a standby server also has the data */
    JOURNAL_BRIEF_MS = 2 * 1000,
    JOURNAL_HANG_MS = 5 * 1000, /* a backup disk that stalls for this long is reported as hanging */
    /* A caller stops waiting for a stalled backup disk after this long */
    JOURNAL_PATIENCE_MS = 20000,
};

struct backup_journal_options {
    const char                        *folder;
    /* The type and organisation of the writing process, such as "bank ccb.sd". Each needs its own
     * folder. */
    const char                        *owner;
    struct backup_journal_source_paths paths;
    /* The keys that can decrypt the continuous backup. The process's master keys are not among
     * them. */
    struct envelope_recipients         readers;
    int64_t                            tick_ms, timeout_ms;
    bool                               has_object_store;
    /* The process runs on a primary or standby machine. The folder that both share holds the
     * uploads and the backup journal's state. */
    bool                               is_in_standby_pair;
    /* The master key settings, used at start-up to decrypt the journal's saved write position. */
    struct vault_options               vault;
};
/* Makes the backup journal copy every commit of `db`, which must already have the identity database
 * attached. The journal closes with `db`. Its disk is not touched before the first transaction.
 * GZ_IO, with a message in *why: the local state folder cannot be used. */
enum gz_err backup_journal_attach_to_db(struct db *db, const struct backup_journal_options *o,
                                        struct buf *why);
/* Makes the continuous backup scan all data folders for changed files when it next runs. Call this
 * when opening a database with the continuous backup turned off. */
enum gz_err backup_journal_request_data_folder_scan(const char *database_path);
/* Resets the state of a closed database's continuous backup, so that the next process to write
 * starts a new continuous backup. */
enum gz_err backup_journal_force_fresh_start(const char *database_path);

/* In all functions below, `db` is any connection or session of the database. The functions do
 * nothing if the database has no journal. */

enum backup_journal_fault {
    JOURNAL_FAULT_NONE,
    JOURNAL_FAULT_DISK, /* the backup disk is missing or refuses writes */
    JOURNAL_FAULT_HANG, /* the backup disk does not respond */
    JOURNAL_FAULT_SHARED_FOLDER,
    JOURNAL_FAULT_OTHER, /* the local disk fails, or another database wrote the backup */
};
struct backup_journal_health {
    bool        is_enabled; /* continuous backup to a second disk is configured */
    bool        has_backup; /* a full backup exists on which the journal can be replayed */
    const char *error_text; /* cause and remedy as a static Chinese string; NULL: no trouble */
    enum backup_journal_fault fault;
    /* The backup disk is unreachable, but writes are accepted because a standby server has them. */
    bool                      is_disk_bypassed;
    /* On PostgreSQL: whether the write-ahead log is being archived, as found by the last check if
     * that is less than JOURNAL_PATIENCE_MS old. */
    struct wal_archive_status wal_status;
};
/* Returns whether the continuous backup is working, without ever waiting for a disk. */
struct backup_journal_health backup_journal_get_health(const struct db *db);
/* On PostgreSQL, checks that the WAL is being archived, since the backup journal holds no database
 * rows there. The result is cached for backup_journal_get_health. */
struct wal_archive_status    backup_journal_check_wal_archive(struct db *db);
/* Asks PostgreSQL whether commits wait for a standby server, in which case writes can go on without
 * the backup disk. Never touches that disk. If the server does not answer, its previous answer is
 * kept. */
void                         backup_journal_check_db_has_sync_standby(struct db *db);
/* Makes all transactions fail if another copy of the database has written newer files to the backup
 * journal, so that the two copies cannot diverge. backup_journal_start_over lifts the block. Call
 * this before the first transaction. */
void                         backup_journal_refuse_outdated_db_copy(struct db *db);
/* Tests the continuous backup by writing to it now. *why explains an error. GZ_IO: the write
 * failed. GZ_CONFLICT: a primary/standby pair's database was replaced by an older copy. */
enum gz_err                  journal_try(struct db *db, struct buf *why);
/* Tests the backup disk by writing to it now. If it is unreachable but a standby server keeps the
 * data safe, that is no error and only sets *is_skipped. */
enum gz_err backup_journal_test_write_to_disk(struct db *db, bool *is_skipped, struct buf *why);
/* On PostgreSQL, saves the continuous backup's write position in the database. Call it at start-up
 * and after backup_journal_start_over and backup_journal_mark_backup_end. May block on the backup
 * disk. A failure is only logged, because the previously saved position is usually sufficient. */
void        backup_journal_save_write_position_in_db(struct db *db, const struct vault *v);
/* Abandons the continuous backup after its disk was lost, and begins a new one, which needs a new
 * full backup. GZ_IO comes with a message in *why. */
enum gz_err backup_journal_start_over(struct db *db, struct buf *why);

/* Call before a backup copies the databases. Begins a new journal file and notes it in
 * *backup_bounds ({0} without a journal), so that a restore can find it. *why explains GZ_IO. */
enum gz_err backup_journal_mark_backup_start(
    struct db *db, struct journal_files_at_backup_start_and_end *backup_bounds, struct buf *why);
/* Call after a backup has copied the databases. Begins a new journal file and notes it in
 * backup_bounds->last. */
enum gz_err backup_journal_mark_backup_end(
    struct db *db, struct journal_files_at_backup_start_and_end *backup_bounds, struct buf *why);
/* Removes the continuous backup's files that are older than a completed full backup. Fails with
 * GZ_IO and a message in *why, also if the continuous backup was restarted meanwhile. */
enum gz_err backup_journal_prune_after_backup(
    struct db *db, const struct journal_files_at_backup_start_and_end *backup_bounds,
    struct buf *why);
