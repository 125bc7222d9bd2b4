/* A few loops move the bytes (epoll), each those of its connections; handlers run on a pool of
 * workers, so that a slow handler or a slow client delays nobody else. */
#include "host/http_public.h"
#include "host/http_server.h"

#include <errno.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "host/file.h"
#include "host/host.h"
#include "host/http_connection.h"
#include "host/http_listen.h"
#include "host/turn.h"

enum {
    THREADS_MAX = 128,
    LOOPS_MAX = 8,
    EVENTS_MAX = 64,
    SWEEP_MS = 1000, /* who has been waited for too long goes so often */
    FULL_MS = 10,    /* without descriptors or memory, a while until the next try */
    CLOSE_GRACE_MS = 2000,
    CLOSE_STEP_MS = 5,
    BACKLOG_MIN = 4, /* waiting requests of one caller */
    PAUSE_MS_MAX = 1000,
};

struct loop {
    struct http_server *server;
    int                 epoll;
    pthread_t           thread;
};
struct http_server {
    struct http_options     options; /* addresses are not looked at any more */
    struct sockaddr_storage bound;
    int                     listener, end; /* end: an event for all loops */
    unsigned                threads_n, loops_n;
    pthread_t               threads[THREADS_MAX];
    struct loop             loops[LOOPS_MAX];
    _Atomic uint64_t        kept; /* bytes of bodies */
    _Atomic bool            closing;
    size_t                  places; /* for connections */
    _Atomic size_t          all_n;
    int64_t                 swept_ms; /* the first loop's own, as the next */
    unsigned                turn;     /* whose the next connection is */
    pthread_mutex_t         mutex;    /* over all below */
    pthread_cond_t          more, idle;
    struct http_connection *all;           /* by next and before */
    struct http_connection *first, **last; /* by waiting: for a worker */
    size_t                  running;       /* away: waiting, in a handler, or answered later */
    uint64_t turns[THREADS_MAX];           /* the callers who have a handler running; 0: free */
};

/* --- requests --------------------------------------------------------------------------------- */

/* find_turn, take_turn, enqueue and dequeue need the mutex. */
static uint64_t *find_turn(struct http_server *s, uint64_t caller)
{
    for (unsigned i = 0; i < s->threads_n; i++)
        if (s->turns[i] == caller) return &s->turns[i];
    return NULL;
}

static bool take_turn(struct http_server *s, uint64_t caller)
{
    uint64_t *turn = find_turn(s, caller) == NULL ? find_turn(s, 0) : NULL;
    if (turn != NULL) *turn = caller;
    return turn != NULL;
}

static void enqueue_request(struct http_server *s, struct http_connection *c)
{
    c->waiting = NULL;
    *s->last = c;
    s->last = &c->waiting;
    (void)pthread_cond_signal(&s->more);
}

/* Takes the first request that need not wait for another of its caller. */
static struct http_connection *dequeue_request(struct http_server *s)
{
    struct http_connection **at = &s->first;
    while (*at != NULL && (*at)->caller != 0 && !take_turn(s, (*at)->caller)) at = &(*at)->waiting;
    struct http_connection *c = *at;
    if (c != NULL) *at = c->waiting;
    if (*at == NULL) s->last = at;
    return c;
}

bool http_take_turn(const struct http_request *r, uint64_t caller)
{
    struct http_connection *c = http_connection_of(r->internal);
    assert(caller != 0 && c->call.upload == NULL);
    if (c->caller != 0) return true;
    TURN_TAKE(c->server->mutex);
    c->caller = caller;
    c->call.is_postponed = !take_turn(c->server, caller);
    return !c->call.is_postponed;
}

static void postpone_request(struct http_server *s, struct http_connection *c)
{
    TURN_TAKE(s->mutex);
    c->call.is_postponed = false;
    c->has_waited = true;
    enqueue_request(s, c);
}

static bool has_backlog(struct http_server *s, uint64_t caller)
{
    size_t n = 0;
    TURN_TAKE(s->mutex);
    for (const struct http_connection *c = s->first; c != NULL; c = c->waiting)
        n += c->caller == caller;
    return n >= BACKLOG_MIN && !s->closing;
}

