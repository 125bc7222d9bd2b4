/* Starts and stops the backup jobs of a running bank or court platform. */
#pragma once
#include "api/operation/backup_route.h"
#include "jobs/upkeep_jobs.h"
#include "process/process.h"

struct process_backup {
    struct backup_runner *desk;
    /* The background jobs for backups; NULL if no backup keys are configured. */
    struct job           *job, *probe;
};
/* Reads the backup settings and, if backup keys are configured, starts the backup jobs. All
 * arguments are borrowed. Explains a failure on standard error. */
enum gz_err process_backup_open(struct process_backup *p, enum backed_up_process_type role,
                                const struct config *c, const struct process_genesis *g,
                                const struct bank *bank);
/* Aborts a running backup. Call this before closing the command socket, which would wait for a
 * requested backup. */
void        process_backup_stop(struct process_backup *p);
void        process_backup_close(struct process_backup *p);

/* Returns the label that identifies this process in each of its backups. */
struct backup_label process_build_backup_label(enum backed_up_process_type   role,
                                               const struct config          *c,
                                               const struct process_genesis *g);
