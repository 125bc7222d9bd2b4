/* A restore from backup always writes to one machine's local folder, so that a test restore cannot
 * touch an active/standby pair. This module moves the restored state into the pair's shared folder
 * once the configuration names that folder again. */
#pragma once
#include "host/config.h"

/* Moves two things from the local `folder` to `shared_folder`: the uploads that wait to be
 * processed, and the pending request that an operator confirm that the old installation is shut
 * down. Does nothing on a single machine, and may be repeated after an interruption. Every error
 * adds a sentence that names the shared folder to *why. */
enum gz_err failover_move_restored_data_to_shared_folder(const struct config *c, struct buf *why);