/* A caller with a backlog pauses twice as long as he has run, which leaves processor time for the
 * others even on a small machine. */
static void end_turn(struct http_server *s, uint64_t caller, int64_t ran_ms)
{
    if (caller == 0) return;
    if (has_backlog(s, caller))
        (void)usleep(1000 * (unsigned)(2 * ran_ms < PAUSE_MS_MAX ? 2 * ran_ms : PAUSE_MS_MAX));
    TURN_TAKE(s->mutex);
    uint64_t *turn = find_turn(s, caller);
    assert(turn != NULL);
    *turn = 0;
    if (s->first != NULL) (void)pthread_cond_signal(&s->more);
}

/* The connection goes on, and is no longer ours. */
static void give_back(struct http_server *s, struct http_connection *c)
{
    const uint64_t caller = c->caller;
    const int64_t  ran_ms = caller == 0 ? 0 : clock_monotonic_ms() - c->dequeued_ms;
    c->caller = 0;
    http_connection_back(c, s->closing);
    end_turn(s, caller, ran_ms);
    (void)pthread_mutex_lock(&s->mutex);
    if (--s->running == 0) (void)pthread_cond_broadcast(&s->idle);
    (void)pthread_mutex_unlock(&s->mutex);
}

static void run(struct http_server *s, struct http_connection *c)
{
    if (!http_call_run(&c->call)) return;
    if (c->call.is_postponed) postpone_request(s, c);
    else give_back(s, c);
}

void http_answer(const struct http_request *r, enum gz_err e)
{
    struct http_connection *c = http_connection_of(r->internal);
    http_call_finish(&c->call, e);
    give_back(c->server, c);
}

/* Only a look is left out: a page that is closed still sends the acts that it holds. The refusal
 * is for a caller who has only ended his sending. */
static void run_if_wanted(struct http_server *s, struct http_connection *c)
{
    const bool is_look = c->call.has_all && strcmp(c->call.route->method, "GET") == 0;
    if (s->options.spares_gone && c->has_waited && is_look && http_connection_is_left(c)) {
        http_call_refuse(&c->call, GZ_BUSY);
        give_back(s, c);
    } else run(s, c);
}

static void *work(void *ctx)
{
    struct http_server *s = ctx;
    (void)pthread_mutex_lock(&s->mutex);
    for (;;) {
        struct http_connection *c;
        while ((c = dequeue_request(s)) == NULL && !s->closing)
            (void)pthread_cond_wait(&s->more, &s->mutex);
        if (c == NULL) break;
        (void)pthread_mutex_unlock(&s->mutex);
        c->dequeued_ms = clock_monotonic_ms();
        run_if_wanted(s, c);
        (void)pthread_mutex_lock(&s->mutex);
    }
    (void)pthread_mutex_unlock(&s->mutex);
    return NULL;
}

/* What a loop was told to run. */
static void hand_over(struct http_server *s, struct http_connection *c)
{
    const bool is_short = http_call_is_short(&c->call);
    (void)pthread_mutex_lock(&s->mutex);
    const bool is_open = !s->closing;
    s->running++;
    if (is_open && !is_short) {
        c->has_waited = s->running > s->threads_n;
        enqueue_request(s, c);
    }
    (void)pthread_mutex_unlock(&s->mutex);
    if (is_open && is_short) run(s, c);
    if (is_open) return;
    http_call_refuse(&c->call, GZ_BUSY);
    give_back(s, c);
}

/* --- connections ------------------------------------------------------------------------------ */

static void watch_listener(struct http_server *s, int how)
{
    struct epoll_event e = {.events = EPOLLIN, .data.ptr = s};
    (void)epoll_ctl(s->loops[0].epoll, how, s->listener, &e);
}

/* With the mutex held, when all places are taken: who has been silent the longest goes, so that
 * callers who hold connections and ask nothing keep nobody out. */
static void make_room(struct http_server *s)
{
    const int64_t           now = clock_monotonic_ms();
    struct http_connection *silent = NULL;
    for (struct http_connection *c = s->all; c != NULL; c = c->next)
        if ((silent == NULL || c->until_ms < silent->until_ms) && http_connection_is_silent(c, now))
            silent = c;
    if (silent != NULL) (void)shutdown(silent->fd, SHUT_RDWR);
}

