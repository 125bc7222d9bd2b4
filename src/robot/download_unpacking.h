/* Moves a robot's download out of the browser's folder, and unpacks it if it is a ZIP archive. */
#pragma once
#include <jansson.h>

#include "base/buf.h"

enum { DOWNLOAD_FILES_MAX = 2000 };
constexpr uint64_t DOWNLOAD_UNPACKED_MAX = UINT64_C(512) * 1024 * 1024;

/* Moves the downloaded file at `path` into `folder`, unpacking a ZIP. *files receives a new array
 * of {"名称","路径","大小"} (name, path, size). File names may arrive in GBK or UTF-8. Returns
 * GZ_MALFORMED for an unreadable ZIP or for a server's message under a scan's name, and GZ_LIMIT
 * for a ZIP over the limits, with the reason in *why. */
enum gz_err download_move_or_unzip(const char *path, const char *name, const char *folder,
                                   json_t **files, struct buf *why);
/* Deletes such files after a failure, so that no personal data is left behind. */
void        download_delete_files(const json_t *files);
