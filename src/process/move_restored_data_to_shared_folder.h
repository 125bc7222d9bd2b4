/* Moves data that was restored from backup into the shared folder of an active/standby pair. The
 * restore itself writes only to a local folder, so that a test restore cannot affect the pair. */
#pragma once
#include "host/config.h"

/* Moves the unprocessed uploads and the "restored from backup" state from the local `folder` to
 * `shared_folder`. Does nothing on a single machine, and is safe to repeat after an interruption.
 * Errors are explained in *why. */
enum gz_err pair_move_restored_data_to_shared_folder(const struct config *c, struct buf *why);
