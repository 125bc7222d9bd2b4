/* Background jobs. A job is a thread that repeatedly calls one function and sleeps in between,
 * usually with its own database session. Each job's source file supplies that function. The
 * functions here start, wake and stop jobs. */
#pragma once
#include "app/bank.h"
#include "app/outage.h"
#include "host/worker.h"

struct job {
    const struct background_job_definition *kind;
    const struct bank                      *bank;
    /* The job's database session; NULL if this kind of job has none. */
    struct db                              *db;
    /* The job's own copy of the options that it was started with. */
    void                                   *options;
    void          *state; /* The job's private state, which starts zeroed. */
    /* Set when the job is being stopped, so that long-running work can give up. */
    _Atomic bool   is_ending;
    struct worker *worker;
};

struct background_job_definition {
    /* Does the job's next piece of work, and returns how many milliseconds to sleep before the next
     * call. */
    int64_t (*run_once)(struct job *job);
    size_t options_size, state_size;
    bool   needs_no_db_session;
    bool   runs_during_outage; /* If false, the job pauses while the database is unreachable. */

    /* This and the following callbacks may be NULL. `prepare` runs once, before the job's thread
     * starts. */
    enum gz_err (*prepare)(struct job *job);
    /* `wake` and `interrupt` are called from another thread, to end a wait inside `run_once`. */
    void (*wake)(struct job *job);
    void (*interrupt)(struct job *job);
    /* Frees the job's resources, after its thread has ended and its database session is closed. It
     * is also called if `prepare` has failed. */
    void (*release)(struct job *job);
};

/* Starts a job. `bank`, and whatever the options point to, must outlive the job. `options` is NULL
 * for a kind of job without options. For other kinds use JOB_OPEN, which checks the options'
 * type. */
enum gz_err job_open(const struct background_job_definition *kind, const struct bank *bank,
                     const void *options, struct job **out);
/* Starts a job with options. The arguments after `out` initialise its `struct <kind>_options`. */
#define JOB_OPEN(kind, bank, out, ...)                                                             \
    job_open(&(kind), (bank), &(struct kind##_options){__VA_ARGS__}, (out))

/* Ends the job's sleep, so that it runs again at once. Like job_interrupt and job_close, it does
 * nothing for a NULL job. */
void job_wake(struct job *job);
/* Asks a job to abandon any long-running work, before job_close. */
void job_interrupt(struct job *job);
void job_close(struct job **job); /* Stops the job, waits for its thread and frees it. */

/* Starts a thread that calls the function `round` repeatedly, but pauses during a database outage.
 * A call that ran into an outage is repeated as soon as the outage ends. */
static inline enum gz_err job_start(int64_t (*round)(void *ctx), void *ctx, struct worker **out)
{
    return worker_start_held(round, ctx, outage_is_on, out);
}
