/* Carrying through of stored orders to destroy, for destroy_matter.c; and their change of master
 * keys by itself. */
#pragma once
#include "base/time.h"
#include "store/db/db.h"
#include "vault/blob.h"
#include "vault/keeper_file.h"

/* All that are pending; the vaults are locked. May be called again after any error or crash.
 * Where keepers are named, their file has the present keys, and gets each next pair. GZ_DENIED:
 * they have no folder. */
enum gz_err destroy_finish_locked(struct vault *const vaults[SIDES], const struct keepers *keepers,
                                  struct db *db, struct time now, struct buf *why);

struct master_replacing {
    const struct keepers *keepers;
    bool                  is_platform; /* of the courts: its filers have keys too */
    struct bytes          by;
    struct time           now;
};
/* Both master keys are replaced, and nothing is destroyed. GZ_BUSY: another process has the vaults.
 * GZ_DENIED as above; else as keeper_file_seal. After a crash the next opening has either pair,
 * whole. */
enum gz_err masters_replace(struct vault *const vaults[SIDES], struct db *db,
                            const struct master_replacing *asked, struct buf *why);
