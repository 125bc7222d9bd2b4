/* Detects a database that was replaced by an older copy. The file `.progress` in the backup
 * journal's folder holds the row IDs of the newest record and audit line at the journal's last
 * write. They are unencrypted, because a process cannot decrypt its own journal. */
#pragma once
#include "app/operation/backup_journal_state.h"

/* Opens, or creates, the file `.progress` in the backup journal's folder. It holds the database's
 * highest row IDs. */
enum gz_err outdated_db_check_open_id_file(const char *folder, int *fd);
/* Writes the database's highest row IDs to the file `.progress`. No sync is needed, because IDs
 * that are too low can never cause a good database to be rejected. */
enum gz_err outdated_db_check_write_highest_ids(int fd, struct db_highest_row_ids p);
/* Whether the backup journal has seen higher row IDs than the database has. False if the file
 * `.progress` is missing. */
bool        database_is_older_than_backup_journal(const char               *folder,
                                                  struct db_highest_row_ids database_ids);

/* Writes a backup journal file's number to the file `.position`, after the same number was
 * committed to PostgreSQL. A database that holds a lower number has been replaced by an older
 * copy. */
enum gz_err outdated_db_check_write_file_number(const char *folder, uint64_t journal_file_number);
/* 0 if the file `.position` is missing */
uint64_t    outdated_db_check_read_file_number(const char *journal_folder);

/* Suspends the check for an outdated database until the backup journal is next written. A restore
 * calls this, because it may leave out the newest writes on purpose. */
enum gz_err outdated_db_check_suspend(const struct backup_journal_state_dir *h);
bool        outdated_db_check_is_suspended(const struct backup_journal_state_dir *h);
enum gz_err outdated_db_check_resume(const struct backup_journal_state_dir *h);
