#include "jobs/stray_job.h"

#include <stdlib.h>

#include "app/evidence/stray_file.h"
#include "app/loan/find_strays.h"
#include "host/host.h"
#include "jobs/job.h"

/* Nobody is told before the morning, so the job takes a small part of a core, and none while
 * records stream in, unless they never stop. */
enum { PAUSE_MS = 200, LOOK_MS = 1000, AGAIN_MS = 30 * 1000, BEHIND_MS = 10 * 60 * 1000 };

struct stray_job {
    struct stray_job_options o;
    struct db               *db;
    int64_t                  newest_id;  /* the newest record at the round before */
    int64_t                  written_ms; /* until when the file tells them; 0: it is stale */
    struct worker           *worker;
};

static enum gz_err write_file(struct stray_job *j)
{
    int64_t until_ms = 0;
    if (j->o.done[0] == 0) return GZ_OK;
    TRY(strays_told_until(j->db, j->o.files_in_minute, clock_now(), &until_ms));
    if (until_ms != j->written_ms) TRY(stray_file_write(j->db, j->o.done, until_ms));
    j->written_ms = until_ms;
    return GZ_OK;
}

static enum gz_err look_for_strays(struct stray_job *j, bool *did)
{
    const int64_t before = j->newest_id;
    TRY(record_last_id(j->db, &j->newest_id));
    const bool    is_quiet = j->newest_id == before;
    const int64_t until_ms = is_quiet ? INT64_MAX : time_to_ms(clock_now()) - BEHIND_MS;
    TRY(strays_find_next(j->o.bank, j->db, until_ms, did));
    if (!*did) return write_file(j);
    j->written_ms = 0;
    return GZ_OK;
}

static int64_t run_round(void *ctx)
{
    bool              did = false;
    const enum gz_err e = look_for_strays(ctx, &did);
    if (e == GZ_OK) return did ? PAUSE_MS : LOOK_MS;
    if (e != GZ_BUSY) log_line(LOG_WARNING, "strays", "the look waits: %s", err_name(e));
    return AGAIN_MS;
}

enum gz_err stray_job_open(const struct stray_job_options *o, struct stray_job **out)
{
    DEFER(stray_job_close) struct stray_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->o = *o;
    TRY(db_session_open(o->bank->pool, &j->db));
    TRY(job_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void stray_job_close(struct stray_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    free(*j);
    *j = NULL;
}
