#include "host/sdf_pool.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/refusal.h"
#include "host/cond.h"
#include "host/host.h"
#include "host/turn.h"

enum {
    THREADS_MAX = 2 * SDF_SESSIONS_MAX,
    RIGHTS_MAX = 32,
    GROW_AGAIN_MS = 10000,
    LOGIN_MS_PER_REST_MS = 4,
    WATCH_MS = 250,
    CLOSE_MS = 1000,
    LATE_LOGIN_MS = 5000,
};
#define NO_ANSWER BYTES_LIT("密码设备无响应：请检查设备及其连接\n")

/* A request is on its caller's stack. Threads work on copies, so the caller can leave at any time.
 */
struct request {
    const struct sdf_key *key;
    struct sdf_call      *calls;
    uint64_t              waiting; /* A bit for each call that no thread has taken. */
    size_t                unanswered_n;
    size_t                retries_left; /* Each session that was open may prove to be cut. */
    enum gz_err           result;
    struct buf           *why;
    pthread_cond_t        has_ended;
    TAILQ_ENTRY(request) link;
};
/* A thread has one session, and ends when that is closed. */
struct thread {
    struct pool *pool;
    enum { THREAD_IDLE, THREAD_LOGS_IN, THREAD_CALLS, THREAD_ENDS } state;
    pthread_cond_t     has_work;
    struct request    *request; /* Whose call it makes; NULL once that caller has left. */
    size_t             call_at;
    size_t             rights_n;
    unsigned           rights[RIGHTS_MAX]; /* The keys for which it has logged in. */
    /* Unless it is idle, the thread uses these without the lock. */
    struct sdf_key     key;
    struct sdf_call    call;
    struct sdf_session session;
    TAILQ_ENTRY(thread) link;
};
struct pool {
    struct pool       *next;
    char               path[SDF_PATH_SIZE];
    struct sdf_library library;
    TAILQ_HEAD(, request) requests;
    TAILQ_HEAD(, thread) threads;
    size_t         threads_n;
    unsigned       sessions_max; /* The most that any of its keys has asked for. */
    struct thread *logging_in;   /* One thread at a time logs in, and holds no call meanwhile. */
    int64_t        now_ms, grow_at_ms;
    bool           is_closing;
    pthread_cond_t has_lost_thread;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* Guards the pools and their requests. */
static struct pool    *pools;

/* --- what the threads can do ------------------------------------------------------------------ */

/* Nobody waits for such a thread. It keeps its session, and serves again if its call returns. */
static bool is_overdue(const struct thread *t)
{
    return t->state != THREAD_IDLE && t->pool->now_ms >= t->session.deadline_ms;
}

static bool has_right(const struct thread *t, unsigned index)
{
    for (size_t i = 0; i < t->rights_n && i < RIGHTS_MAX; i++)
        if (t->rights[i] == index) return true;
    return false;
}

static size_t count_usable_threads(const struct pool *p)
{
    const struct thread *t;
    size_t               n = 0;
    TAILQ_FOREACH(t, &p->threads, link) n += !is_overdue(t);
    return n;
}

static bool can_serve_key(const struct pool *p, unsigned index)
{
    const struct thread *t;
    TAILQ_FOREACH(t, &p->threads, link)
        if (!is_overdue(t) && has_right(t, index)) return true;
    return false;
}

static struct thread *find_thread_to_call(const struct pool *p, unsigned index)
{
    struct thread *t;
    TAILQ_FOREACH(t, &p->threads, link)
        if (t->state == THREAD_IDLE && has_right(t, index)) return t;
    return NULL;
}

/* Takes the idle thread that the other keys will miss least. */
static struct thread *find_thread_to_log_in(const struct pool *p)
{
    struct thread *t, *found = NULL;
    TAILQ_FOREACH(t, &p->threads, link)
        if (t->state == THREAD_IDLE && (found == NULL || t->rights_n < found->rights_n)) found = t;
    return found;
}

/* --- giving out the work ---------------------------------------------------------------------- */

static bool is_waiting(const struct request *r)
{
    return r->waiting != 0 && r->result == GZ_OK;
}

static void fail_request(struct request *r, enum gz_err e, struct bytes why)
{
    if (r->result != GZ_OK) return;
    r->result = buf_add(r->why, why) == GZ_OK ? e : GZ_MEMORY;
    pthread_cond_signal(&r->has_ended);
}

static void *run_thread(void *thread);

static struct thread *start_thread(struct pool *p)
{
    struct thread *t = p->threads_n < THREADS_MAX ? calloc(1, sizeof *t) : NULL;
    pthread_t      id;
    if (t == NULL) return NULL;
    t->pool = p;
    t->session.library = &p->library;
    cond_init(&t->has_work);
    if (pthread_create(&id, NULL, run_thread, t) != 0) {
        free(t);
        return NULL;
    }
    pthread_detach(id);
    TAILQ_INSERT_TAIL(&p->threads, t, link);
    p->threads_n++;
    return t;
}

static void wake_thread(struct thread *t, const struct sdf_key *k)
{
    t->key = *k;
    t->session.deadline_ms = t->pool->now_ms + k->timeout_ms;
    pthread_cond_signal(&t->has_work);
}

static void start_calls(const struct pool *p, struct request *r)
{
    while (is_waiting(r)) {
        struct thread *t = find_thread_to_call(p, r->key->index);
        if (t == NULL) return;
        t->state = THREAD_CALLS;
        t->request = r;
        t->call_at = (size_t)__builtin_ctzll(r->waiting);
        t->call = r->calls[t->call_at];
        r->waiting &= r->waiting - 1;
        wake_thread(t, r->key);
    }
}

/* Gets one more session ready for a request that has found none free. */
static void start_login(struct pool *p, struct request *r)
{
    const bool may_grow = p->now_ms >= p->grow_at_ms, is_needed = !can_serve_key(p, r->key->index);
    if (p->logging_in != NULL) {
        if (is_needed && is_overdue(p->logging_in)) fail_request(r, GZ_BUSY, NO_ANSWER);
        return;
    }
    if (!is_needed && !may_grow) return;
    const size_t   usable_n = count_usable_threads(p);
    struct thread *t = find_thread_to_log_in(p);
    if (t == NULL && (usable_n == 0 || (may_grow && usable_n < r->key->sessions)))
        t = start_thread(p);
    if (t == NULL && usable_n == 0) fail_request(r, GZ_BUSY, NO_ANSWER);
    if (t == NULL) return;
    t->state = THREAD_LOGS_IN;
    p->logging_in = t;
    wake_thread(t, r->key);
}

/* Runs after each change, and every WATCH_MS while a caller waits. The oldest request goes first.
 */
static void give_out_work(struct pool *p)
{
    const struct thread *t;
    struct request      *r;
    p->now_ms = clock_monotonic_ms();
    TAILQ_FOREACH(t, &p->threads, link)
        if (t->request != NULL && is_overdue(t)) fail_request(t->request, GZ_BUSY, NO_ANSWER);
    TAILQ_FOREACH(r, &p->requests, link) {
        start_calls(p, r);
        if (is_waiting(r)) start_login(p, r);
    }
    /* Another session may log in instead. But none can be opened while an opening hangs. */
    t = p->logging_in;
    if (t != NULL && is_overdue(t) && t->session.is_open) p->logging_in = NULL;
}

/* --- a thread --------------------------------------------------------------------------------- */

/* Requests fail only if no other session can help. Another one can if this one had been cut, or if
 * the device allows fewer sessions than are configured. */
static void settle_failed_login(struct thread *t, bool was_open, enum gz_err e, struct bytes why)
{
    struct pool    *p = t->pool;
    struct request *r;
    const bool      is_lost = !t->session.is_open;
    if (is_lost && was_open) return;
    const bool has_others = count_usable_threads(p) > 1;
    if (has_others) p->grow_at_ms = p->now_ms + GROW_AGAIN_MS;
    if (is_lost ? has_others : can_serve_key(p, t->key.index)) return;
    TAILQ_FOREACH(r, &p->requests, link)
        if (is_waiting(r) && (is_lost || r->key->index == t->key.index)) fail_request(r, e, why);
}

/* The rest after a slow login lets other processes have their turn. */
static void settle_login(struct thread *t, int64_t began_ms)
{
    struct pool  *p = t->pool;
    const int64_t rested_ms = p->now_ms + (p->now_ms - began_ms) / LOGIN_MS_PER_REST_MS;
    t->rights[t->rights_n++ % RIGHTS_MAX] = t->key.index;
    if (rested_ms > p->grow_at_ms) p->grow_at_ms = rested_ms;
}

static void settle_call(struct thread *t, enum gz_err e, struct bytes why)
{
    struct request *r = t->request;
    t->request = NULL;
    if (r == NULL) return;
    if (e == GZ_OK) {
        r->calls[t->call_at] = t->call;
        if (--r->unanswered_n == 0) pthread_cond_signal(&r->has_ended);
    } else if (e == GZ_BUSY && r->retries_left > 0) {
        r->retries_left--;
        r->waiting |= UINT64_C(1) << t->call_at;
    } else {
        fail_request(r, e, why);
    }
}

/* Releases the lock while the device works. */
static void do_work(struct thread *t)
{
    DEFER(buf_fini) struct buf why = {0};
    const bool                 logs_in = t->state == THREAD_LOGS_IN, was_open = t->session.is_open;
    const int64_t              began_ms = t->pool->now_ms;
    pthread_mutex_unlock(&lock);
    const enum gz_err e = logs_in ? sdf_session_log_in(&t->session, &t->key, &why)
                                  : sdf_session_call(&t->session, &t->key, &t->call, &why);
    pthread_mutex_lock(&lock);
    t->pool->now_ms = clock_monotonic_ms();
    t->state = THREAD_IDLE;
    if (t->pool->logging_in == t) t->pool->logging_in = NULL;
    if (!logs_in) settle_call(t, e, buf_bytes(&why));
    else if (e == GZ_OK) settle_login(t, began_ms);
    else settle_failed_login(t, was_open, e, buf_bytes(&why));
    explicit_bzero(&t->call, sizeof t->call);
}

static void dismiss_thread(struct thread *t)
{
    TAILQ_REMOVE(&t->pool->threads, t, link);
    t->state = THREAD_ENDS;
    pthread_cond_signal(&t->has_work);
}

/* An overdue thread may have been replaced before it came back. The one with fewer logins goes, as
 * soon as it is idle. */
static void dismiss_surplus_thread(struct pool *p)
{
    struct thread *t, *least = NULL;
    if (count_usable_threads(p) <= p->sessions_max) return;
    TAILQ_FOREACH(t, &p->threads, link)
        if (!is_overdue(t) && (least == NULL || t->rights_n < least->rights_n)) least = t;
    if (least != NULL && least->state == THREAD_IDLE) dismiss_thread(least);
}

static void *run_thread(void *thread)
{
    struct thread *t = thread;
    struct pool   *p = t->pool;
    pthread_mutex_lock(&lock);
    for (;;) {
        while (t->state == THREAD_IDLE && !p->is_closing) pthread_cond_wait(&t->has_work, &lock);
        if (t->state == THREAD_IDLE) dismiss_thread(t);
        if (t->state == THREAD_ENDS) break;
        do_work(t);
        if (t->session.is_open) dismiss_surplus_thread(p);
        else dismiss_thread(t);
        give_out_work(p);
    }
    pthread_mutex_unlock(&lock);
    sdf_session_close(&t->session);
    pthread_cond_destroy(&t->has_work);
    free(t);
    TURN_TAKE(lock);
    p->threads_n--;
    pthread_cond_broadcast(&p->has_lost_thread);
    return NULL;
}

/* --- the callers ------------------------------------------------------------------------------ */

static struct pool *find_pool(const char path[SDF_PATH_SIZE])
{
    for (struct pool *p = pools; p != NULL; p = p->next)
        if (strcmp(p->path, path) == 0) return p;
    struct pool *p = calloc(1, sizeof *p);
    if (p == NULL) return NULL;
    memcpy(p->path, path, sizeof p->path);
    pthread_mutex_init(&p->library.lock, NULL);
    cond_init(&p->has_lost_thread);
    TAILQ_INIT(&p->requests);
    TAILQ_INIT(&p->threads);
    p->next = pools;
    return pools = p;
}

static void withdraw_request(struct pool *p, struct request *r)
{
    struct thread *t;
    TAILQ_REMOVE(&p->requests, r, link);
    TAILQ_FOREACH(t, &p->threads, link)
        if (t->request == r) t->request = NULL;
    pthread_cond_destroy(&r->has_ended);
}

enum gz_err sdf_pool_call(const struct sdf_key *k, struct sdf_call *calls, size_t n,
                          struct buf *why)
{
    struct request r = {.key = k, .calls = calls, .unanswered_n = n, .why = why};
    assert(n <= SDF_CALLS_MAX);
    TURN_TAKE(lock);
    struct pool *p = find_pool(k->library);
    if (p == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) r.waiting |= UINT64_C(1) << i;
    if (k->sessions > p->sessions_max) p->sessions_max = k->sessions;
    r.retries_left = count_usable_threads(p);
    cond_init(&r.has_ended);
    TAILQ_INSERT_TAIL(&p->requests, &r, link);
    give_out_work(p);
    while (r.unanswered_n > 0 && r.result == GZ_OK)
        if (!cond_wait_until(&r.has_ended, &lock, clock_monotonic_ms() + WATCH_MS))
            give_out_work(p);
    withdraw_request(p, &r);
    return r.result;
}

/* A login that is cut off counts as a failure, so even an overdue one gets some more time. */
static int64_t closing_deadline_ms(const struct pool *p, int64_t now_ms)
{
    const struct thread *t;
    int64_t              until_ms = now_ms + CLOSE_MS;
    TAILQ_FOREACH(t, &p->threads, link) {
        const int64_t due_ms = t->session.deadline_ms, latest_ms = now_ms + t->key.timeout_ms;
        const int64_t late_ms = (due_ms < latest_ms ? due_ms : latest_ms) + LATE_LOGIN_MS;
        if (t->state == THREAD_LOGS_IN && late_ms > until_ms) until_ms = late_ms;
    }
    return until_ms;
}

void sdf_pool_close(void)
{
    const int64_t now_ms = clock_monotonic_ms();
    TURN_TAKE(lock);
    for (struct pool *p = pools; p != NULL; p = p->next) {
        struct thread *t;
        const int64_t  until_ms = closing_deadline_ms(p, now_ms);
        p->is_closing = true;
        TAILQ_FOREACH(t, &p->threads, link) pthread_cond_signal(&t->has_work);
        while (p->threads_n > 0 && cond_wait_until(&p->has_lost_thread, &lock, until_ms)) {
        }
    }
}
