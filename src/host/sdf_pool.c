#include "host/sdf_pool.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/refusal.h"
#include "host/cond.h"
#include "host/host.h"
#include "host/turn.h"

enum { THREADS_MAX = 2 * SDF_SESSIONS_MAX, GROW_AGAIN_MS = 10000, CLOSE_MS = 1000 };

/* A request and its tasks are on the caller's stack. A thread works on copies, and the caller that
 * gives up clears the thread's pointer to its task. */
struct request {
    const struct sdf_key *key;
    struct buf           *why;
    enum gz_err           result;
    size_t                left;
    int64_t               answered_ms;
};
struct task {
    struct request  *request;
    struct sdf_call *call;
    struct task    **taken_by;
    bool             is_queued;
    TAILQ_ENTRY(task) link;
};
struct pool {
    struct pool       *next;
    char               path[SDF_PATH_SIZE];
    struct sdf_library library;
    pthread_cond_t     has_work, has_news;
    TAILQ_HEAD(, task) queue;
    /* After a failure all threads are retired: each closes its session once it can, and ends. */
    uint64_t generation;
    size_t   threads_n, serving_n; /* With and without the retired threads. */
    size_t   starting_n, tasks_n;
    int64_t  grow_at_ms;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* Guards all pools and their tasks. */
static struct pool    *pools;

static void retire_threads(struct pool *p)
{
    p->generation++;
    p->serving_n = p->starting_n;
    p->grow_at_ms = 0;
    pthread_cond_broadcast(&p->has_work);
    pthread_cond_broadcast(&p->has_news);
}

/* Releases the lock meanwhile. A session that was idle may have been cut, so a new one is tried. */
static enum gz_err call_unlocked(struct sdf_session *s, struct sdf_key key, struct sdf_call *call,
                                 struct buf *why)
{
    const bool was_open = s->is_open;
    pthread_mutex_unlock(&lock);
    enum gz_err e = sdf_session_call(s, &key, call, why);
    if (e == GZ_BUSY && was_open) {
        sdf_session_close(s);
        why->n = 0;
        e = sdf_session_call(s, &key, call, why);
    }
    pthread_mutex_lock(&lock);
    return e;
}

/* Returns false if the thread got no session and has left the task to the others, as happens when
 * the device allows fewer sessions than are configured. */
static bool serve_task(struct pool *p, struct sdf_session *s, struct task *t)
{
    DEFER(buf_fini) struct buf why = {0};
    const uint64_t             generation = p->generation;
    struct sdf_call            call = *t->call;
    TAILQ_REMOVE(&p->queue, t, link);
    t->is_queued = false;
    t->taken_by = &t;
    const enum gz_err e = call_unlocked(s, *t->request->key, &call, &why);
    if (t != NULL && e == GZ_OK) *t->call = call;
    explicit_bzero(&call, sizeof call);
    if (t == NULL) return true;
    t->taken_by = NULL;
    if (!s->is_open && generation == p->generation && p->serving_n > 1) {
        TAILQ_INSERT_HEAD(&p->queue, t, link);
        t->is_queued = true;
        p->serving_n--;
        p->grow_at_ms = clock_monotonic_ms() + GROW_AGAIN_MS;
        pthread_cond_signal(&p->has_work);
        return false;
    }
    struct request *r = t->request;
    r->answered_ms = clock_monotonic_ms();
    if (e != GZ_OK && r->result == GZ_OK)
        r->result = buf_add(r->why, buf_bytes(&why)) == GZ_OK ? e : GZ_MEMORY;
    if (--r->left == 0 || e != GZ_OK) pthread_cond_broadcast(&p->has_news);
    if (e == GZ_BUSY && generation == p->generation) retire_threads(p);
    return true;
}

static void *run_session(void *pool)
{
    struct pool       *p = pool;
    struct sdf_session session = {.library = &p->library};
    pthread_mutex_lock(&lock);
    p->starting_n--;
    for (const uint64_t generation = p->generation; generation == p->generation;) {
        if (TAILQ_EMPTY(&p->queue)) pthread_cond_wait(&p->has_work, &lock);
        else if (!serve_task(p, &session, TAILQ_FIRST(&p->queue))) break;
    }
    pthread_mutex_unlock(&lock);
    sdf_session_close(&session);
    TURN_TAKE(lock);
    p->threads_n--;
    pthread_cond_broadcast(&p->has_news);
    return NULL;
}

static void start_threads(struct pool *p, size_t sessions)
{
    pthread_t thread;
    while (p->serving_n < sessions && p->serving_n < p->tasks_n && p->threads_n < THREADS_MAX &&
           clock_monotonic_ms() >= p->grow_at_ms &&
           pthread_create(&thread, NULL, run_session, p) == 0) {
        pthread_detach(thread);
        p->threads_n++, p->serving_n++, p->starting_n++;
    }
}

static struct pool *find_pool(const char path[SDF_PATH_SIZE])
{
    for (struct pool *p = pools; p != NULL; p = p->next)
        if (strcmp(p->path, path) == 0) return p;
    struct pool *p = calloc(1, sizeof *p);
    if (p == NULL) return NULL;
    memcpy(p->path, path, sizeof p->path);
    pthread_mutex_init(&p->library.lock, NULL);
    cond_init(&p->has_work);
    cond_init(&p->has_news);
    TAILQ_INIT(&p->queue);
    p->next = pools;
    return pools = p;
}

static enum gz_err await_answers(struct pool *p, const struct request *r)
{
    while (r->left > 0 && r->result == GZ_OK) {
        if (clock_monotonic_ms() >= r->answered_ms + SDF_ANSWER_MS) {
            retire_threads(p);
            return refuse(r->why, GZ_BUSY, "密码设备无响应：请检查设备及其连接\n");
        }
        start_threads(p, r->key->sessions);
        (void)cond_wait_until(&p->has_news, &lock, r->answered_ms + SDF_ANSWER_MS);
    }
    return r->result;
}

enum gz_err sdf_pool_call(const struct sdf_key *k, struct sdf_call *calls, size_t n,
                          struct buf *why)
{
    struct request r = {k, why, GZ_OK, n, clock_monotonic_ms()};
    struct task    tasks[SDF_CALLS_MAX];
    assert(n <= SDF_CALLS_MAX);
    TURN_TAKE(lock);
    struct pool *p = find_pool(k->library);
    if (p == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        tasks[i] = (struct task){.request = &r, .call = &calls[i], .is_queued = true};
        TAILQ_INSERT_TAIL(&p->queue, &tasks[i], link);
        pthread_cond_signal(&p->has_work);
    }
    p->tasks_n += n;
    const enum gz_err e = await_answers(p, &r);
    p->tasks_n -= n;
    for (struct task *t = tasks; t < tasks + n; t++) {
        if (t->is_queued) TAILQ_REMOVE(&p->queue, t, link);
        if (t->taken_by != NULL) *t->taken_by = NULL;
    }
    return e;
}

void sdf_pool_close(void)
{
    const int64_t until_ms = clock_monotonic_ms() + CLOSE_MS;
    TURN_TAKE(lock);
    for (struct pool *p = pools; p != NULL; p = p->next) {
        retire_threads(p);
        while (p->threads_n > 0 && cond_wait_until(&p->has_news, &lock, until_ms)) {
        }
    }
}
