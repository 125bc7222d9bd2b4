/* A connection of a client: one request after the other, each read, handed over to its handler, and
 * answered. It belongs to one thread at a time: to the loop that watches its socket, or, while it
 * is away, to whoever has its call. Used by http_server.c alone. */
#pragma once
#include <pthread.h>
#include <stddef.h>

#include "host/http_sending.h"

enum http_step {
    HTTP_HEAD,  /* waits for a request, or for the rest of its head */
    HTTP_GREET, /* the head is here: is there something to say before the body comes? */
    HTTP_BODY,
    HTTP_ANSWER,
    HTTP_LINGER, /* answered for the last time; what still comes is dropped, since a socket that is
                    closed before would take the answer with it */
    HTTP_GONE,
};
struct http_connection {
    struct http_connection *next, *before; /* the server's own, as the next */
    struct http_connection *waiting;
    struct http_server     *server;
    uint64_t                caller; /* whose turn it has or waits for; 0: nobody's */
    int64_t                 dequeued_ms;
    bool                    has_waited; /* all workers were at work when its call came */

    int                 fd, epoll;
    pthread_mutex_t     lock;     /* over what follows; of the call only while it is not away */
    bool                is_away;  /* a handler, or whoever answers later, has the call */
    uint32_t            events;   /* that the loop is told of; 0: none */
    _Atomic int64_t     until_ms; /* when patience ends; INT64_MAX: never */
    int64_t             begun_ms; /* of the body or the answer, moved on by the handlers' time */
    int64_t             away_ms;  /* when a handler last took the call */
    enum http_step      step;
    bool                closes; /* after this answer */
    bool                is_greeted;
    struct buf          in; /* what has come; up to at it is read, up to searched it has no end */
    size_t              at, searched;
    struct http_framing framing;
    struct http_call    call;
    struct http_sending sending;

    const struct http_options *o;
    _Atomic uint64_t          *kept;
};
/* Takes fd in any case. NULL: out of memory. */
struct http_connection *http_connection_open(const struct http_options *o, _Atomic uint64_t *kept,
                                             int fd, int epoll);
void                    http_connection_close(struct http_connection *c);
/* From now on epoll tells its loop of events, with the connection as data. */
void                    http_connection_watch(struct http_connection *c);

/* The loop was told of an event. What is to be done next: */
enum http_next {
    HTTP_NEXT_EVENT, /* nothing until then */
    HTTP_NEXT_RUN,   /* http_call_run; it is away */
    HTTP_NEXT_CLOSE,
};
enum http_next http_connection_event(struct http_connection *c);
/* The call has been run: it goes on, or is answered. is_last: and then closed. By any thread; the
 * loop may close the connection at once. */
void           http_connection_back(struct http_connection *c, bool is_last);
/* Is a request on its way? */
bool           http_connection_is_busy(struct http_connection *c);
/* Has the client hung up, or ended his sending? */
bool           http_connection_is_left(const struct http_connection *c);
/* Has it asked nothing for a second, so that it can go where places are short? */
bool           http_connection_is_silent(struct http_connection *c, int64_t now_ms);
static inline struct http_connection *http_connection_of(struct http_call *call)
{
    return (struct http_connection *)((char *)call - offsetof(struct http_connection, call));
}