/* Who comes when all places are taken waits in the kernel until one is free. */
static void welcome(struct http_server *s, int fd)
{
    const int               epoll = s->loops[s->turn++ % s->loops_n].epoll;
    struct http_connection *c = http_connection_open(&s->options, &s->kept, fd, epoll);
    if (c == NULL) return;
    (void)pthread_mutex_lock(&s->mutex);
    c->server = s;
    c->next = s->all;
    if (c->next != NULL) c->next->before = c;
    s->all = c;
    if (++s->all_n == s->places) {
        watch_listener(s, EPOLL_CTL_DEL);
        make_room(s);
    }
    (void)pthread_mutex_unlock(&s->mutex);
    http_connection_watch(c);
}

static void forget(struct http_server *s, struct http_connection *c)
{
    (void)pthread_mutex_lock(&s->mutex);
    if (c->next != NULL) c->next->before = c->before;
    if (c->before != NULL) c->before->next = c->next;
    else s->all = c->next;
    if (s->all_n-- == s->places && !s->closing) watch_listener(s, EPOLL_CTL_ADD);
    (void)pthread_mutex_unlock(&s->mutex);
    http_connection_close(c);
}

static void take_one(struct http_server *s)
{
    const int fd = accept4(s->listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (fd >= 0) welcome(s, fd);
    else if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM)
        (void)usleep(FULL_MS * 1000);
}

/* Their loops are told that they are broken, and close them. */
static void sweep(struct http_server *s)
{
    const int64_t now = clock_monotonic_ms();
    if (now - s->swept_ms < SWEEP_MS) return;
    s->swept_ms = now;
    (void)pthread_mutex_lock(&s->mutex);
    for (struct http_connection *c = s->all; c != NULL; c = c->next)
        if (c->until_ms <= now) (void)shutdown(c->fd, SHUT_RDWR);
    if (s->all_n == s->places) make_room(s);
    (void)pthread_mutex_unlock(&s->mutex);
}

/* --- loops ------------------------------------------------------------------------------------ */

static void serve(struct http_server *s, struct http_connection *c)
{
    switch (http_connection_event(c)) {
    case HTTP_NEXT_EVENT: return;
    case HTTP_NEXT_RUN: hand_over(s, c); return;
    case HTTP_NEXT_CLOSE: forget(s, c); return;
    }
}

/* An event's data is its connection, the server where somebody new comes, NULL at the end. */
static void *move_bytes(void *ctx)
{
    const struct loop  *l = ctx;
    struct http_server *s = l->server;
    struct epoll_event  events[EVENTS_MAX];
    for (;;) {
        const bool sweeps = l == s->loops && s->all_n > 0;
        const int  n = epoll_wait(l->epoll, events, EVENTS_MAX, sweeps ? SWEEP_MS : -1);
        for (int i = 0; i < n; i++) {
            if (events[i].data.ptr == NULL) return NULL;
            if (events[i].data.ptr == s) take_one(s);
            else serve(s, events[i].data.ptr);
        }
        if (sweeps) sweep(s);
    }
}

static enum gz_err start_loop(struct http_server *s)
{
    struct loop       *l = &s->loops[s->loops_n];
    struct epoll_event end = {.events = EPOLLIN};
    l->server = s;
    l->epoll = epoll_create1(EPOLL_CLOEXEC);
    if (l->epoll < 0) return GZ_IO;
    if (epoll_ctl(l->epoll, EPOLL_CTL_ADD, s->end, &end) == 0 &&
        pthread_create(&l->thread, NULL, move_bytes, l) == 0) {
        s->loops_n++;
        return GZ_OK;
    }
    (void)close(l->epoll);
    return GZ_MEMORY;
}

/* --- open and close --------------------------------------------------------------------------- */

static enum gz_err start(struct http_server *s)
{
    s->end = eventfd(0, EFD_CLOEXEC);
    if (s->end < 0) return GZ_IO;
    while (s->threads_n < (s->options.threads > 0 ? s->options.threads : 1)) {
        if (pthread_create(&s->threads[s->threads_n], NULL, work, s)) return GZ_MEMORY;
        s->threads_n++;
    }
    while (s->loops_n < (s->options.loops > 0 ? s->options.loops : 1)) TRY(start_loop(s));
    watch_listener(s, EPOLL_CTL_ADD);
    return GZ_OK;
}

