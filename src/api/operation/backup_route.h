/* Makes and checks backups at the local socket of a bank or court platform:
 *   POST /control/backup {"to": folder}
 *   POST /control/backup/check {"of": file or folder}
 * Both fields are optional. Paths are absolute, and are accessed as the process's own user. */
#pragma once
#include "api/route.h"
#include "app/operation/backup_runner.h"

enum { BACKUP_BODY_MAX = 16 * 1024 };

enum gz_err backup_handle_request(struct backup_runner *runner, enum route_listener listener,
                                  const struct http_request *r, struct http_reply *reply);
/* Returns the JSON summary of a backup that the backup command prints. It is also used for backups
 * made while the server is stopped. The result is a new reference, or NULL if out of memory. */
json_t     *backup_summary_json(const char *file, const struct backup_label *label,
                                const struct backup_content_summary *summary);
