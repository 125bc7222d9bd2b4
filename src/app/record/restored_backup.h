/* Is the database older than the log? Then it was set back to an earlier copy, and what the vaults
 * hold beyond it are no orphans. */
#pragma once
#include "log/chain_files.h"
#include "store/db/db.h"

/* The file that a restore leaves in the court platform's folder `parts`. */
#define RESTORED_MARKER "restored"

/* *is_behind: the log has a submission in our name whose number the database has not given yet. */
enum gz_err store_is_behind(const struct chain_files *log, struct bytes organisation, struct db *db,
                            bool *is_behind);