static size_t count_places(void)
{
    struct rlimit files;
    if (getrlimit(RLIMIT_NOFILE, &files) != 0) return HTTP_CONNECTIONS_MAX;
    const rlim_t share = files.rlim_cur / HTTP_DESCRIPTORS_SHARE;
    return share < HTTP_CONNECTIONS_MAX ? (size_t)share : HTTP_CONNECTIONS_MAX;
}

enum gz_err http_server_open(const struct http_options *o, struct http_server **out)
{
    DEFER(http_server_close) struct http_server *s = calloc(1, sizeof *s);
    if (s == NULL) return GZ_MEMORY;
    assert(o->threads <= THREADS_MAX && o->loops <= LOOPS_MAX);
    s->options = *o;
    s->places = count_places();
    s->last = &s->first;
    s->listener = s->end = -1;
    (void)pthread_mutex_init(&s->mutex, NULL);
    (void)pthread_cond_init(&s->more, NULL);
    (void)pthread_cond_init(&s->idle, NULL);
    TRY(http_listen(o, &s->bound, &s->listener));
    const enum gz_err e = start(s);
    if (e != GZ_OK) log_line(LOG_ERROR, "http", "the server does not start");
    TRY(e);
    *out = s;
    s = NULL;
    return GZ_OK;
}

uint16_t http_server_port(const struct http_server *s)
{
    struct sockaddr_in  v4;
    struct sockaddr_in6 v6;
    memcpy(&v4, &s->bound, sizeof v4);
    memcpy(&v6, &s->bound, sizeof v6);
    return ntohs(s->bound.ss_family == AF_INET ? v4.sin_port : v6.sin6_port);
}

/* The path of a local socket goes with its server. */
static void forget_path(const struct sockaddr_storage *bound)
{
    struct sockaddr_un local;
    memcpy(&local, bound, sizeof local);
    if (local.sun_family == AF_UNIX) (void)unlink(local.sun_path);
}

static bool is_busy(struct http_server *s)
{
    bool busy = false;
    (void)pthread_mutex_lock(&s->mutex);
    for (struct http_connection *c = s->all; c != NULL && !busy; c = c->next)
        busy = http_connection_is_busy(c);
    (void)pthread_mutex_unlock(&s->mutex);
    return busy;
}

/* Nobody new; who waits is served to the end; then the threads go. */
static void finish(struct http_server *s)
{
    if (s->loops_n > 0) watch_listener(s, EPOLL_CTL_DEL);
    (void)pthread_mutex_lock(&s->mutex);
    s->closing = true;
    (void)pthread_cond_broadcast(&s->more);
    while (s->running > 0) (void)pthread_cond_wait(&s->idle, &s->mutex);
    (void)pthread_mutex_unlock(&s->mutex);
    /* A client that does not read is not waited for longer. */
    const int64_t until = clock_monotonic_ms() + CLOSE_GRACE_MS;
    while (is_busy(s) && clock_monotonic_ms() < until) (void)usleep(CLOSE_STEP_MS * 1000);
    if (s->end >= 0) (void)eventfd_write(s->end, 1);
    for (unsigned i = 0; i < s->loops_n; i++) (void)pthread_join(s->loops[i].thread, NULL);
    for (unsigned i = 0; i < s->threads_n; i++) (void)pthread_join(s->threads[i], NULL);
}

void http_server_close(struct http_server **server)
{
    struct http_server *s = *server;
    if (s == NULL) return;
    if (s->listener >= 0) forget_path(&s->bound);
    finish(s);
    while (s->all != NULL) forget(s, s->all);
    for (unsigned i = 0; i < s->loops_n; i++) (void)close(s->loops[i].epoll);
    file_close(&s->listener);
    file_close(&s->end);
    (void)pthread_cond_destroy(&s->more);
    (void)pthread_cond_destroy(&s->idle);
    (void)pthread_mutex_destroy(&s->mutex);
    free(s);
    *server = NULL;
}
