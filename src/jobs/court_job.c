#include "jobs/court_job.h"

#include <stdlib.h>

#include "app/court/evidence/check_pending.h"
#include "app/court/court_files.h"
#include "app/court/desk/listed_suit.h"
#include "app/court/make_receipt.h"
#include "app/court/comparison/suit_comparison.h"
#include "app/court/party/party_forward.h"
#include "base/beijing.h"
#include "host/host.h"
#include "jobs/job.h"
#include "vault/object_store.h"

enum { IDLE_MS = 10 * 1000, AGAIN_MS = 1000, WATCH_EVERY_MS = 5 * 60 * 1000 };

struct court_job {
    struct teller  teller;
    struct worker *telling_thread, *keeping_thread;
    struct db     *telling, *keeping;
    int64_t        watched_ms;
    uint64_t       checked_size;   /* of the chain's copy, up to which evidence was
                                      looked for */
    uint64_t       compared_place; /* up to which changed suits were compared with their evidence */
    uint64_t       listed_place;   /* up to which their rows of lists were made, on listed_day */
    int64_t        listed_day;
};

static int64_t sleep_after(enum gz_err e, int64_t wait_ms, const char *what)
{
    if (e == GZ_OK) return wait_ms < 0 || wait_ms > IDLE_MS ? IDLE_MS : wait_ms;
    if (outage_explains(e) || (e == GZ_BUSY && object_store_trouble() != NULL)) return AGAIN_MS;
    log_line(LOG_ERROR, "court", "%s failed: %s; tried again", what, err_name(e));
    return AGAIN_MS;
}

static int64_t tell_filers(void *ctx)
{
    struct court_job *j = ctx;
    int64_t           wait_ms = 0;
    const enum gz_err e = filer_tell(&j->teller, j->telling, &wait_ms);
    return sleep_after(e, wait_ms, "telling filers");
}

static enum gz_err check_pending(struct court_job *j)
{
    const struct court *c = j->teller.court;
    const uint64_t      size = chain_size(log_service_chain(c->records->log));
    if (size == j->checked_size) return GZ_OK;
    TRY(pending_evidence_check(c, j->keeping));
    j->checked_size = size;
    return GZ_OK;
}

static enum gz_err keep_filings(struct court_job *j)
{
    const struct court *c = j->teller.court;
    const int64_t       now_ms = clock_monotonic_ms();
    if (j->watched_ms == 0 || now_ms - j->watched_ms > WATCH_EVERY_MS) {
        TRY(court_files_expire(c, j->keeping, clock_now()));
        j->watched_ms = now_ms;
    }
    return check_pending(j);
}

/* A row holds for a day, and says what its comparison has found: so it comes behind that. */
static enum gz_err prepare_lists(struct court_job *j)
{
    const int64_t today = date_to_days(date_in_beijing(clock_now()));
    if (today != j->listed_day) j->listed_place = 0;
    j->listed_day = today;
    return listed_suits_prepare(j->teller.court, j->keeping, j->compared_place, &j->listed_place);
}

/* One suit a turn, so that evidence that waits is not held up by a large batch. */
static int64_t run_keeper(void *ctx)
{
    struct court_job *j = ctx;
    const enum gz_err kept = keep_filings(j);
    if (kept != GZ_OK) return sleep_after(kept, IDLE_MS, "looking after filings");
    enum gz_err e = suit_comparison_next(j->teller.court, j->keeping, &j->compared_place);
    if (e == GZ_MISSING) e = prepare_lists(j);
    if (e != GZ_MISSING) return sleep_after(e, 0, "comparing suits");
    return sleep_after(party_certificates_send(j->teller.court, j->keeping), IDLE_MS,
                       "sending defendants' certificates");
}

enum gz_err court_job_open(const struct teller *teller, struct court_job **out)
{
    DEFER(court_job_close) struct court_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->teller = *teller;
    j->teller.http = NULL;
    TRY(db_session_open(teller->court->records->pool, &j->telling));
    TRY(db_session_open(teller->court->records->pool, &j->keeping));
    TRY(http_many_new(&j->teller.http));
    TRY(job_start(tell_filers, j, &j->telling_thread));
    TRY(job_start(run_keeper, j, &j->keeping_thread));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void court_job_close(struct court_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->keeping_thread);
    worker_stop(&(*j)->telling_thread);
    db_close(&(*j)->keeping);
    db_close(&(*j)->telling);
    http_many_free(&(*j)->teller.http);
    free(*j);
    *j = NULL;
}

void court_job_wake(struct court_job *j)
{
    if (j == NULL) return; /* its own threads may have news before it is opened */
    worker_wake(j->keeping_thread);
    worker_wake(j->telling_thread);
    http_many_wake(j->teller.http);
}
