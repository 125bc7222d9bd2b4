#include "jobs/backup_job.h"

#include <stdlib.h>

#include "host/alarm.h"
#include "host/worker.h"

struct backup_job {
    struct worker *worker, *probe;
};

static int64_t work_round(void *desk)
{
    backup_desk_work(desk);
    return ALARM_PROBE_MS;
}

static int64_t probe_round(void *desk)
{
    backup_desk_measure(desk);
    return ALARM_PROBE_MS;
}

enum gz_err backup_job_open(struct backup_desk *desk, struct backup_job **out)
{
    DEFER(backup_job_close) struct backup_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    TRY(worker_start(work_round, desk, &j->worker));
    TRY(worker_start(probe_round, desk, &j->probe));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void backup_job_close(struct backup_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->probe);
    worker_stop(&(*j)->worker);
    free(*j);
    *j = NULL;
}
