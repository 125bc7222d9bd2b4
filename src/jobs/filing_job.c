#include "jobs/filing_job.h"

#include <stdlib.h>
#include <time.h>

#include "app/litigation/filing/fetch_court_papers.h"
#include "app/litigation/filing/read_court_list.h"
#include "app/litigation/filing/send_filings.h"
#include "app/litigation/filing/send_kept.h"
#include "app/litigation/motion/motion_work.h"
#include "host/alarm.h"
#include "host/host.h"
#include "jobs/job.h"
#include "store/litigation/filing.h"

enum { LOOK_MS = 1000, TROUBLE_MS = 10 * 1000 };

struct filing_job {
    struct filing_job_options o;
    struct filing_sender      sender;
    struct worker            *worker;
    int64_t                   read_at_ms;  /* clock_monotonic_ms */
    _Atomic unsigned          asked, done; /* readings of the whole list for which somebody waits */
};

static enum gz_err work_once(struct filing_job *j)
{
    TRY(filings_send(&j->sender));
    const unsigned asked = j->asked;
    const bool     is_due = clock_monotonic_ms() >= j->read_at_ms || asked != j->done;
    if (!is_due || filing_sender_is_paused(&j->sender)) return GZ_OK;
    TRY(court_rules_read(&j->sender, 1));
    TRY(court_list_read(&j->sender, asked != j->done));
    j->done = asked;
    TRY(court_papers_fetch(&j->sender));
    TRY(kept_evidence_send(&j->sender));
    j->read_at_ms = clock_monotonic_ms() + j->o.read_every_ms;
    return GZ_OK;
}

static int64_t run_round(void *ctx)
{
    struct filing_job *j = ctx;
    int64_t            due_s = 0;
    const enum gz_err  e = work_once(j);
    if (e == GZ_BUSY || outage_explains(e)) return LOOK_MS;
    if (e != GZ_OK) {
        alarm_raise(ALARM_FILING_STUCK, "sender", "filing", "filings wait: %s", err_name(e));
        return TROUBLE_MS;
    }
    alarm_clear(ALARM_FILING_STUCK, "sender");
    /* A full batch leaves some that are due already. */
    const bool is_due = filing_next_due(j->sender.db, &due_s) == GZ_OK && due_s <= clock_now().s;
    return is_due && !filing_sender_is_paused(&j->sender) ? 0 : LOOK_MS;
}

enum gz_err filing_job_open(const struct filing_job_options *o, struct filing_job **out)
{
    DEFER(filing_job_close) struct filing_job *j = calloc(1, sizeof *j);
    struct court_feed                          none = {0};
    if (j == NULL) return GZ_MEMORY;
    j->o = *o;
    j->sender = (struct filing_sender){.bank = o->bank,
                                       .suits = o->suits,
                                       .limits = court_limits_of(&none),
                                       .let_motion_go = motion_let_go};
    TRY(db_session_open(o->bank->pool, &j->sender.db));
    TRY(court_client_open(o->court, &j->sender.client));
    TRY(filings_recover(j->sender.db));
    TRY(job_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void filing_job_wake(struct filing_job *j)
{
    worker_wake(j->worker);
}

enum gz_err filing_job_list(struct filing_job *j, int64_t ms)
{
    const int64_t         until_ms = clock_monotonic_ms() + ms;
    const struct timespec pause = {.tv_nsec = 20 * 1000000};
    const unsigned        own = ++j->asked;
    worker_wake(j->worker);
    while ((int)(j->done - own) < 0) {
        if (clock_monotonic_ms() > until_ms) return GZ_BUSY;
        (void)nanosleep(&pause, NULL);
    }
    return GZ_OK;
}

void filing_job_close(struct filing_job **j)
{
    if (*j == NULL) return;
    (*j)->sender.client.is_ending = true;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->sender.db);
    court_client_close(&(*j)->sender.client);
    free(*j);
    *j = NULL;
}
