/* Inside of the HTTP clients, which share how a request is written and an answer taken. */
#pragma once
#include <curl/curl.h>

#include "host/http_client.h"

/* A handle, after libcurl was set up once for the process. NULL: no memory. */
CURL *http_curl_new(void);

/* One exchange under way. It must not move until it is over. */
struct http_exchange {
    struct http_answer answer;
    size_t             body_max;
    CURL              *curl;
    struct curl_slist *headers;
    bool               has_file; /* for the body of a 2xx answer */
    int                file;
    uint64_t           written;
    enum gz_err        error; /* why the body was not taken to the end */
};
/* Sets up the client's handle; r's body is borrowed until the exchange is over. Errors as
 * http_client_send. */
enum gz_err http_exchange_begin(struct http_client *c, const struct http_client_request *r,
                                struct http_exchange *x);
/* code: how curl ended it. */
enum gz_err http_exchange_end(struct http_exchange *x, CURLcode code, struct http_answer *out);
void        http_exchange_fini(struct http_exchange *x); /* for DEFER */
