/* The suffix of a local folder beside the database, shared by all writing processes. The folder
 * records how far the continuous backup has been written and which files still have to be
 * copied. */
#pragma once
#include <limits.h>

#include "app/operation/wal_folder.h"
#include "host/folder_list.h"
#include "store/db/sqlite_wal_reader.h"
#include "store/operation/incremental_backup_position.h"

#define JOURNAL_STATE_SUFFIX ".journal-state"

/* The data folders whose files are copied to the backup disk, because database rows refer to them.
 * The enum's values are stored in the backup, so they must not change. */
enum backup_journal_data_folder {
    JOURNAL_VAULT = 0,
    JOURNAL_IDENTITY_VAULT = 1,
    JOURNAL_UPLOADS = 2
};
enum { JOURNAL_ROOTS = 3, JOURNAL_NAME_MAX = 200 };

struct backup_journal_source_paths {
    char databases[WAL_TAIL_FILES][PATH_MAX];
    char data_folders[JOURNAL_ROOTS][PATH_MAX];
};

/* The journal is the continuous log of database changes. A full backup starts one journal file
 * before copying the databases (`first`) and another afterwards (`last`). */
struct journal_files_at_backup_start_and_end {
    struct incremental_backup_file_identity first, last;
    /* On PostgreSQL, the name of the backup's last WAL segment. This member is never serialised. */
    char                                    segment[WAL_NAME_SIZE];
};
enum { JOURNAL_BACKUP_LINK_TEXT_SIZE = 2 * 2 * (8 + JOURNAL_ID_SIZE) + 1 };
void        backup_journal_file_range_encode(const struct journal_files_at_backup_start_and_end *m,
                                             char out[JOURNAL_BACKUP_LINK_TEXT_SIZE]);
/* Parses the text that backup_journal_file_range_encode wrote. GZ_MALFORMED: the text is invalid.
 */
enum gz_err backup_journal_file_range_decode(struct bytes                                  text,
                                             struct journal_files_at_backup_start_and_end *out);

/* The journal's current position. This struct is written to disk byte for byte, so it must have no
 * padding. */
struct backup_journal_state {
    struct incremental_backup_file_identity last_file; /* the journal file that was written last */
    uint64_t                                length; /* the synced length of the last journal file */
    struct wal_end_position_at_poll         wal_positions[WAL_TAIL_FILES];
    uint64_t                                has_backup;
};

/* If running as root, gives the new file to the owner of the path `reference_path`, who could not
 * use it otherwise. */
void copy_file_owner_if_root(int fd, const char *reference_path);

struct backup_journal_state_dir {
    char folder[PATH_MAX];
    int  fd; /* the open state file */
};
/* Opens the state folder, and creates it if needed. May return GZ_IO. */
enum gz_err backup_journal_state_dir_open(const char                      *database_path,
                                          struct backup_journal_state_dir *out);
/* Releases what the argument owns. Use with DEFER. */
void        backup_journal_state_dir_close(struct backup_journal_state_dir *h);
bool        backup_journal_state_dir_exists(const char *database_path);
/* Takes the lock that lets one process at a time write the backup journal. Blocks until it is
 * free. */
enum gz_err backup_journal_state_dir_lock(struct backup_journal_state_dir *h);
/* Releases the lock. Use with DEFER. */
void        backup_journal_state_dir_unlock(struct backup_journal_state_dir **h);

/* Reads how far the backup journal has been written, or {0} if the state file is missing or
 * damaged. *written_s is that file's modification time. */
enum gz_err backup_journal_state_read(const struct backup_journal_state_dir *h,
                                      struct backup_journal_state *out, int64_t *written_s);
/* Writes the state without syncing. After a crash, an older state only causes data to be resent. */
enum gz_err backup_journal_state_write(const struct backup_journal_state_dir *h,
                                       const struct backup_journal_state     *s);

/* Returns the highest journal file number known to this database, or 0. The number is saved before
 * its file is created, so any file with a higher number was written by another copy of the
 * database. */
uint64_t    backup_journal_read_max_file_number(const struct backup_journal_state_dir *h);
enum gz_err backup_journal_write_max_file_number(const struct backup_journal_state_dir *h,
                                                 uint64_t                               number);

/* Marks a file for copying into the journal. `name` is relative to `data_folder`; "" asks for a
 * scan of all data folders. Does not sync. GZ_LIMIT: the name is too long or contains ':'. */
enum gz_err backup_journal_queue_file_for_copying(const struct backup_journal_state_dir *h,
                                                  enum backup_journal_data_folder data_folder,
                                                  const char                     *name);
enum gz_err backup_journal_list_queued_files(const struct backup_journal_state_dir *h,
                                             struct folder_list                    *out);

void backup_journal_decode_queued_file_name(const struct dirent             *marker,
                                            enum backup_journal_data_folder *data_folder,
                                            char                             name[NAME_MAX + 1]);

enum gz_err backup_journal_remove_files_from_queue(const struct backup_journal_state_dir *h,
                                                   const struct folder_list              *markers);
