/* Starts and stops the audit log of a bank or of the court platform. */
#pragma once
#include "api/people/audit_log_page.h"
#include "jobs/publish_job.h"
#include "jobs/upkeep_jobs.h"
#include "process/pages.h"

struct process_audit {
    struct audit_integrity_monitor watch;
    struct audit_queue            *queue;
    struct job                    *writing, *watching, *sending;
    struct audit_log_page_context  page;
};
/* Starts the jobs that write and check the audit log. Call this before opening the listeners, and
 * close the audit log only after them. */
enum gz_err process_audit_open(struct process_audit *audit, const struct config *config,
                               const struct bank *bank, struct publish_job *publisher,
                               struct pages *pages);
void        process_audit_close(struct process_audit *audit);
