/* The backups of a running bank or platform, as its configuration has them. */
#pragma once
#include "api/operation/backup_route.h"
#include "jobs/upkeep_jobs.h"
#include "process/process.h"

struct process_backup {
    struct backup_desk *desk;
    struct job         *job, *probe; /* NULL without backup keys */
};
/* All is borrowed. A refusal is said on standard error. */
enum gz_err process_backup_open(struct process_backup *p, enum backup_role role,
                                const struct config *c, const struct process_genesis *g,
                                const struct bank *bank);
/* Before the socket is closed, which waits for a backup that somebody has asked for. */
void        process_backup_stop(struct process_backup *p);
void        process_backup_close(struct process_backup *p);

/* What every backup of such a process says of it. */
struct backup_label process_backup_label(enum backup_role role, const struct config *c,
                                         const struct process_genesis *g);
