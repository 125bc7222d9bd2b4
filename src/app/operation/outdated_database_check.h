/* Detects that the database was replaced by an older copy, by comparing its highest row IDs with
 * those saved in the file `.progress` on the backup disk. That file is unencrypted, because the
 * server cannot decrypt its own continuous backup. */
#pragma once
#include "app/operation/backup_journal_state.h"

/* Opens, or creates, the file `.progress` on the backup disk, which holds the database's highest
 * row IDs. */
enum gz_err open_file_of_highest_db_row_ids(const char *folder, int *fd);
/* Writes the database's highest row IDs to the file `.progress`, without syncing. A lost write
 * leaves lower IDs there, which cannot make a current database look outdated. */
enum gz_err write_highest_db_row_ids_to_file(int fd, struct db_highest_row_ids p);
/* Whether the continuous backup in `folder` has seen higher row IDs than the database has. False if
 * the file `.progress` is missing. */
bool        database_is_older_than_backup_journal(const char               *folder,
                                                  struct db_highest_row_ids database_ids);

/* Writes the number of the newest continuous-backup file to the file `.position`. Call this after
 * PostgreSQL has committed the same number. A lower number in the database then proves that the
 * database is an older copy. */
enum gz_err write_committed_journal_file_number(const char *folder, uint64_t journal_file_number);
/* Reads the file `.position`: the newest backup journal file number that was committed to the
 * database. Returns 0 if `.position` is missing. */
uint64_t    read_committed_journal_file_number(const char *journal_folder);

/* Suspends the check for an outdated database until the next write to the backup disk. A restore
 * calls this, because it may leave out the newest writes on purpose. */
enum gz_err outdated_db_check_suspend(const struct backup_journal_state_dir *h);
bool        outdated_db_check_is_suspended(const struct backup_journal_state_dir *h);
enum gz_err outdated_db_check_resume(const struct backup_journal_state_dir *h);
