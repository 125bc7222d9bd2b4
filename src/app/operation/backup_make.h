/* Make a backup of a process while it runs: one sealed file, which has its name only when it is
 * whole and synced. */
#pragma once
#include "app/bank.h"
#include "app/operation/backup_archive.h"
#include "app/operation/journal.h"
#include "host/config.h"

enum { BACKUP_TRIES_MAX = 3 }; /* where the master keys change meanwhile */

/* All is borrowed. */
struct backup_source {
    struct backup_label     own; /* role, organisation and genesis */
    const struct config    *config;
    struct envelope_readers readers; /* the vault is the bank's */
    struct signer          *signer;
    const struct bank      *bank;    /* NULL of a witness or a node, which has no database */
    _Atomic bool           *is_over; /* the process ends */
};
struct backup_made {
    char                path[BACKUP_PATH_SIZE];
    struct backup_label label;
    struct backup_sums  sums;
    struct journal_mark mark; /* the caller drops the journal before it */
};
/* folder is made where missing. After an error nothing is left in it, and *why has a sentence.
 * GZ_MISSING: no backup key, or a file that the process needs is gone; GZ_LIMIT: a disk is full;
 * GZ_BUSY: another backup is written there, the process ends, or the master keys kept changing;
 * GZ_IO. */
enum gz_err backup_make(const struct backup_source *s, const char *folder, struct backup_made *out,
                        struct buf *why);
/* Of the master keys, as the database has it now. */
enum gz_err backup_generation(const struct bank *bank, uint64_t *out);
