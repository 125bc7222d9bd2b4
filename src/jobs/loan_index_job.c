#include "jobs/loan_index_job.h"

#include <stdlib.h>

#include "app/loan/find_loans.h"
#include "host/host.h"
#include "jobs/job.h"
#include "store/litigation/loan_change.h"

enum {
    PAUSE_MS = 5,
    LOOK_MS = 1000,
    AGAIN_MS = 10 * 1000,
    STREAM_RECORDS = 200, /* since the last round: a file is coming in */
};

struct loan_index_job {
    const struct bank *bank;
    struct db         *db;
    int64_t            newest; /* record, at the last round */
    struct worker     *worker;
};

/* A large file needs the processors more, and the files behind it are of the same loans. */
static int64_t index_round(void *ctx)
{
    struct loan_index_job *j = ctx;
    const int64_t          before = j->newest;
    bool                   is_behind = false;
    enum gz_err            e = loan_records_last(j->db, &j->newest);
    if (e == GZ_OK && j->newest - before < STREAM_RECORDS)
        e = loan_index_catch_up(j->bank, j->db, &is_behind);
    if (e == GZ_OK) return is_behind ? PAUSE_MS : LOOK_MS;
    if (e != GZ_BUSY) log_line(LOG_ERROR, "loans", "index for searches waits: %s", err_name(e));
    return AGAIN_MS;
}

enum gz_err loan_index_job_open(const struct bank *bank, struct loan_index_job **out)
{
    DEFER(loan_index_job_close) struct loan_index_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->bank = bank;
    TRY(db_session_open(bank->pool, &j->db));
    TRY(job_start(index_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void loan_index_job_close(struct loan_index_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    free(*j);
    *j = NULL;
}
