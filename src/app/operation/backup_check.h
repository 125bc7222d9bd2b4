/* Try a backup: restore it into a scratch folder, read everything as `guzheng fsck` does, and issue
 * and verify certificates from it. No bank is started from it and nothing is sent. */
#pragma once
#include "app/operation/backup_make.h"

enum { BACKUP_CERTIFICATES = 100 }; /* spread evenly over the records */

/* All is borrowed. */
struct backup_trial {
    const struct backup_source *source; /* the running process, whose master keys open it */
    struct master_source        masters[SIDES];
    struct object_store_options objects;          /* where the originals are that it lacks */
    struct bytes                genesis, earlier; /* as struct log_options has them */
};
struct backup_checked {
    struct backup_label label;
    struct backup_sums  sums;
    uint64_t            records, originals, entries, certificates;
};
/* scratch is made, and removed again. Each error with a sentence in *why. GZ_DENIED: it is
 * another's, or of earlier master keys; GZ_CORRUPT: what it holds is damaged; else as
 * backup_opening.h. */
enum gz_err backup_check(const struct backup_trial *t, const char *path, const char *scratch,
                         struct backup_checked *out, struct buf *why);
