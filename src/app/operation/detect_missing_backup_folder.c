#include "app/operation/detect_missing_backup_folder.h"

#include <stdio.h>
#include <unistd.h>

#include "base/text.h"
#include "host/file.h"

enum { FILE_MODE = 0640 };

void backup_folder_id_from_manifest(const json_t *manifest, char out[BACKUP_FOLDER_ID_SIZE])
{
    const json_t *place = json_object_get(json_object_get(manifest, "stays"), "backup_folder");
    if (place == NULL)
        place = json_object_get(json_object_get(manifest, "places"), "backup_folder");
    out[0] = 0;
    if (!json_is_string(place)) return;
    const struct hash id = hash_of(SUITE_GM, bytes_str(json_string_value(place)));
    text_to_hex(BYTES_OF(id.b), out);
}

static enum gz_err marker_file_path(const char *folder, const struct backup_label *own,
                                    char out[BACKUP_PATH_SIZE])
{
    const int n = snprintf(out, BACKUP_PATH_SIZE, "%s/.%s-backups", folder,
                           backed_up_process_type_name(own->role));
    return n < BACKUP_PATH_SIZE ? GZ_OK : GZ_LIMIT;
}

enum gz_err backup_folder_write_marker_file(const char *folder, const struct backup_label *own)
{
    char path[BACKUP_PATH_SIZE];
    TRY(marker_file_path(folder, own, path));
    return access(path, F_OK) == 0 ? GZ_OK : file_replace(path, BYTES_LIT(""), FILE_MODE);
}

bool backup_folder_has_our_marker_or_backup(const char *folder, const struct backup_label *own)
{
    char path[BACKUP_PATH_SIZE];
    if (marker_file_path(folder, own, path) == GZ_OK && access(path, F_OK) == 0) return true;
    return backup_find_newest(folder, own, path) == GZ_OK;
}
