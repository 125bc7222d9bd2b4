#include "jobs/watch_job.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "host/alarm.h"
#include "host/host.h"
#include "jobs/job.h"

enum { LOOK_MS = 1000, AGAIN_MS = 10000 };

struct watch_job {
    struct watch_job_options o;
    struct db               *db;
    struct worker           *worker;
    pthread_mutex_t          lock;
    struct inbox_counts      counts; /* behind lock for others than the thread */
};

static bool was_waiting(const struct inbox_counts *before, const struct inbox_wait *w)
{
    for (size_t i = 0; i < before->waiting && i < INBOX_WAITS_MAX; i++)
        if (before->waits[i].kind == w->kind && strcmp(before->waits[i].name, w->name) == 0)
            return true;
    return false;
}

/* Each once. Names may be those of customers, so the status alone tells them. */
static void tell_waiting(const struct inbox_counts *before, const struct inbox_counts *now)
{
    for (size_t i = 0; i < now->waiting && i < INBOX_WAITS_MAX; i++)
        if (!was_waiting(before, &now->waits[i]))
            log_line(LOG_WARNING, "inbox", "a file waits code=%s: see guzheng status",
                     inbox_wait_code(now->waits[i].kind));
}

static int64_t run_round(void *ctx)
{
    struct watch_job   *j = ctx;
    struct inbox_counts counts = j->counts;
    const enum gz_err e = inbox_take(j->o.bank, j->db, j->o.inbox, j->o.done, clock_now(), &counts);
    const uint64_t taken = counts.taken - j->counts.taken;
    tell_waiting(&j->counts, &counts);
    pthread_mutex_lock(&j->lock);
    j->counts = counts;
    pthread_mutex_unlock(&j->lock);
    if (taken > 0) log_line(LOG_INFO, "inbox", "taken files=%llu", (unsigned long long)taken);
    if (taken > 0 || e != GZ_OK) j->o.recorded(j->o.ctx);
    if (e == GZ_OK) alarm_set_if(ALARM_INTAKE_FAILS, "inbox", counts.waiting > 0);
    if (e == GZ_OK) return LOOK_MS;
    if (outage_explains(e)) return LOOK_MS;
    alarm_raise(ALARM_INTAKE_FAILS, "inbox", "inbox", "failed: %s; tried again", err_name(e));
    return AGAIN_MS;
}

enum gz_err watch_job_open(const struct watch_job_options *o, struct watch_job **out)
{
    DEFER(watch_job_close) struct watch_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->o = *o;
    pthread_mutex_init(&j->lock, NULL);
    if (!inbox_can_move(o->inbox, o->done))
        log_line(LOG_WARNING, "inbox", "no file will be taken: %s", INBOX_MOVE_HINT);
    TRY(db_session_open(o->bank->pool, &j->db));
    TRY(job_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void watch_job_counts(struct watch_job *j, struct inbox_counts *out)
{
    pthread_mutex_lock(&j->lock);
    *out = j->counts;
    pthread_mutex_unlock(&j->lock);
}

void watch_job_close(struct watch_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    pthread_mutex_destroy(&(*j)->lock);
    free(*j);
    *j = NULL;
}
