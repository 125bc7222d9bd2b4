/* The jobs that both the bank and the court platform run. */
#pragma once
#include "app/audit/audit_log_write_queue.h"
#include "app/audit/audit_integrity_monitor.h"
#include "app/audit/audit_syslog.h"
#include "app/operation/backup_runner.h"
#include "jobs/job.h"

/* The job that writes queued entries to the audit log. Close it after the HTTP listeners have
 * stopped, because closing it writes the last entries. */
extern const struct background_job_definition audit_write_job;
struct audit_write_job_options {
    struct audit_queue *queue;
};

/* The job that detects tampering with the audit log. It records the log's latest hash as evidence,
 * and verifies the log against those hashes at each start and each night. */
extern const struct background_job_definition audit_watch_job;
struct audit_watch_job_options {
    struct audit_integrity_monitor *watch;
};

extern const struct background_job_definition audit_syslog_job;
struct audit_syslog_job_options {
    struct audit_syslog syslog;
};

/* The job that makes and checks backups when they are due. Call backup_runner_stop before closing
 * the job. */
extern const struct background_job_definition backup_job;
struct backup_job_options {
    struct backup_runner *desk;
};

/* The job that updates the metrics on backups. It runs even while a backup is being made. */
extern const struct background_job_definition backup_probe_job;
struct backup_probe_job_options {
    struct backup_runner *desk;
};

/* The job that runs once and deletes old evidence files that no record refers to. Do not start it
 * if the database lacks records that are already on the chain, because their files would be deleted
 * too. */
extern const struct background_job_definition sweep_job;
struct sweep_job_options {
    /* An optional callback that sets *holds if the stored file `blob` is still needed by something
     * other than an evidence record. */
    enum gz_err (*other_holds)(struct db *db, const char *blob, bool *holds);
};
