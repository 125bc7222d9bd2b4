/* The jobs that both the bank and the court platform run. */
#pragma once
#include "app/audit/audit_log_write_queue.h"
#include "app/audit/audit_integrity_monitor.h"
#include "app/operation/backup_runner.h"
#include "jobs/job.h"

/* The job that writes queued entries to the audit log. Close it after the HTTP listeners have
 * stopped, because closing it writes the last entries. */
extern const struct job_kind audit_write_job;
struct audit_write_job_options {
    struct audit_queue *queue;
};

/* The job that detects tampering with the audit log. It records the log's latest hash as evidence,
 * and verifies the log against those hashes at each start and each night. */
extern const struct job_kind audit_watch_job;
struct audit_watch_job_options {
    struct audit_integrity_monitor *watch;
};

/* The job that makes and checks backups when they are due. Call backup_runner_stop before closing
 * the job. */
extern const struct job_kind backup_job;
struct backup_job_options {
    struct backup_runner *desk;
};

/* Measures the backup indicators, even while a backup is being made. */
extern const struct job_kind backup_probe_job;
struct backup_probe_job_options {
    struct backup_runner *desk;
};

/* The job that runs once and deletes old evidence files that no record refers to
 * (blob_sweep_orphans). It is slow, because it queries the database for every file, so it runs in
 * the background. Do not start it if the database lacks records that the evidence log already
 * has. */
extern const struct job_kind sweep_job;
struct sweep_job_options {
    /* Sets *holds if a database row outside the evidence records refers to the stored file `blob`,
     * which must then be kept. May be NULL. */
    enum gz_err (*other_holds)(struct db *db, const char *blob, bool *holds);
};
