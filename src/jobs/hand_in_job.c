#include "jobs/hand_in_job.h"

#include <stdlib.h>

#include "app/evidence/cut_deliveries.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"
#include "jobs/job.h"

enum { LOOK_MS = 10 * 60 * 1000, AGAIN_MS = 10000, SETTLE_MS = 1000, FOLDER_MODE = 0700 };

struct hand_in_job {
    struct hand_in_job_options o;
    struct db                 *db, *settling_db;
    struct worker             *worker, *settling;
};

/* Reports whose days are over, and what was sent and never handed in. */
static enum gz_err forget_old(const struct hand_in_job *j)
{
    const struct time now = clock_now();
    DB_BEGIN(j->db);
    TRY(delivery_forget_reports(j->db, now.s * 1000));
    TRY(db_commit(j->db));
    return hand_in_sweep(j->db, j->o.root, now);
}

static int64_t run_round(void *ctx)
{
    const struct hand_in_job *j = ctx;
    enum gz_err               e = hand_in_take(j->o.bank, j->db, j->o.root);
    if (e != GZ_MISSING) j->o.recorded(j->o.ctx);
    if (e == GZ_OK) return 0;
    if (e == GZ_MISSING) e = forget_old(j);
    if (e == GZ_OK) alarm_clear(ALARM_INTAKE_FAILS, "hand-in");
    if (e == GZ_OK) return LOOK_MS;
    if (outage_explains(e)) return AGAIN_MS;
    alarm_raise(ALARM_INTAKE_FAILS, "hand-in", "hand-in", "failed: %s; tried again", err_name(e));
    return AGAIN_MS;
}

/* Of all doors: a command whose file was cut off may never come again. */
static int64_t settle_cut_deliveries(void *db)
{
    return cut_deliveries_settle(db) == GZ_OK ? SETTLE_MS : AGAIN_MS;
}

/* What the process before this one was reading waits again. */
static enum gz_err recover_deliveries(struct db *db)
{
    DB_BEGIN(db);
    TRY(delivery_recover(db));
    return db_commit(db);
}

enum gz_err hand_in_job_open(const struct hand_in_job_options *o, struct hand_in_job **out)
{
    TRY(folder_make(o->root, FOLDER_MODE));
    DEFER(hand_in_job_close) struct hand_in_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->o = *o;
    TRY(db_session_open(o->bank->pool, &j->db));
    TRY(recover_deliveries(j->db));
    TRY(job_start(run_round, j, &j->worker));
    TRY(db_session_open(o->bank->pool, &j->settling_db));
    TRY(job_start(settle_cut_deliveries, j->settling_db, &j->settling));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void hand_in_job_wake(struct hand_in_job *j)
{
    worker_wake(j->worker);
}

void hand_in_job_close(struct hand_in_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->settling);
    db_close(&(*j)->settling_db);
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    free(*j);
    *j = NULL;
}
