#include "jobs/screening_job.h"

#include <stdlib.h>

#include "app/litigation/board/suit_overview.h"
#include "host/host.h"
#include "host/worker.h"
#include "store/litigation/loan_change.h"

enum {
    LOOK_MS = 200,        /* for news, which costs next to nothing where there are none */
    SWEEP_MS = 30 * 1000, /* through all loans, for what no news has told */
    BUSY_MS = 2000,
    WAITING_MS = 200, /* for each loan that waits for the courts, which mostly takes less */
    TROUBLE_MS = 30 * 1000,
    ROUND_LOANS = 50, /* so that the end of the process waits half a second */
};

struct screening_job {
    struct litigation  l;
    struct suit_board *board;
    uint64_t           settings_mark;
    int64_t            change, record; /* up to which news were taken */
    uint64_t           swept_round;
    int64_t            sweep_ms; /* when the next is due, by the monotonic clock */
    struct worker     *worker;
};

struct loan_news_list {
    size_t  n;
    bool    has_more;
    int64_t matter_ids[ROUND_LOANS];
};

static enum gz_err note_loan(void *ctx, int64_t matter_id)
{
    struct loan_news_list *news = ctx;
    for (size_t i = 0; i < news->n; i++)
        if (news->matter_ids[i] == matter_id) return GZ_OK;
    if (news->n < ROUND_LOANS) news->matter_ids[news->n++] = matter_id;
    else news->has_more = true;
    return GZ_OK;
}

/* At once where some are left, unless all that were made only wait for the courts. */
static void plan_sweep(struct screening_job *j, const struct overview_round *r)
{
    const bool    goes_on = r->left > 0 && r->made > r->waiting;
    const int64_t wait_ms = goes_on          ? 0
                            : r->waiting > 0 ? (int64_t)(r->waiting + 1) * WAITING_MS
                                             : SWEEP_MS;
    const int64_t at_ms = clock_monotonic_ms() + wait_ms;
    if (at_ms < j->sweep_ms) j->sweep_ms = at_ms;
}

/* Before any sweep, so that a new record does not wait behind a new day's thousands. */
static enum gz_err take_news(struct screening_job *j)
{
    struct loan_news_list news = {0};
    struct overview_round r = {0};
    TRY(loan_records_after(j->l.db, &j->record, note_loan, &news));
    TRY(loan_changes_after(j->l.db, &j->change, note_loan, &news));
    TRY(overviews_make_of(&j->l, j->settings_mark, clock_now(), news.matter_ids, news.n, &r));
    if (news.has_more) j->sweep_ms = 0;
    plan_sweep(j, &r);
    return GZ_OK;
}

static enum gz_err sweep_if_due(struct screening_job *j)
{
    const struct time     now = clock_now();
    const uint64_t        round = overview_round_of(j->settings_mark, now);
    struct overview_round r = {0};
    if (round == j->swept_round && clock_monotonic_ms() < j->sweep_ms) return GZ_OK;
    const enum gz_err e = overviews_make(&j->l, j->settings_mark, now, ROUND_LOANS, &r);
    suit_board_set_left(j->board, r.left);
    j->swept_round = round;
    j->sweep_ms = INT64_MAX;
    plan_sweep(j, &r);
    return e;
}

static int64_t run_round(void *ctx)
{
    struct screening_job *j = ctx;
    enum gz_err           e = take_news(j);
    if (e == GZ_OK) e = sweep_if_due(j);
    if (e == GZ_OK) e = suit_board_refresh(j->board);
    if (e == GZ_OK) return j->sweep_ms <= clock_monotonic_ms() ? 0 : LOOK_MS;
    j->sweep_ms = 0; /* for the news that were taken and not made */
    if (e == GZ_BUSY) return BUSY_MS;
    log_line(LOG_ALARM, "screening", "loans are not screened: %s", err_name(e));
    return TROUBLE_MS;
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
    TRY(loan_changes_last(j->l.db, &j->change)); /* what came before, the first sweep finds */
    TRY(loan_records_last(j->l.db, &j->record));
    TRY(worker_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void screening_job_close(struct screening_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->l.db);
    free(*j);
    *j = NULL;
}
