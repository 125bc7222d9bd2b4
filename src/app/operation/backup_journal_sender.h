/* Copies new database commits and queued files to the continuous backup (the journal), in one
 * write. Only the background thread in journal.c uses this module. */
#pragma once
#include "app/operation/journal.h"
#include "app/operation/backup_journal_file.h"

/* Options for backup_journal_send_changes. With any of them, the journal is written even if nothing
 * has changed. */
enum backup_journal_send_flag {
    JOURNAL_SEND_FORCE_WRITE = 1,
    JOURNAL_SEND_NEW_FILE = 2,
    JOURNAL_SEND_BACKUP_DONE = 4,
    JOURNAL_SEND_RENEW = 8,
    JOURNAL_SEND_REQUIRE_NEWEST =
        16, /* fail if another copy of the database has since written to the journal */
};

/* The error message for a database that is older than its journal. */
extern const char journal_ahead_text[];

struct backup_journal_sender {
    char                               folder[PATH_MAX], owner[ENVELOPE_LABEL_MAX + 1];
    struct backup_journal_source_paths paths;
    struct envelope_recipients         readers;
    struct backup_journal_state_dir    state_dir;
    bool                               is_in_standby_pair;
    /* With a standby server: how far the backup journal had been written according to the database,
     * when this sender was opened. */
    struct incremental_backup_position stored_position;
    /* Whether the journal file ID in `stored_position` has been decrypted and can be used. */
    bool                               has_stored_id;
    /* Reads new commits from SQLite's write-ahead log. NULL on PostgreSQL. */
    struct wal_reader                 *tail;
    struct backup_journal_file         file;
    /* The open file that stores the database's highest row IDs, which reveal whether the database
     * was replaced by an older copy. */
    int                                progress_fd;
    struct backup_journal_state        state; /* the journal's state after the last write */
    const char     *error_text; /* the last write's error message; NULL if it succeeded */
    /* When the sender last made progress, by the monotonic clock. Any thread may read this
     * value. */
    _Atomic int64_t progress_ms;
    uint8_t         read_buffer[JOURNAL_CONTENT_MAX];
};
/* Prepares the sender *s, which must start as all zeros. Call backup_journal_sender_close even
 * after an error. */
enum gz_err backup_journal_sender_open(struct db *db, const struct backup_journal_options *o,
                                       struct backup_journal_sender *s);
void        backup_journal_sender_close(struct backup_journal_sender *s);
/* Tells from an error message of this module which disk or folder is at fault. `error_text` may be
 * NULL. */
enum backup_journal_fault backup_journal_classify_send_error(const char *error_text);
/* Writes all new changes to the journal. May block forever if the disk hangs. After an error, the
 * next call sends the same data again. */
enum gz_err backup_journal_send_changes(struct backup_journal_sender *s, unsigned flags);
