#include "host/http_connection.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "host/host.h"
#include "host/http_public.h"

enum {
    IDLE_MS = 30000, /* between two requests, for a head, and while nothing moves */
    LINGER_MS = 5000,
    SILENT_MS = 1000,
    BUFFERED_MAX = 16 * 1024 * 1024, /* bytes of an answer that kernel and gateway may hold */
    READ_SIZE = 16 * 1024,           /* of a large body or head HTTP_HEAD_MAX */
};

/* What a step returns: what comes next can be done at once, when others have had their turn, or
 * when the socket is ready. */
enum move { GO_ON, AGAIN, WAIT, RUN, CLOSE };

struct http_connection *http_connection_open(const struct http_options *o, _Atomic uint64_t *kept,
                                             int fd, int epoll)
{
    const int               one = 1;
    struct http_connection *c = calloc(1, sizeof *c);
    if (c == NULL) {
        (void)close(fd);
        return NULL;
    }
    (void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one); /* a local one has none */
    c->fd = fd;
    c->epoll = epoll;
    c->o = o;
    c->kept = kept;
    c->until_ms = clock_monotonic_ms() + IDLE_MS;
    (void)pthread_mutex_init(&c->lock, NULL);
    return c;
}

static void watch(struct http_connection *c, uint32_t events)
{
    struct epoll_event e = {.events = events, .data.ptr = c};
    const int how = events == 0 ? EPOLL_CTL_DEL : c->events == 0 ? EPOLL_CTL_ADD : EPOLL_CTL_MOD;
    if (events == c->events) return;
    c->events = events;
    (void)epoll_ctl(c->epoll, how, c->fd, &e);
}

void http_connection_close(struct http_connection *c)
{
    watch(c, 0); /* closing ends the events only if no other process holds the socket */
    (void)close(c->fd);
    http_sending_end(&c->sending);
    http_call_end(&c->call);
    if (c->in.p != NULL) explicit_bzero(c->in.p, c->in.n);
    buf_fini(&c->in);
    (void)pthread_mutex_destroy(&c->lock);
    free(c);
}

void http_connection_watch(struct http_connection *c)
{
    watch(c, EPOLLIN);
}

/* The loop is told at once: a socket can nearly always be written to, or is broken. */
static void call_loop(struct http_connection *c)
{
    watch(c, EPOLLIN | EPOLLOUT);
}

/* A body earns time by what has arrived, so that announcing a large one gains nothing. */
static int64_t transfer_deadline_ms(const struct http_connection *c)
{
    if (c->o->grace_ms == 0 || (c->step != HTTP_BODY && c->step != HTTP_ANSWER)) return INT64_MAX;
    const uint64_t bytes = c->step == HTTP_BODY ? c->call.received + c->call.discarded
                                                : http_reply_size(&c->call.reply);
    return c->begun_ms + c->o->grace_ms + (int64_t)(bytes / HTTP_PACE_BYTES);
}

static void be_patient(struct http_connection *c, int64_t ms)
{
    const int64_t idle_ms = clock_monotonic_ms() + ms, deadline_ms = transfer_deadline_ms(c);
    c->until_ms = idle_ms < deadline_ms ? idle_ms : deadline_ms;
}

/* --- reading ---------------------------------------------------------------------------------- */

static struct bytes rest_of(const struct http_connection *c)
{
    return bytes_slice(buf_bytes(&c->in), c->at, c->in.n);
}

/* What was read goes, and nobody finds it in memory. */
static void forget_read(struct http_connection *c)
{
    const size_t rest = c->in.n - c->at;
    if (c->at == 0) return;
    memmove(c->in.p, c->in.p + c->at, rest);
    explicit_bzero(c->in.p + rest, c->at);
    c->in.n = rest;
    c->at = 0;
}

