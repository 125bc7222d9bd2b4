/* Tells up to which moment the bank's records are in a backup that has passed a test. */
#pragma once
#include "app/bank.h"

/* Returns when the backup that last passed a test was begun. Returns 0 if that backup is gone from
 * `backup_folder`, or if the newest one has failed its test. A bank whose `backup_folder` is ""
 * keeps its backups where this process cannot look, so the passed test alone counts. */
int64_t checked_backup_begun_ms(const struct bank *bank, const char *state_folder,
                                const char *backup_folder);
