/* Carrying through of stored orders to destroy, for destroy_matter.c alone. */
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
