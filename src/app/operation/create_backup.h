/* Makes a backup of a running process: one encrypted file, which gets its final name only when it
 * is complete and synced. */
#pragma once
#include "app/bank.h"
#include "app/operation/backup_archive.h"
#include "app/operation/journal.h"
#include "host/config.h"

enum { BACKUP_TRIES_MAX = 3 }; /* attempts, if the master keys change during a backup */

/* Describes the running process that is to be backed up. All pointers are borrowed. */
struct process_to_back_up {
    /* The label for this process's backups. Only its process type, organisation and chain are
     * set. */
    struct backup_label        label;
    const struct config       *config;
    /* The keys that can decrypt the backup. They may include the master key of `bank`. */
    struct envelope_recipients readers;
    struct signer             *signer;
    /* NULL for a process that has no database, such as a chain node. */
    const struct bank         *bank;
    /* Each backup carries the escrow file of the master keys (`keeper_file_with_backups`). */
    bool                       carries_master_keys;
    _Atomic bool              *is_stopping; /* becomes true when the process shuts down */
};
struct created_backup {
    char                          path[BACKUP_PATH_SIZE];
    struct backup_label           label;
    struct backup_content_summary content;
    struct journal_files_at_backup_start_and_end
         journal_bounds; /* the journal files opened when this backup started and ended */
    bool lacks_room;     /* It has failed because the disk of its folder is full. */
};
/* Writes a backup of the running process into `folder`, which is created if needed. After an error
 * no partial file is left, and *why has a sentence. GZ_MISSING: there is no backup key, or a file
 * that the process needs is gone. GZ_LIMIT: a disk is full. GZ_BUSY: another backup is being
 * written there, the process is shutting down, or the master keys kept changing. GZ_IO: any other
 * failure to write. */
enum gz_err backup_create(const struct process_to_back_up *s, const char *folder,
                          struct created_backup *out, struct buf *why);
/* Reads the current generation of the master keys from the database. */
enum gz_err backup_read_master_key_generation(const struct bank *bank, uint64_t *out);
