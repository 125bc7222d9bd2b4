/* What a restore does for a bank alone, whose one key also opens the master keys: it puts them
 * back, so that no second command is needed. */
#pragma once
#include "app/operation/restore_backup.h"

struct restore_alone {
    const char *folder;
    /* The package's service is to run the result. The restore then fails unless it can. */
    bool        is_for_service;
    bool        has_master_keys;   /* Set once they are in their place. */
    bool        keeps_escrow_file; /* They are not, so their file has stayed in `folder`. */
    char        newer_backup[BACKUP_PATH_SIZE]; /* in the bank's backup folder; or "" */
};
/* For backup_restore_options.finish, with a struct restore_alone * as ctx. */
enum gz_err restore_alone_finish(void *ctx, const struct restored_backup *r,
                                 const struct unwrap_key *key, struct buf *why);
