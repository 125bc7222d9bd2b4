/* Checks that the configured backup folder is really there, and not just the empty mount point of
 * an unmounted disk. The real folder holds a hidden marker file or this process's backups. */
#pragma once
#include <jansson.h>

#include "app/operation/backup_labels_and_file_names.h"

enum { BACKUP_FOLDER_ID_SIZE = 2 * HASH_SIZE + 1 };

/* Computes an ID for the configured backup folder, by hashing its path in a backup's manifest. The
 * ID does not depend on the working directory. It is "" if no backup folder is configured. */
void        backup_folder_id_from_manifest(const json_t *manifest, char out[BACKUP_FOLDER_ID_SIZE]);
enum gz_err backup_folder_write_marker_file(const char *folder, const struct backup_label *own);
bool backup_folder_has_our_marker_or_backup(const char *folder, const struct backup_label *own);
