/* Encodes a backup's unencrypted label (whose it is and when it was made) and its file name. Also
 * finds and prunes the backups in a folder. */
#pragma once
#include "base/time.h"
#include "core/key.h"

#define BACKUP_KIND   "backup" /* the file type named in a backup's header */
#define BACKUP_ENDING ".gzbackup"

enum { BACKUP_PATH_SIZE = 4096, BACKUP_NAME_SIZE = 256, BACKUP_LABEL_SIZE = 320 };

enum backed_up_process_type {
    BACKUP_BANK,
    BACKUP_COURT,
    BACKUP_WITNESS,
    BACKUP_NODE,
    BACKUP_ROLES
};
const char *backed_up_process_type_name(
    enum backed_up_process_type role); /* Returns the name of a type of process, such as "bank". */

struct backup_label {
    enum backed_up_process_type role;
    char                        organisation[KEY_NAME_MAX + 1];
    char     genesis[2 * HASH_SIZE + 1]; /* the hash of the chain's genesis, in hex */
    int64_t  made_ms;
    uint64_t generation; /* the master keys' version; 0 if the process has no master keys */
};
static inline struct time backup_made_at(const struct backup_label *l)
{
    return (struct time){l->made_ms / 1000, (int32_t)(l->made_ms % 1000) * 1000000};
}
void        backup_label_encode(const struct backup_label *l, char out[BACKUP_LABEL_SIZE]);
/* Parses the text of a backup's label. GZ_MALFORMED: the text is not a valid label. */
enum gz_err backup_label_decode(const char *text, struct backup_label *out);
/* Reads a file's label without a key, so the label is not authenticated. GZ_MALFORMED: the file is
 * not a backup. */
enum gz_err backup_label_read(int fd, struct backup_label *out);
/* Whether both backups come from the same type of process, organisation and chain. */
bool backup_labels_are_of_same_process(const struct backup_label *a, const struct backup_label *b);

/* Writes the file name, such as "bank-ccb.sd-20261227-033000.123.gzbackup", in Beijing time. */
void backup_file_name(const struct backup_label *l, char out[BACKUP_NAME_SIZE]);
/* Writes the temporary name of an unfinished backup. It is the same for each backup of a
 * process. */
void backup_partial_file_name(const struct backup_label *l, char out[BACKUP_NAME_SIZE]);

/* Renames backups that a wrong clock dated later than the new backup `made`, so that they sort
 * before it. A new name looks like "bank-ccb.sd-0-ahead-20280131-…". */
enum gz_err backup_rename_future_dated_files(const char *folder, const struct backup_label *made);
/* Finds the backup that was begun closest to at_ms by the process `owner`, given as its type and
 * organisation ("bank ccb.sd"). GZ_MISSING: none is within ten minutes. */
enum gz_err backup_find_closest_in_time(const char *folder, const char *owner, int64_t at_ms,
                                        char path[BACKUP_PATH_SIZE]);
/* Finds the newest backup in a folder that holds only one process's backups, under whichever
 * genesis. GZ_MISSING: it has none. GZ_CONFLICT: it has those of several processes. */
enum gz_err backup_find_newest_of_sole_process(const char *folder, char path[BACKUP_PATH_SIZE]);
/* Finds this process's newest backup in the folder. Only file names are compared, so a damaged
 * backup is found too. GZ_MISSING: there is none. */
enum gz_err backup_find_newest(const char *folder, const struct backup_label *own,
                               char path[BACKUP_PATH_SIZE]);

/* The folder of a process's scheduled backups. No other file in it is ever removed. */
struct backup_shelf {
    const char                *folder;
    const struct backup_label *own;
    /* The backup that last passed a test is kept, since all later ones may share one damage. */
    int64_t                    tested_made_ms;
    /* No other installation writes here, so a backup under another genesis is an earlier one. */
    bool                       is_exclusive;
    bool                       is_newest_damaged;
};
/* Removes old backups once the new backup `shelf->own` exists. It keeps the newest `keep_count`.
 * Backups encrypted with outdated master keys are always removed. */
enum gz_err backup_prune(const struct backup_shelf *shelf, unsigned keep_count);

/* The backups that may make room for a new one: all but the tested one, the newest, and the one
 * before a damaged newest. */
struct backup_spares {
    uint64_t bytes, newest_backup_bytes;
    char     oldest[BACKUP_PATH_SIZE]; /* "": there is none. */
};
enum gz_err backup_find_spares(const struct backup_shelf *shelf, struct backup_spares *out);
