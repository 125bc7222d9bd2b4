/* Watches the requests of all HTTP servers of this process, for the audit log. */
#pragma once
#include "host/http_server.h"

struct http_observer {
    /* `enter` is called before each piece of work that a thread does for a request, and `leave`
     * after it. *state is the observer's own data for the request, and starts as NULL. */
    enum gz_err (*enter)(void **state);
    void (*leave)(void);
    /* Called once per request, before the HTTP response is sent. If it returns an error, the client
     * gets that error instead. For uploads that are answered asynchronously, this callback must not
     * block. */
    enum gz_err (*answered)(void *state, const struct http_request *r,
                            const struct http_reply *reply);
    void (*release)(void *state);
};
/* Sets the observer for new HTTP requests. A request in progress keeps its previous observer. */
void http_set_observer(const struct http_observer *observer);
