/* Backups, asked for at the local socket of a bank or a platform:
 *   POST /control/backup        {"to": folder}          either may be left out
 *   POST /control/backup/check  {"of": file or folder}
 * Paths are from the root, and the process's own user reads and writes there. */
#pragma once
#include "api/route.h"
#include "app/operation/backup_desk.h"

enum { BACKUP_BODY_MAX = 16 * 1024 };

enum gz_err backup_handle(struct backup_desk *desk, enum route_door door,
                          const struct http_request *r, struct http_reply *reply);
/* What the command prints of a backup, also of one that is made without a process. A new
 * reference; NULL without memory. */
json_t     *backup_encode(const char *file, const struct backup_label *label,
                          const struct backup_sums *sums);
