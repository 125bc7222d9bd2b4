/* Replays the backup journal onto an unpacked backup. This brings the data up to the last write
 * before the disk was lost. */
#pragma once
#include "app/operation/backup_journal_state.h"
#include "host/key_wrap.h"
#include "vault/encrypted_envelope.h"

enum backup_journal_gap_policy {
    JOURNAL_REFUSE_GAP,
    JOURNAL_UP_TO_GAP, /* replay up to a gap in the journal, which the operator has accepted */
};
struct backup_journal_replay_options {
    const char              *folder;
    const struct unwrap_key *key;
    struct journal_files_at_backup_start_and_end
        backup_bounds; /* the journal files begun when the backup started and ended */
    const struct backup_journal_source_paths *paths; /* the unpacked databases and folders */
    enum backup_journal_gap_policy            gap_policy;
    bool is_postgres; /* PostgreSQL: the journal holds only files */
};
struct backup_journal_replay_result {
    uint64_t writes, files;
    int64_t  until_ms; /* the time of the last replayed write; 0: nothing was replayed */
    /* The size of a final write that a crash cut off before it was acknowledged */
    uint64_t torn_bytes;
    /* The number of writes not replayed because they were repeated later or rolled back */
    uint64_t superseded_writes;
    /* The replay stopped at a gap in the journal, which only JOURNAL_UP_TO_GAP allows. */
    bool     has_gap;
    /* The journal does not belong to this backup; set even if the replay returns GZ_CORRUPT */
    bool     is_unrelated_to_backup;
};
/* Replays the journal. The databases must be page-by-page copies (sqlite3_backup), unchanged since
 * and not open. The journal is only read, and is checked completely before anything is changed. A
 * process that later starts on these databases continues this journal. Each error adds a Chinese
 * sentence to *why.
 * GZ_MISSING: no such folder, or the backup was made without a journal.
 * GZ_DENIED: the journal is not encrypted for this key.
 * GZ_CORRUPT: the journal has a gap.
 * GZ_CONFLICT: a database has a -wal file.
 * GZ_IO: the replay failed, and the unpacked backup is now unusable. */
enum gz_err backup_journal_replay(const struct backup_journal_replay_options *l,
                                  struct backup_journal_replay_result *out, struct buf *why);

/* Who wrote a backup journal, and when its oldest file began. That time identifies the full backup
 * that the journal continues, because each full backup starts a new journal file and removes the
 * older files. */
struct backup_journal_writer_and_start_time {
    /* The type and organisation of the process that wrote the journal, such as "bank ccb.sd". */
    char    owner[ENVELOPE_LABEL_MAX + 1];
    int64_t began_ms;
};
/* Reads which process wrote the journal in `folder`, and when its oldest file began. Fails if the
 * journal is empty, damaged or not encrypted for this key. */
enum gz_err backup_journal_read_writer_and_start_time(
    const char *folder, const struct unwrap_key *key,
    struct backup_journal_writer_and_start_time *out);
/* Appends a summary of the replay for the operator, in Chinese. */
enum gz_err backup_journal_describe_replay(const struct backup_journal_replay_result *result,
                                           struct buf                                *out);
