/* guzheng restore FILE: restores a backup into an empty folder and prints the operator's next
 * steps. */
#pragma once
#include "app/operation/restore_backup.h"

/* Restores the backup and prints what was restored. On failure, *why holds the explanation. */
enum gz_err restore_from_backup_file(const struct backup_restore_options *o, struct buf *why);
