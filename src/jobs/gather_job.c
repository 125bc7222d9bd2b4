#include "jobs/gather_job.h"

#include <stdlib.h>

#include "host/host.h"
#include "jobs/job.h"

/* Whoever ends a task wakes the thread; the look in between is for those that ended unseen. */
enum { LOOK_MS = 30 * 1000, AGAIN_MS = 5 * 1000 };

struct gather_job {
    struct gathering    g;
    struct paper_reader reader;
    struct worker      *worker;
};

static int64_t gather_next(void *ctx)
{
    struct gather_job *j = ctx;
    bool               did = false;
    const enum gz_err  e = round_gather(&j->g, clock_now(), &did);
    if (!did) paper_reader_close(&j->reader); /* its models are large */
    if (e == GZ_OK) return did ? 0 : LOOK_MS;
    if (e != GZ_BUSY) log_line(LOG_ERROR, "robot", "collected results wait: %s", err_name(e));
    return AGAIN_MS;
}

enum gz_err gather_job_open(const struct gathering *g, struct gather_job **out)
{
    DEFER(gather_job_close) struct gather_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->g = *g;
    j->reader = *g->reader;
    j->g.reader = &j->reader;
    j->g.office.db = NULL;
    TRY(db_session_open(g->office.bank->pool, &j->g.office.db));
    TRY(job_start(gather_next, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void gather_job_wake(struct gather_job *j)
{
    worker_wake(j->worker);
}

void gather_job_close(struct gather_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->g.office.db);
    paper_reader_close(&(*j)->reader);
    free(*j);
    *j = NULL;
}
