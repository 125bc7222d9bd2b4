/* Restore a backup into an empty folder. Without a journal no database is migrated, so
 * an older package goes on from what it has backed up. */
#pragma once
#include "app/operation/backup_opening.h"
#include "app/operation/journal_lay.h"

struct restore_order {
    const char           *file; /* or a folder of backups, from which one is chosen */
    const char           *folder, *key;
    const char           *sum;     /* that its list must have, in hex; or NULL */
    const char           *journal; /* its folder; or NULL */
    enum journal_gap_rule gap_rule;
    const char           *keys_from;        /* another folder with the keepers' file; or NULL */
    bool                  is_files_only;    /* its PostgreSQL lives on */
    bool                  gives_up_journal; /* a process may start in spite of it */
};
struct restored_backup {
    char                  file[BACKUP_PATH_SIZE];
    struct backup_opening backup;
    uint64_t              generation;     /* of the master keys that it needs, with its journal */
    bool                  has_journal;    /* it was made beside one */
    bool                  wal_goes_on;    /* the receiver of its PostgreSQL can keep its folder */
    struct buf            journal_report; /* lines for a person, where one was laid */
};
#define RESTORED_BACKUP_NONE ((struct restored_backup){.backup = BACKUP_OPENING_NONE})
void restored_backup_fini(struct restored_backup *r); /* for DEFER */

/* The folder is made where missing. After an error it is as it was, and *why has a sentence.
 * GZ_CONFLICT: it is not empty, or another user's; GZ_ERASED: a loan was destroyed since
 * (backup_void); else as backup_opening.h and journal_lay. A bank waits afterwards as
 * log/comeback.h says. If the journal is neither named nor given up, the database knows none of its
 * files, so journal_require_newest refuses every write while the journal's folder holds any. */
enum gz_err restore_backup(const struct restore_order *o, struct restored_backup *out,
                           struct buf *why);
