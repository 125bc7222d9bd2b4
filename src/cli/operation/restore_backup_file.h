/* guzheng restore FILE: restores a backup into an empty folder and prints the operator's next
 * steps. */
#pragma once
#include "app/operation/restore_backup.h"

/* Restores the backup and prints what was restored. On failure, *why holds the explanation. */
enum gz_err restore_from_backup_file(const struct backup_restore_options *o, struct buf *why);
/* The same for a bank alone that the package's service is to run, so no steps are left to print.
 * Root continues as the service's user once it has opened the backup and the key. */
enum gz_err restore_for_service(const struct backup_restore_options *o, struct buf *why);
