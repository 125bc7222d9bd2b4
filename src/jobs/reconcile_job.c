#include "jobs/reconcile_job.h"

#include <pthread.h>
#include <stdlib.h>

#include "app/evidence/record_reconciliation.h"
#include "host/alarm.h"
#include "host/host.h"
#include "jobs/job.h"

enum { DAY_S = 24 * 3600, BEIJING_S = 8 * 3600, STEP_MS = 1000 };

struct reconcile_job {
    struct reconcile_job_options o;
    pthread_mutex_t              lock;
    struct db                   *db;
    struct worker               *worker;
    struct reconcile_memory      memory;
    _Atomic bool                 is_ending;
    int64_t                      full_day, sample_at_ms; /* the thread's own */
    bool                         is_full_cut;            /* by an outage, and so still due */
};

static void alarm_difference(void *ctx, const struct found_difference *d)
{
    (void)ctx;
    reconcile_tell_difference(d);
}

static const char *subject_of_extent(enum reconcile_extent extent)
{
    return extent == RECONCILE_FULL ? "full" : "sample";
}

static void run_one(struct reconcile_job *j, enum reconcile_extent extent)
{
    const struct reconcile_listener listener = {.difference = alarm_difference,
                                                .is_over = &j->is_ending};
    struct reconcile_result         r;
    uint64_t                        seed;
    random_bytes((uint8_t *)&seed, sizeof seed);
    enum gz_err e = reconcile(j->o.bank, j->db, extent, seed, &listener, &r);
    if (e == GZ_OK && extent == RECONCILE_FULL) {
        log_line(LOG_INFO, "reconcile",
                 "full records=%llu entries=%llu differences=%llu courts=%zu silent=%zu",
                 (unsigned long long)r.records, (unsigned long long)r.entries,
                 (unsigned long long)r.differences, r.witnesses, r.silent);
        e = record_reconciliation(j->o.bank, j->db, &r);
        j->o.recorded(j->o.ctx);
    }
    if (outage_explains(e)) {
        j->is_full_cut = extent == RECONCILE_FULL;
        return;
    }
    j->is_full_cut = false;
    if (e != GZ_OK) {
        if (!j->is_ending)
            alarm_raise(ALARM_COMPARE_FAILED, subject_of_extent(extent), "reconcile",
                        "not finished: %s", err_name(e));
        return;
    }
    if (reconcile_was_alone(&r))
        log_line(LOG_WARNING, "reconcile", "no court answered: nothing was compared with them");
    reconcile_job_note(j, &r);
}

/* A full one is due once a day, at its minute or at the first moment after it. */
static bool full_is_due(struct reconcile_job *j)
{
    const int64_t local = clock_now().s + BEIJING_S;
    if (j->o.full_at_minute < 0 || j->full_day == local / DAY_S) return false;
    if (local % DAY_S / 60 < j->o.full_at_minute) return false;
    j->full_day = local / DAY_S;
    return true;
}

static bool sample_is_due(struct reconcile_job *j)
{
    const int64_t now = clock_monotonic_ms();
    if (j->o.sample_every_ms == 0 || now < j->sample_at_ms) return false;
    j->sample_at_ms = now + j->o.sample_every_ms;
    return true;
}

static int64_t run_round(void *ctx)
{
    struct reconcile_job *j = ctx;
    if (full_is_due(j) || j->is_full_cut) run_one(j, RECONCILE_FULL);
    else if (sample_is_due(j)) run_one(j, RECONCILE_SAMPLE);
    return STEP_MS;
}

enum gz_err reconcile_job_open(const struct reconcile_job_options *o, struct reconcile_job **out)
{
    DEFER(reconcile_job_close) struct reconcile_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->o = *o;
    pthread_mutex_init(&j->lock, NULL);
    /* A start in the middle of a day is no reason to compare everything: that is for the next. */
    (void)full_is_due(j);
    j->sample_at_ms = clock_monotonic_ms() + o->sample_every_ms;
    TRY(db_session_open(o->bank->pool, &j->db));
    TRY(job_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void reconcile_job_close(struct reconcile_job **j)
{
    if (*j == NULL) return;
    (*j)->is_ending = true;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->db);
    pthread_mutex_destroy(&(*j)->lock);
    free(*j);
    *j = NULL;
}

void reconcile_job_note(struct reconcile_job *j, const struct reconcile_result *r)
{
    const bool is_clean = r->extent == RECONCILE_FULL && r->differences == r->overdue;
    alarm_clear(ALARM_COMPARE_FAILED, subject_of_extent(RECONCILE_SAMPLE));
    alarm_clear(ALARM_COMPARE_FAILED, subject_of_extent(r->extent));
    if (is_clean) alarm_clear(ALARM_STORE_DAMAGED, NULL);
    /* The difference may lie at a court that has not answered. */
    if (is_clean && r->silent == 0) alarm_clear(ALARM_EVIDENCE_DIFFERS, NULL);
    pthread_mutex_lock(&j->lock);
    reconcile_remember(&j->memory, r);
    pthread_mutex_unlock(&j->lock);
}

void reconcile_job_memory(struct reconcile_job *j, struct reconcile_memory *out)
{
    pthread_mutex_lock(&j->lock);
    *out = j->memory;
    pthread_mutex_unlock(&j->lock);
}
