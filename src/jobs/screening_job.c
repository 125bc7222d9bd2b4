#include "jobs/screening_job.h"

#include <stdlib.h>

#include "app/litigation/board/look_at_loans.h"
#include "app/litigation/board/suit_overview.h"
#include "app/litigation/settings_shelf.h"
#include "app/litigation/settlement/settlement_check.h"
#include "base/beijing.h"
#include "host/alarm.h"
#include "host/host.h"
#include "jobs/job.h"

enum {
    LOOK_MS = 200,        /* for news, which costs next to nothing where there are none */
    SWEEP_MS = 30 * 1000, /* through all suits, for what no news has told */
    SWEEP_SUITS = 50,
    SETTLEMENTS_MS = 1000,
    COUNT_MS = 20,        /* of last days at a time, while pages wait for them */
    STREAM_RECORDS = 200, /* in a round: a file is coming in, which needs the processors more */
    BUSY_MS = 2000,
    TROUBLE_MS = 30 * 1000,
};

struct screening_job {
    struct litigation  l;
    struct suit_board *board;
    struct days_board *days;
    struct look_marks  marks;
    bool               owes_sweep;     /* stale suits are left that no look at a loan will make */
    int64_t            sweep_ms;       /* when the next is due, by the monotonic clock */
    int64_t            settlements_ms; /* likewise */
    struct worker     *worker;
};

/* Each sweep reads all suits, and most of the stale ones are made with their loans. So while loans
 * are due, a sweep goes on only if it owes the overviews that their looks have deferred. */
static enum gz_err sweep_if_due(struct screening_job *j, const struct look_round *looks,
                                size_t *left)
{
    struct overview_round r = {0};
    const bool            is_timely = clock_monotonic_ms() >= j->sweep_ms;
    j->owes_sweep |= looks->defers_suits;
    if (!is_timely && (looks->defers_suits || !j->owes_sweep)) return GZ_OK;
    TRY(overviews_make_suits(&j->l, SWEEP_SUITS, &r));
    j->sweep_ms = clock_monotonic_ms() + SWEEP_MS;
    j->owes_sweep = r.left > 0 && (j->owes_sweep || looks->left == 0);
    *left = r.left;
    return GZ_OK;
}

static enum gz_err watch_settlements_if_due(struct screening_job *j)
{
    if (clock_monotonic_ms() < j->settlements_ms) return GZ_OK;
    j->settlements_ms = clock_monotonic_ms() + SETTLEMENTS_MS;
    return settlements_watch(&j->l);
}

static enum gz_err screen_once(struct screening_job *j, int64_t *wait_ms)
{
    struct look_round r;
    size_t            suits = 0;
    bool              has_days = false;
    const json_t     *settings = settings_shelf_now(j->l.shelf);
    if (settings != j->l.settings) j->marks = look_marks_of(settings);
    j->l.settings = settings;
    TRY(watch_settlements_if_due(j));
    TRY(loans_look_next(&j->l, j->marks, &r));
    TRY(sweep_if_due(j, &r, &suits));
    TRY(days_board_refresh(j->days, date_in_beijing(clock_now()), COUNT_MS, &has_days));
    const bool has_work = r.left + suits > 0 || has_days;
    *wait_ms = r.has_more || (has_work && r.records < STREAM_RECORDS) ? 0 : LOOK_MS;
    if (j->board == NULL) return GZ_OK;
    suit_board_set_left(j->board, r.left > suits ? r.left : suits);
    return suit_board_refresh(j->board);
}

static int64_t run_round(void *ctx)
{
    int64_t           wait_ms = 0;
    const enum gz_err e = screen_once(ctx, &wait_ms);
    if (e == GZ_OK) alarm_clear(ALARM_SCREENING_FAILED, "");
    if (e == GZ_OK) return wait_ms;
    if (e == GZ_BUSY || outage_explains(e)) return BUSY_MS;
    alarm_raise(ALARM_SCREENING_FAILED, "", "screening", "loans are not screened: %s", err_name(e));
    return TROUBLE_MS;
}

enum gz_err screening_job_open(const struct litigation *l, struct suit_board *board,
                               struct days_board *days, struct screening_job **out)
{
    DEFER(screening_job_close) struct screening_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->l = *l;
    assert(l->db == NULL && l->settings == NULL);
    j->board = board;
    j->days = days;
    TRY(db_session_open(l->bank->pool, &j->l.db));
    TRY(job_start(run_round, j, &j->worker));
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
