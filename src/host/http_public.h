/* The tighter limits of a server that strangers can reach. It sets http_options.grace_ms.
 *
 * A body or an answer must move within that time plus one millisecond for each HTTP_PACE_BYTES, or
 * the connection is closed. Time that the server's own handlers take does not count. */
#pragma once
#include "host/http_server.h"

enum {
    HTTP_GRACE_MS = 30000,
    HTTP_PACE_BYTES = 32,                    /* 32 KB a second */
    HTTP_PUBLIC_KEPT_MAX = 16 * 1024 * 1024, /* in place of HTTP_KEPT_MAX */
    HTTP_SMALL_BODY = 16 * 1024, /* always kept, so that large bodies cannot shut out a sign-in */
};

/* Calls over(ctx) when the answer is sent or the connection is lost. Once for each request. */
void http_when_over(const struct http_request *r, void (*over)(void *ctx), void *ctx);
