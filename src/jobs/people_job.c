#include "jobs/people_job.h"

#include <stdlib.h>

#include "app/loan/join_matters.h"
#include "app/loan/loan_people.h"
#include "app/loan/loan_reach.h"
#include "host/host.h"
#include "jobs/job.h"

/* Records count once the courts have cosigned them, which nobody tells; a look costs one row of an
 * index. A loan takes some milliseconds of processor time, which intake needs more when a large
 * file comes: so there is a pause behind each. */
enum { PAUSE_MS = 20, LOOK_MS = 1000, AGAIN_MS = 10 * 1000 };

struct people_job {
    const struct bank *bank;
    struct db         *db;
    struct worker     *worker;
};

static int64_t run_round(void *ctx)
{
    struct people_job *j = ctx;
    bool               did = false, did_branches = false;
    enum gz_err        e = join_matters_next(j->bank, j->db, &did);
    if (e == GZ_OK && !did) e = loan_people_index(j->bank, j->db, &did);
    if (e == GZ_OK) e = loan_branches_catch_up(j->bank, j->db, &did_branches);
    if (e == GZ_OK) return did || did_branches ? PAUSE_MS : LOOK_MS;
    if (e != GZ_BUSY) log_line(LOG_ERROR, "people", "index of loans waits: %s", err_name(e));
    return AGAIN_MS;
}

enum gz_err people_job_open(const struct bank *bank, struct people_job **out)
{
    DEFER(people_job_close) struct people_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->bank = bank;
    TRY(db_session_open(bank->pool, &j->db));
    TRY(job_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void people_job_close(struct people_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    free(*j);
    *j = NULL;
}
