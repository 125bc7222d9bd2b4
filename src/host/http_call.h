/* One request from its head to its answer, apart from threads and sockets. Used by http_server.c
 * and http_connection.c alone. */
#pragma once
#include "host/http_message.h"
#include "host/http_server.h"

struct http_call {
    const struct http_options *o;
    _Atomic uint64_t          *kept; /* bytes of bodies that the server keeps whole, of all */
    struct buf                 text; /* of the head, which borrows from it */
    struct http_head           head;
    const struct http_route   *route; /* NULL: reply stands already */
    uint64_t                   body_max, received, discarded;
    bool                       has_all;      /* the whole body is here */
    const struct http_upload  *upload;       /* NULL: the body is kept whole */
    bool                       is_postponed; /* by http_take_turn */
    bool                       is_open;
    void                      *state; /* of the upload */
    struct buf                 body;  /* of an upload, the piece */
    struct http_request        request;
    struct http_reply          reply;
    char                       request_id[37];
    char                       allow[64]; /* methods, where the method is the defect */

    const struct http_observer *observer;
    void                       *observed; /* its state */

    void (*over)(void *ctx); /* of http_when_over */
    void *over_ctx;
};

/* All begins with text, the head as it came, which is taken. What is wrong with it is refused in
 * the reply. o and kept outlive it; it stays where it is. */
void http_call_begin(struct http_call *call, const struct http_options *o, _Atomic uint64_t *kept,
                     struct bytes text);
void http_call_end(struct http_call *call); /* of {0} too; empty afterwards */
/* Is it worth to answer before the body comes, where the answer is no? The client waits for a word
 * before it sends (Expect: 100-continue), or sends more than would be read for nothing. */
bool http_call_is_early(const struct http_call *call);
/* May it run on the thread that moves the bytes? */
bool http_call_is_short(const struct http_call *call);
/* Some of the body. */
enum http_call_taken {
    HTTP_CALL_GO_ON,
    HTTP_CALL_PIECE,  /* an upload's piece is full: http_call_run it before more is read */
    HTTP_CALL_HANG_UP /* the client sends without end */
};
enum http_call_taken http_call_take(struct http_call *call, struct bytes some);
/* Take the piece; when the whole body is here, run the handler, fill reply. False: http_answer does
 * it, or has done it, and the call is no longer the caller's. */
bool                 http_call_run(struct http_call *call);
/* What a handler has returned. */
void                 http_call_finish(struct http_call *call, enum gz_err e);
void                 http_call_refuse(struct http_call *call, enum gz_err e);
