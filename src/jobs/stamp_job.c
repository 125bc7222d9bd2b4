#include "jobs/stamp_job.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "host/alarm.h"
#include "host/host.h"
#include "jobs/job.h"

enum { LOOK_MS = 1000 };

struct stamp_job {
    struct stamp_job_options o;
    struct http_client      *http;
    struct db               *db;
    struct worker           *worker;
    const char              *told; /* why the last try failed; NULL: it did not */
    _Atomic enum stamp_state state;
};

const char *stamp_state_name(enum stamp_state s)
{
    static const char *const names[] = {"waiting", "running", "unanswered", "refused"};
    return names[s];
}

enum stamp_state stamp_job_state(const struct stamp_job *j)
{
    return atomic_load(&j->state);
}

/* Each try says the same until somebody mends it, so only what is new is told. */
static void tell_result(struct stamp_job *j, enum gz_err e, const char *why)
{
    if (why != NULL && why != j->told)
        alarm_raise(ALARM_TIMESTAMP_MISSING, "", "timestamp", "no checkpoint is stamped now: %s",
                    why);
    if (why == NULL && j->told != NULL) log_line(LOG_INFO, "timestamp", "stamped again");
    if (why == NULL) alarm_clear(ALARM_TIMESTAMP_MISSING, "");
    j->told = why;
    atomic_store(&j->state, e == GZ_OK         ? STAMP_RUNNING
                            : e == GZ_MISMATCH ? STAMP_REFUSED
                                               : STAMP_UNANSWERED);
}

static int64_t run_round(void *ctx)
{
    struct stamp_job     *j = ctx;
    const struct stamping s = {.url = j->o.url, .roots = j->o.roots, .http = j->http};
    const char           *why = NULL;
    const enum gz_err     e = stamp_checkpoint(j->o.bank, j->db, &s, &why);
    if (e == GZ_MISSING || outage_explains(e)) return LOOK_MS;
    tell_result(j, e, e == GZ_OK ? NULL : why != NULL ? why : err_name(e));
    return j->o.every_ms;
}

enum gz_err stamp_job_open(const struct stamp_job_options *o, struct stamp_job **out)
{
    DEFER(stamp_job_close) struct stamp_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->o = *o;
    TRY(http_client_new(&j->http));
    TRY(db_session_open(o->bank->pool, &j->db));
    TRY(job_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void stamp_job_close(struct stamp_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    http_client_free(&(*j)->http);
    free(*j);
    *j = NULL;
}
