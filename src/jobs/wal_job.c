#include "jobs/wal_job.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "host/host.h"
#include "host/worker.h"
#include "store/db/wal.h"

enum { AGAIN_MS = 500, IDLE_MS = 3600 * 1000 }; /* a wake ends it at once */

struct wal_job {
    struct db     *db;
    struct worker *worker;
    _Atomic bool   is_due;
};

static void tell(void *ctx)
{
    struct wal_job *j = ctx;
    if (!atomic_exchange(&j->is_due, true)) worker_wake(j->worker);
}

static int64_t run_round(void *ctx)
{
    struct wal_job *j = ctx;
    if (!j->is_due) return IDLE_MS;
    const enum gz_err e = db_carry_wal(j->db);
    if (e != GZ_OK && e != GZ_BUSY)
        log_line(LOG_ERROR, "store", "database: its log stays long: %s", err_name(e));
    j->is_due = e != GZ_OK; /* only now: what came meanwhile was carried too */
    return e == GZ_OK ? IDLE_MS : AGAIN_MS;
}

enum gz_err wal_job_open(struct db_pool *pool, struct wal_job **out)
{
    DEFER(wal_job_close) struct wal_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    TRY(db_session_open(pool, &j->db));
    TRY(worker_start(run_round, j, &j->worker));
    TRY(db_set_keeper(j->db, (struct wal_keeper){tell, j}));
    *out = j;
    j = NULL;
    return GZ_OK;
}

/* Nobody tells it any more once the database says so; a turn that does not come in time is no
 * reason to leave it with a pointer to nothing. */
void wal_job_close(struct wal_job **j)
{
    if (*j == NULL) return;
    while ((*j)->db != NULL && db_set_keeper((*j)->db, (struct wal_keeper){0}) == GZ_BUSY) continue;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    free(*j);
    *j = NULL;
}
