/* Watches the requests of all HTTP servers of this process, for the audit log. */
#pragma once
#include "host/http_server.h"

struct http_observer {
    /* These surround each piece of work that a thread does for a request. *state starts as NULL. */
    enum gz_err (*enter)(void **state);
    void (*leave)(void);
    /* Runs once, before the reply is sent. An error replaces the reply. It must not block for an
     * upload that answers later. */
    enum gz_err (*answered)(void *state, const struct http_request *r,
                            const struct http_reply *reply);
    void (*release)(void *state);
};
/* A request keeps the observer that it started with. */
void http_set_observer(const struct http_observer *observer);
