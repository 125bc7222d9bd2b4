#include "jobs/stamp_job.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "host/alarm.h"
#include "host/host.h"
#include "jobs/job.h"

enum { LOOK_MS = 1000, WHY_SIZE = 512 };

struct stamp_job {
    struct stamp_job_options o;
    struct http_client      *http;
    struct db               *db;
    struct worker           *worker;
    char                     told[WHY_SIZE]; /* why the last try failed; "": it did not */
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
    if (e != GZ_OK && strcmp(why, j->told) != 0)
        alarm_raise(ALARM_TIMESTAMP_MISSING, "", "timestamp", "no checkpoint is stamped now: %s",
                    why);
    if (e == GZ_OK && j->told[0] != 0) log_line(LOG_INFO, "timestamp", "stamped again");
    if (e == GZ_OK) alarm_clear(ALARM_TIMESTAMP_MISSING, "");
    (void)snprintf(j->told, sizeof j->told, "%s", e == GZ_OK ? "" : why);
    atomic_store(&j->state, e == GZ_OK                           ? STAMP_RUNNING
                            : e == GZ_MISMATCH || e == GZ_DENIED ? STAMP_REFUSED
                                                                 : STAMP_UNANSWERED);
}

static int64_t run_round(void *ctx)
{
    struct stamp_job          *j = ctx;
    const struct stamping      s = {.url = j->o.url, .roots = j->o.roots, .http = j->http};
    DEFER(buf_fini) struct buf why = {0};
    char                       text[WHY_SIZE];
    const enum gz_err          e = stamp_checkpoint(j->o.bank, j->db, &s, &why);
    if (e == GZ_MISSING || outage_explains(e)) return LOOK_MS;
    (void)snprintf(text, sizeof text, "%s%.*s", e == GZ_DENIED ? "the authority refuses: " : "",
                   (int)why.n, why.n == 0 ? "" : (const char *)why.p);
    tell_result(j, e, why.n > 0 ? text : err_name(e));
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
