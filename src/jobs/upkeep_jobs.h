/* The jobs that both a bank and the courts' platform run. */
#pragma once
#include "app/audit/audit_queue.h"
#include "app/audit/audit_watch.h"
#include "app/operation/backup_desk.h"
#include "jobs/job.h"

/* Writes the audit log's waiting lines. Close it after the listeners, because it then writes the
 * last ones. */
extern const struct job_kind audit_write_job;
struct audit_write_job_options {
    struct audit_queue *queue;
};

/* Records the audit log's heads, and compares the log at each start and each night. */
extern const struct job_kind audit_watch_job;
struct audit_watch_job_options {
    struct audit_watch *watch;
};

/* Makes and checks backups when they are due. Call backup_desk_stop before closing it. */
extern const struct job_kind backup_job;
struct backup_job_options {
    struct backup_desk *desk;
};

/* Measures the indicators of backups, also while a backup is being made. */
extern const struct job_kind backup_probe_job;
struct backup_probe_job_options {
    struct backup_desk *desk;
};

/* Looks once for originals that no record has, and removes the old ones (blob_sweep_orphans). It
 * asks the database about every original, so the listeners do not wait for it. Open it only if the
 * database is not older than the log. */
extern const struct job_kind sweep_job;
struct sweep_job_options {
    /* Tells whether a row other than a record has this blob. It may be NULL. */
    enum gz_err (*other_holds)(struct db *db, const char *blob, bool *holds);
};
