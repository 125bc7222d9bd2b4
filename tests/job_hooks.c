/* Lets a test wait for the background jobs of guzheng_for_tests, and delays them at random. The
 * linker puts these functions in front of those of host/worker.h and jobs/job.h.
 *
 * A connection to the abstract socket "guzheng-jobs-PID" makes every worker run one new round, with
 * its timers due. The answer counts the signs of work so far: a job was woken, or it asked for a
 * shorter pause than it takes when idle. support/waiting.py repeats this until the count stands.
 *
 * GUZHENG_TEST_JOB_DELAY_MS=2000 delays one round in four of every job by up to that time.
 *
 * GUZHENG_TEST_PAUSES names a folder. While it has a file "import" or "screening", that job finds
 * no work, as if it had a long backlog. */
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "jobs/job.h"
#include "app/litigation/import/import_writer.h"
#include "store/litigation/pre_suit_screening_queue.h"

/* One file cannot include the headers of both bank and court. */
extern const struct background_job_definition screening_job, sandbox_job;

#define WRAPPED(name)                                                                              \
    typeof(name) real_##name __asm__("__real_" #name), hooked_##name __asm__("__wrap_" #name)
WRAPPED(worker_start);
WRAPPED(worker_start_held);
WRAPPED(worker_stop);
WRAPPED(worker_wake);
WRAPPED(job_is_due);
WRAPPED(screening_queue_list_due);
WRAPPED(import_writer_run);

enum { WORKERS_MAX = 256, IDLE_MS = 500, SCREENING_IDLE_MS = 200, SANDBOX_IDLE_MS = 100 };
enum { SCREENING_RETRY_MOST_MS = 30 * 1000 };

struct watched_worker {
    struct worker *worker; /* NULL marks a free slot. */
    int64_t (*round)(void *ctx);
    void    *ctx;
    int64_t  idle_ms; /* A shorter pause means more work. It is 0 for a worker that is no job. */
    unsigned answered;
    bool     is_stopping;
};

static pthread_mutex_t       lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t        round_ended = PTHREAD_COND_INITIALIZER;
static struct watched_worker watched[WORKERS_MAX];
static unsigned              requests, signs_of_work;
static thread_local bool     is_requested_round;

static struct watched_worker *find_worker(const struct worker *worker)
{
    struct watched_worker *w = watched;
    for (; w->worker != worker; w++) assert(w + 1 < watched + WORKERS_MAX);
    return w;
}

static void delay_at_random(void)
{
    const char *limit_ms = getenv("GUZHENG_TEST_JOB_DELAY_MS");
    if (limit_ms != NULL && arc4random_uniform(4) == 0)
        usleep(arc4random_uniform((uint32_t)strtoul(limit_ms, NULL, 10)) * 1000);
}

static int64_t run_watched_round(void *ctx)
{
    struct watched_worker *w = ctx;
    if (w->idle_ms > 0) delay_at_random();
    pthread_mutex_lock(&lock);
    const unsigned request = requests;
    is_requested_round = w->answered != request;
    pthread_mutex_unlock(&lock);

    const int64_t pause_ms = w->round(w->ctx);

    pthread_mutex_lock(&lock);
    w->answered = request;
    signs_of_work += pause_ms < w->idle_ms;
    pthread_cond_broadcast(&round_ended);
    pthread_mutex_unlock(&lock);
    return pause_ms;
}

static bool owes_round(const struct watched_worker *w)
{
    return w->worker != NULL && !w->is_stopping && w->answered != requests;
}

static unsigned run_every_worker(void)
{
    pthread_mutex_lock(&lock);
    requests++;
    for (size_t i = 0; i < WORKERS_MAX; i++)
        if (owes_round(&watched[i])) real_worker_wake(watched[i].worker);
    for (size_t i = 0; i < WORKERS_MAX; i++)
        while (owes_round(&watched[i])) pthread_cond_wait(&round_ended, &lock);
    const unsigned count = signs_of_work;
    pthread_mutex_unlock(&lock);
    return count;
}

