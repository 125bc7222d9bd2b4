/* Writes the audit log's waiting lines, records its heads, and compares it at each start and each
 * night. */
#pragma once
#include "app/audit/audit_queue.h"
#include "app/audit/audit_watch.h"

struct audit_job {
    struct audit_queue *queue; /* the owner sets these two */
    struct audit_watch *watch;
    struct worker      *writing, *watching;
    int64_t             written_ms, compare_again_ms;
};
enum gz_err audit_job_start(struct audit_job *job);
/* Call it after the listeners have closed: it writes the last lines. */
void        audit_job_stop(struct audit_job *job);
