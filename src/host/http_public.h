/* Stricter limits for a server that faces the Internet. Such a server sets http_options.grace_ms.
 *
 * A request body or a response must be transferred within grace_ms plus one millisecond per
 * HTTP_PACE_BYTES, or the connection is closed. Time spent in the server's handlers does not
 * count. */
#pragma once
#include "host/http_server.h"

enum {
    HTTP_GRACE_MS = 30000,
    /* The slowest allowed transfer rate of a request body or response, in bytes per millisecond: 32
     * KB a second. */
    HTTP_PACE_BYTES = 32,
    /* The most bytes of request bodies that an Internet-facing server buffers in total. Other
     * servers use HTTP_KEPT_MAX. */
    HTTP_PUBLIC_KEPT_MAX = 16 * 1024 * 1024,
    /* A request body up to this size is always accepted, so that other clients' large bodies cannot
     * use up the buffer and block a sign-in. */
    HTTP_SMALL_BODY = 16 * 1024,
};

/* Lets the requests of one caller (not 0) run one after another, so that he occupies one thread.
 * If this returns false, the handler must return GZ_OK at once, having done nothing. It is called
 * again when it is the request's turn. Not for routes with an upload. */
bool http_take_turn(const struct http_request *r, uint64_t caller);

/* Calls over(ctx) when the response has been sent or the connection is lost. Use it at most once
 * per request. */
void http_when_over(const struct http_request *r, void (*over)(void *ctx), void *ctx);