static void *answer_tests(void *unused)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    const int          listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const int          length = sprintf(address.sun_path, "%cguzheng-jobs-%d", 0, getpid());
    if (bind(listener, (struct sockaddr *)&address, sizeof address.sun_family + length) != 0 ||
        listen(listener, 1) != 0)
        return unused;
    for (;;) {
        const int test = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
        if (test < 0) return unused;
        dprintf(test, "%u", run_every_worker());
        close(test);
    }
}

/* The thread blocks all signals, which are meant for the program's own threads. */
static void start_answering(void)
{
    pthread_t thread;
    sigset_t  all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    if (pthread_create(&thread, NULL, answer_tests, NULL) == 0) pthread_detach(thread);
    pthread_sigmask(SIG_SETMASK, &before, NULL);
}

/* `ctx` is a struct job only if the worker is stored in it. */
static int64_t idle_pause_of_job(const void *ctx, struct worker *const *out)
{
    const struct job *job = ctx;
    if ((uintptr_t)out != (uintptr_t)ctx + offsetof(struct job, worker)) return IDLE_MS;
    if (job->kind == &screening_job) return SCREENING_IDLE_MS;
    return job->kind == &sandbox_job ? SANDBOX_IDLE_MS : IDLE_MS;
}

enum gz_err hooked_worker_start_held(int64_t (*round)(void *ctx), void *ctx, bool (*is_held)(void),
                                     struct worker **out)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, start_answering);
    pthread_mutex_lock(&lock);
    struct watched_worker *w = find_worker(NULL);
    *w = (struct watched_worker){
        .round = round, .ctx = ctx, .idle_ms = is_held == NULL ? 0 : idle_pause_of_job(ctx, out)};
    const enum gz_err e = real_worker_start_held(run_watched_round, w, is_held, out);
    if (e == GZ_OK) w->worker = *out;
    signs_of_work++;
    pthread_mutex_unlock(&lock);
    return e;
}

enum gz_err hooked_worker_start(int64_t (*round)(void *ctx), void *ctx, struct worker **out)
{
    return hooked_worker_start_held(round, ctx, NULL, out);
}

void hooked_worker_stop(struct worker **worker)
{
    if (*worker == NULL) return;
    pthread_mutex_lock(&lock);
    struct watched_worker *w = find_worker(*worker);
    w->is_stopping = true;
    pthread_cond_broadcast(&round_ended);
    pthread_mutex_unlock(&lock);

    real_worker_stop(worker);

    pthread_mutex_lock(&lock);
    w->worker = NULL;
    pthread_mutex_unlock(&lock);
}

void hooked_worker_wake(struct worker *worker)
{
    pthread_mutex_lock(&lock);
    signs_of_work += find_worker(worker)->idle_ms > 0;
    pthread_mutex_unlock(&lock);
    real_worker_wake(worker);
}

bool hooked_job_is_due(int64_t at_ms)
{
    return is_requested_round || real_job_is_due(at_ms);
}

static bool is_paused(const char *job)
{
    const char *folder = getenv("GUZHENG_TEST_PAUSES");
    char        path[4096];
    if (folder == NULL) return false;
    (void)snprintf(path, sizeof path, "%s/%s", folder, job);
    return access(path, F_OK) == 0;
}

enum gz_err hooked_import_writer_run(const struct litigation_context *l,
                                     struct routine_shelf *shelf, int64_t id,
                                     const _Atomic bool *is_ending)
{
    return is_paused("import") ? GZ_BUSY : real_import_writer_run(l, shelf, id, is_ending);
}

/* A loan that was screened before its records were cosigned waits for a timer in the database. */
enum gz_err hooked_screening_queue_list_due(struct db *db, int64_t until_ms,
                                            struct loan_due_for_screening *list, size_t max,
                                            size_t *n)
{
    *n = 0;
    if (is_paused("screening")) return GZ_OK;
    if (is_requested_round) until_ms += SCREENING_RETRY_MOST_MS;
    return real_screening_queue_list_due(db, until_ms, list, max, n);
}
