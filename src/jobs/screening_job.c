#include "jobs/screening_job.h"

#include <stdlib.h>

#include "app/litigation/board/suit_overview.h"
#include "host/host.h"
#include "host/worker.h"

enum {
    LOOK_MS = 2000,
    WAITING_MS = 200, /* a loan that waits for the courts, which mostly takes a second */
    TROUBLE_MS = 30 * 1000,
    ROUND_LOANS = 50, /* so that the end of the process waits half a second */
};

struct screening_job {
    struct litigation  l;
    struct suit_board *board;
    uint64_t           settings_mark;
    struct worker     *worker;
};

static int64_t run_round(void *ctx)
{
    struct screening_job *j = ctx;
    struct overview_round r = {0};
    const enum gz_err     e = overviews_make(&j->l, j->settings_mark, clock_now(), ROUND_LOANS, &r);
    suit_board_set_left(j->board, r.left);
    if (e == GZ_BUSY) return LOOK_MS;
    if (e != GZ_OK) {
        log_line(LOG_ALARM, "screening", "loans are not screened: %s", err_name(e));
        return TROUBLE_MS;
    }
    if (r.made > 0 && r.made == r.waiting) return LOOK_MS / 2 + (int64_t)r.made * WAITING_MS;
    return r.left > 0 ? 0 : LOOK_MS;
}

enum gz_err screening_job_open(const struct litigation *l, struct suit_board *board,
                               struct screening_job **out)
{
    DEFER(screening_job_close) struct screening_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->l = *l;
    assert(l->db == NULL);
    j->board = board;
    j->settings_mark = overview_settings_mark(l->settings);
    TRY(db_session_open(l->bank->pool, &j->l.db));
    TRY(worker_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void screening_job_wake(struct screening_job *j)
{
    worker_wake(j->worker);
}

void screening_job_close(struct screening_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->l.db);
    free(*j);
    *j = NULL;
}