static enum move read_more(struct http_connection *c)
{
    const bool   is_large = c->step == HTTP_BODY && c->framing.left > READ_SIZE;
    const size_t size = is_large || c->in.n >= READ_SIZE ? HTTP_HEAD_MAX : READ_SIZE;
    forget_read(c);
    if (c->in.cap < size && buf_reserve(&c->in, size - c->in.n) != GZ_OK) return CLOSE;
    const ssize_t n = recv(c->fd, c->in.p + c->in.n, c->in.cap - c->in.n, MSG_DONTWAIT);
    if (n < 0) return errno == EAGAIN || errno == EINTR ? WAIT : CLOSE;
    if (n == 0) return CLOSE;
    /* A head has to be whole in time, however its bytes trickle in. */
    if (c->step != HTTP_HEAD || c->in.n == 0) be_patient(c, IDLE_MS);
    c->in.n += (size_t)n;
    return GO_ON;
}

static enum move begin_answer(struct http_connection *c)
{
    c->step = HTTP_ANSWER;
    c->begun_ms = clock_monotonic_ms();
    return http_sending_begin(&c->sending, &c->call, c->closes) == GZ_OK ? GO_ON : CLOSE;
}

static enum move read_head(struct http_connection *c)
{
    while (c->in.n - c->at >= 2 && memcmp(c->in.p + c->at, "\r\n", 2) == 0) c->at += 2;
    const struct bytes in = rest_of(c);
    size_t             n = http_head_find(in, c->searched);
    c->searched = in.n;
    if (n == 0 && in.n < HTTP_HEAD_MAX) return read_more(c);
    c->searched = 0;
    http_call_begin(&c->call, c->o, c->kept, bytes_slice(in, 0, n)); /* none: too long for one */
    c->at += n;
    c->closes = !c->call.head.keeps;
    c->is_greeted = false;
    c->begun_ms = clock_monotonic_ms();
    http_framing_begin(&c->call.head, &c->framing);
    c->step = HTTP_GREET;
    return GO_ON;
}

/* Who waits for a word gets it, and who would send much for nothing is told before. The route's
 * upload has a say in it. */
static enum move greet(struct http_connection *c)
{
    static const char word[] = "HTTP/1.1 100 Continue\r\n\r\n";
    struct http_call *call = &c->call;
    c->step = HTTP_BODY;
    if (!http_call_is_early(call)) return GO_ON;
    if (call->route != NULL && call->upload != NULL && !c->is_greeted) {
        c->is_greeted = true;
        c->step = HTTP_GREET;
        return RUN;
    }
    if (call->route == NULL) {
        c->closes = true;
        return begin_answer(c);
    }
    const bool waits = call->head.expects && c->at == c->in.n;
    if (!waits) return GO_ON;
    return send(c->fd, word, sizeof word - 1, MSG_NOSIGNAL) == sizeof word - 1 ? GO_ON : CLOSE;
}

static enum move read_body(struct http_connection *c)
{
    struct http_call *call = &c->call;
    struct bytes      in = rest_of(c), some;
    const enum gz_err e = http_framing_next(&c->framing, &in, &some);
    c->at = c->in.n - in.n;
    if (e != GZ_OK) {
        http_call_refuse(call, e);
        c->closes = true;
        return begin_answer(c);
    }
    if (some.n > 0) switch (http_call_take(call, some)) {
        case HTTP_CALL_GO_ON: return GO_ON;
        case HTTP_CALL_PIECE: return RUN;
        case HTTP_CALL_HANG_UP: return CLOSE;
        }
    if (c->framing.step != HTTP_OVER) return read_more(c);
    call->has_all = true;
    return call->route == NULL ? begin_answer(c) : RUN;
}

/* --- answering -------------------------------------------------------------------------------- */

/* While a slow reader drains the buffers on the way to him, nothing moves here. */
static int64_t answer_idle_ms(const struct http_connection *c)
{
    const uint64_t size = http_reply_size(&c->call.reply);
    return IDLE_MS + (int64_t)((size < BUFFERED_MAX ? size : BUFFERED_MAX) / HTTP_PACE_BYTES);
}

