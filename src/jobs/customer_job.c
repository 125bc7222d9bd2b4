#include "jobs/customer_job.h"

#include <stdlib.h>

#include "app/litigation/notice/remind_customers.h"
#include "host/host.h"
#include "jobs/job.h"

/* A pause follows each loan, so that intake keeps the processor. */
enum { PAUSE_MS = 20, IDLE_MS = 1000, AFTER_FAILURE_MS = 5000 };

struct customer_job {
    struct customer_job_options o;
    struct db                  *db;
    struct worker              *worker;
    int64_t                     loan_id;                /* the last one of this pass */
    int64_t                     look_at_ms, send_at_ms; /* clock_monotonic_ms */
};

static enum gz_err look_at_next_loan(struct customer_job *j)
{
    int64_t     id = j->loan_id;
    enum gz_err e = j->o.webhook.url[0] == 0 ? GZ_MISSING : customer_loan_next(j->db, &id);
    if (e == GZ_MISSING) {
        j->loan_id = 0;
        j->look_at_ms = clock_monotonic_ms() + j->o.look_every_ms;
        return customer_messages_expire(j->db, clock_now());
    }
    TRY(e);
    const struct litigation l = {
        .bank = j->o.bank, .db = j->db, .settings = settings_shelf_now(j->o.shelf)};
    e = remind_customers(&l, id, clock_now());
    if (outage_explains(e)) return e;
    if (e != GZ_OK && e != GZ_MISSING && e != GZ_ERASED && e != GZ_BUSY)
        log_line(LOG_WARNING, "phone", "no reminders for loan=%lld error=%s", (long long)id,
                 err_name(e));
    j->loan_id = id;
    return GZ_OK;
}

static int64_t run_customer_round(void *ctx)
{
    struct customer_job *j = ctx;
    int64_t              pause_ms = IDLE_MS;
    if (clock_monotonic_ms() >= j->look_at_ms && look_at_next_loan(j) == GZ_OK) pause_ms = PAUSE_MS;
    if (j->o.webhook.url[0] == 0) return j->o.look_every_ms;
    if (clock_monotonic_ms() < j->send_at_ms) return pause_ms;
    const enum gz_err e = app_webhook_send_next(&j->o.webhook, j->db, clock_now());
    if (e != GZ_OK && e != GZ_MISSING) j->send_at_ms = clock_monotonic_ms() + AFTER_FAILURE_MS;
    return e == GZ_OK ? PAUSE_MS : pause_ms;
}

enum gz_err customer_job_open(const struct customer_job_options *o, struct customer_job **out)
{
    DEFER(customer_job_close) struct customer_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->o = *o;
    TRY(http_client_new(&j->o.webhook.http));
    TRY(db_session_open(o->bank->pool, &j->db));
    TRY(job_start(run_customer_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void customer_job_close(struct customer_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    http_client_free(&(*j)->o.webhook.http);
    free(*j);
    *j = NULL;
}
