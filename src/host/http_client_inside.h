/* Internals shared by the HTTP clients: building a request and receiving its response. */
#pragma once
#include <curl/curl.h>

#include "host/http_client.h"

/* Returns a new curl handle, and initialises libcurl on the first call. NULL: out of memory. */
CURL *http_curl_new(void);

/* One request in progress. The struct must stay at the same address until the request ends. */
struct http_exchange {
    struct http_answer answer;
    size_t             body_max;
    CURL              *curl;
    struct curl_slist *headers;
    /* The body of a 2xx response is written to an open file instead of memory. */
    bool               has_file;
    int                file;
    uint64_t           written;
    enum gz_err        error; /* The error that stopped the reading of the body. */
};
/* Prepares the client's curl handle for the request `r`, whose body is borrowed until the request
 * ends. Returns GZ_MALFORMED if the header lines are not "Name: value" with CRLF. */
enum gz_err http_exchange_begin(struct http_client *c, const struct http_client_request *r,
                                struct http_exchange *x);
/* Finishes the request and returns its response. code is curl's result for the transfer. */
enum gz_err http_exchange_end(struct http_exchange *x, CURLcode code, struct http_answer *out);
/* Releases the request's resources. Use with DEFER. */
void        http_exchange_fini(struct http_exchange *x);
