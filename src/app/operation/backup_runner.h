/* Runs the requested and the scheduled backups of a running bank or court platform, one at a time,
 * and tracks their state. Thread-safe. */
#pragma once
#include "app/operation/backup_trial_restore.h"
#include "app/operation/backup_status_file.h"
#include "app/operation/recovery_keys.h"

enum {
    BACKUP_CHECK_EVERY_S = 7 * 24 * 3600,
    BACKUP_AGAIN_S = 10 * 60,        /* retry delay after a failed backup */
    BACKUP_CHECK_AGAIN_S = 6 * 3600, /* retry delay after a failed test of the same backup */
};

/* The options of the backup runner. The pointers must stay valid until backup_runner_close. */
struct backup_runner_options {
    /* The process to back up. backup_runner_open sets its shutdown flag `is_stopping`. */
    struct process_to_back_up  source;
    /* The options for testing a backup, except `source`, which backup_runner_open sets. */
    struct backup_test_options check_options;
    const char                *data_folder;   /* the process's data folder */
    const char                *backup_folder; /* the folder for scheduled backups; "": none */
    unsigned                   keep_count;    /* how many scheduled backups to keep */
    /* time of the daily backup, in minutes after midnight in Beijing */
    int                        daily_minute;
};
/* A bank's lack of backups is an alarm even if nobody has configured any. */
static inline bool backup_runner_is_watched(const struct process_to_back_up *p)
{
    return p->label.role == BACKUP_BANK || p->readers.keys_n > 0;
}
struct backup_runner;
enum gz_err backup_runner_open(const struct backup_runner_options *o, struct backup_runner **out);
/* Makes a running backup or backup test end soon with GZ_BUSY. Later requests fail in the same
 * way. */
void        backup_runner_stop(struct backup_runner *d);
void        backup_runner_close(struct backup_runner **d); /* Use with DEFER. */

enum recovery_state       backup_runner_recovery_state(const struct backup_runner *d);
struct process_to_back_up backup_runner_get_backup_source(const struct backup_runner *d);

/* Makes a backup in `folder` and records it in the runner's state. If `folder` is NULL, the
 * configured backup folder is used. */
enum gz_err backup_runner_make_backup(struct backup_runner *d, const char *folder,
                                      struct created_backup *out, struct buf *why);
/* Tests a backup by a trial restore, and writes its path to `file`. `location` is a backup file, or
 * a folder whose newest backup is tested, or NULL for the configured backup folder. */
enum gz_err backup_runner_test_backup(struct backup_runner *d, const char *location,
                                      char file[BACKUP_PATH_SIZE], struct backup_test_result *out,
                                      struct buf *why);

/* Makes or tests a backup if one is due. The outcome goes to the log and the alarms. */
void backup_runner_run_due_task(struct backup_runner *d);
/* Updates the backup metrics. Raises an alarm if the newest backup predates the last deliberate
 * destruction of loan data. Does not wait for a running backup. */
void backup_runner_update_metrics(struct backup_runner *d);

enum due_backup_task { BACKUP_NOTHING_DUE, BACKUP_MAKE_DUE, BACKUP_CHECK_DUE };
/* Returns whether making a backup, testing one, or nothing is due, for a process that has a backup
 * folder. `generation` is the version of its current master keys. */
enum due_backup_task backup_task_due_now(const struct backup_state *s, uint64_t generation,
                                         int daily_minute, int64_t now_s);