static enum move answer(struct http_connection *c)
{
    const enum gz_err e = http_sending_go(&c->sending, c->fd);
    if (e == GZ_IO) return CLOSE;
    if (e == GZ_OK) c->step = HTTP_HEAD;
    be_patient(c, e == GZ_OK ? IDLE_MS : answer_idle_ms(c));
    if (e != GZ_OK) return WAIT;
    http_sending_end(&c->sending);
    http_call_end(&c->call);
    forget_read(c);
    if (c->in.cap > READ_SIZE && c->in.n == 0) buf_fini(&c->in);
    if (!c->closes) return c->in.n > 0 ? AGAIN : WAIT;
    c->step = HTTP_LINGER;
    be_patient(c, LINGER_MS);
    return shutdown(c->fd, SHUT_WR) == 0 ? WAIT : CLOSE;
}

static enum move linger(struct http_connection *c)
{
    uint8_t       nowhere[HTTP_PIECE_SIZE];
    const ssize_t n = recv(c->fd, nowhere, sizeof nowhere, MSG_DONTWAIT);
    return n > 0 || (n < 0 && (errno == EAGAIN || errno == EINTR)) ? WAIT : CLOSE;
}

static enum move step(struct http_connection *c)
{
    switch (c->step) {
    case HTTP_HEAD: return read_head(c);
    case HTTP_GREET: return greet(c);
    case HTTP_BODY: return read_body(c);
    case HTTP_ANSWER: return answer(c);
    case HTTP_LINGER: return linger(c);
    case HTTP_GONE: break;
    }
    return CLOSE;
}

/* --- events ----------------------------------------------------------------------------------- */

/* As long as a handler has a piece, no more is read. */
static void watch_for(struct http_connection *c, enum move next)
{
    if (next == AGAIN) call_loop(c);
    else if (next == RUN && !c->call.has_all) watch(c, 0);
    else watch(c, c->step == HTTP_ANSWER ? EPOLLOUT : EPOLLIN);
}

static void unlock(pthread_mutex_t **lock)
{
    (void)pthread_mutex_unlock(*lock);
}

enum http_next http_connection_event(struct http_connection *c)
{
    DEFER(unlock) pthread_mutex_t *held = &c->lock;
    enum move                      next = GO_ON;
    (void)pthread_mutex_lock(held);
    if (c->is_away) { /* the client hangs up, or sends more: that has time */
        watch(c, 0);
        return HTTP_NEXT_EVENT;
    }
    while (next == GO_ON) next = step(c);
    if (next == CLOSE) return HTTP_NEXT_CLOSE;
    watch_for(c, next);
    if (next != RUN) return HTTP_NEXT_EVENT;
    c->is_away = true;
    c->away_ms = clock_monotonic_ms();
    c->until_ms = INT64_MAX;
    return HTTP_NEXT_RUN;
}

/* An answer goes out from here; everything else is the loop's. */
void http_connection_back(struct http_connection *c, bool is_last)
{
    DEFER(unlock) pthread_mutex_t *held = &c->lock;
    enum move                      next = AGAIN;
    (void)pthread_mutex_lock(held);
    c->is_away = false;
    c->begun_ms += clock_monotonic_ms() - c->away_ms;
    be_patient(c, IDLE_MS);
    c->closes = c->closes || is_last;
    if (c->call.has_all) next = begin_answer(c);
    if (next == GO_ON) next = answer(c);
    if (next == CLOSE) c->step = HTTP_GONE;
    watch_for(c, next == CLOSE ? AGAIN : next);
}

bool http_connection_is_busy(struct http_connection *c)
{
    DEFER(unlock) pthread_mutex_t *held = &c->lock;
    (void)pthread_mutex_lock(held);
    return c->step == HTTP_LINGER ? false : c->step != HTTP_HEAD || c->in.n > 0;
}

bool http_connection_is_left(const struct http_connection *c)
{
    struct pollfd end = {.fd = c->fd, .events = POLLRDHUP};
    return poll(&end, 1, 0) > 0;
}

bool http_connection_is_silent(struct http_connection *c, int64_t now_ms)
{
    DEFER(unlock) pthread_mutex_t *held = &c->lock;
    (void)pthread_mutex_lock(held);
    return c->step == HTTP_HEAD && c->in.n == 0 && c->until_ms - IDLE_MS + SILENT_MS <= now_ms;
}
