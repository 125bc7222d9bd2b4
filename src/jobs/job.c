#include "jobs/job.h"

#include <stdlib.h>
#include <string.h>

static void job_free(struct job **job)
{
    if (*job == NULL) return;
    free((*job)->state);
    free((*job)->options);
    free(*job);
    *job = NULL;
}

static enum gz_err job_new(const struct background_job_definition *kind, const void *options,
                           struct job **out)
{
    DEFER(job_free) struct job *job = calloc(1, sizeof *job);
    if (job == NULL) return GZ_MEMORY;
    job->kind = kind;
    if (kind->state_size > 0) {
        job->state = calloc(1, kind->state_size);
        if (job->state == NULL) return GZ_MEMORY;
    }
    if (options != NULL) {
        job->options = malloc(kind->options_size);
        if (job->options == NULL) return GZ_MEMORY;
        memcpy(job->options, options, kind->options_size);
    }
    *out = job;
    job = NULL;
    return GZ_OK;
}

static int64_t run_job_iteration(void *ctx)
{
    struct job *job = ctx;
    return job->kind->run_once(job);
}

enum gz_err job_open(const struct background_job_definition *kind, const struct bank *bank,
                     const void *options, struct job **out)
{
    assert((options != NULL) == (kind->options_size > 0));
    DEFER(job_close) struct job *job = NULL;
    TRY(job_new(kind, options, &job));
    job->bank = bank;
    if (!kind->needs_no_db_session) TRY(db_session_open(bank->pool, &job->db));
    if (kind->prepare != NULL) TRY(kind->prepare(job));
    if (kind->runs_during_outage) TRY(worker_start(run_job_iteration, job, &job->worker));
    else TRY(job_start(run_job_iteration, job, &job->worker));
    *out = job;
    job = NULL;
    return GZ_OK;
}

void job_wake(struct job *job)
{
    if (job == NULL) return;
    worker_wake(job->worker);
    if (job->kind->wake != NULL) job->kind->wake(job);
}

void job_interrupt(struct job *job)
{
    if (job == NULL) return;
    job->is_ending = true;
    if (job->kind->interrupt != NULL) job->kind->interrupt(job);
}

void job_close(struct job **job)
{
    if (*job == NULL) return;
    job_interrupt(*job);
    worker_stop(&(*job)->worker);
    db_close(&(*job)->db);
    if ((*job)->kind->release != NULL) (*job)->kind->release(*job);
    job_free(job);
}
