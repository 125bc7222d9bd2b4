/* Derives from a process's configuration which files go into its backup, and where they are
 * restored. Files inside the configuration's folder keep their relative path. Other files go into
 * outside/, and the restored configuration points there. */
#pragma once
#include <jansson.h>

#include "app/operation/backup_labels_and_file_names.h"
#include "host/config.h"

/* The names of the manifest and the configuration inside every backup. A restore renames the
 * configuration last, so that no server can start from an interrupted restore. */
#define BACKUP_MANIFEST_FILE "backup.json"
#define BACKUP_CONFIG_FILE   "backup.config"
/* The file in a backup that says from where the continuous change log (the journal) must be
 * replayed. A restore deletes the file, because it contains secrets. */
#define BACKUP_MARK_FILE "backup.mark"

enum backup_copy_method {
    BACKUP_NOT_COPIED,  /* not copied; the restored configuration names the same path */
    BACKUP_SECRET,      /* never copied, not even from inside a folder that is backed up */
    BACKUP_DATA_FOLDER, /* the process's data folder, of which some parts are copied */
    BACKUP_DATABASE,    /* copied from a snapshot (store/db/db_snapshot.h) */
    BACKUP_REQUIRED,    /* a file or a whole folder, which must exist */
    BACKUP_OPTIONAL,    /* a file or a whole folder, copied if it exists */
};
struct backup_plan_entry {
    enum backup_copy_method method;
    char                   *source, *archive_path;
};

struct backup_plan {
    size_t                    parts_n;
    /* What is backed up, in the order of copying. No path in the backup occurs twice. */
    struct backup_plan_entry *parts;
    struct buf                config; /* the configuration's text, with paths as after a restore */
    /* The original text of the configuration if paths in it were rewritten, and otherwise empty. */
    struct bytes              original_config;
    /* The backup's table of contents: "config" (the configuration's file name), "home" (its
     * folder), "version", and three maps from settings to paths: "places" (restored files), "bring"
     * (secrets that the operator must supply) and "stays" (outside paths still in use). */
    json_t                   *manifest;
};
void        backup_plan_fini(struct backup_plan *p); /* Use with DEFER. */
/* Plans a backup from the configuration `c`, which is borrowed. GZ_IO: the configuration's folder
 * is gone. GZ_LIMIT: a path is too long. */
enum gz_err backup_plan_init(struct backup_plan *p, enum backed_up_process_type role,
                             const struct config *c);
/* Whether the backup code knows how to treat the path in this configuration setting. The path of an
 * unknown setting is not backed up. */
bool        backup_plan_has_rule_for_path_setting(const char *setting);
/* Whether the setting is the path of configuration files, which only full backups copy, not the
 * continuous backup. */
bool        backup_plan_is_config_file_setting(const char *setting);
/* Some files in the configuration's folder are backed up although no setting names them. Returns
 * the name of the one at `index`, or NULL past the last one. */
const char *backup_plan_nth_extra_config_file_name(enum backed_up_process_type role, size_t index);

/* Reads the manifest of an unpacked backup. GZ_MISMATCH: it is missing, or has paths that lead
 * outside the folder. */
enum gz_err backup_manifest_read(const char *folder, json_t **out);
/* Writes to `out` the path of the file that `setting` names, within a backup that was unpacked into
 * `folder`. GZ_MISMATCH: the backup does not contain that file. */
enum gz_err backup_manifest_get_unpacked_path(const json_t *manifest, const char *folder,
                                              const char *setting, char out[BACKUP_PATH_SIZE]);
