/* HTTP client over libcurl: one handle keeps its connections; use each handle from one thread. */
#pragma once
#include "base/buf.h"

struct http_client;
struct http_answer {
    int        status;
    struct buf body;
    char       content_type[128];
    int64_t    date_s; /* Unix seconds of the Date header, 0 where absent */
    unsigned   retry_after_s; /* at most a day, 0 where absent */
};
void        http_answer_fini(struct http_answer *a);
enum gz_err http_client_new(struct http_client **out);
/* All its requests go to the local socket at this path, whatever host the URL names. */
enum gz_err http_client_new_local(const char *socket_path, struct http_client **out);
/* An exchange then lasts as long as goes_on says, which is asked about once a second; its timeout
 * is for connecting. GZ_BUSY: it said no. received: bytes of the answer so far. */
void        http_client_watch(struct http_client *c, bool (*goes_on)(void *ctx, uint64_t received),
                              void               *ctx);
void        http_client_free(struct http_client **c);
/* Whole answer of at most body_max bytes within timeout_ms. GZ_IO: no answer; GZ_LIMIT: larger.
 * Never follows a redirect; http only. content_type and body NULL/empty for GET. */
enum gz_err http_get(struct http_client *c, const char *url, unsigned timeout_ms, size_t body_max,
                     struct http_answer *out);
enum gz_err http_post(struct http_client *c, const char *url, const char *content_type,
                      struct bytes body, unsigned timeout_ms, size_t body_max,
                      struct http_answer *out);
/* Any request, with header lines of the caller's. */
struct http_client_request {
    const char  *method, *url;
    struct bytes headers;    /* "Name: value", each with its CRLF, as http_signature_make does */
    struct bytes body;       /* sent with POST and PUT, an empty one too */
    unsigned     timeout_ms; /* for the whole exchange */
    size_t       body_max;   /* of the answer */
    bool         has_file;   /* the body of a 2xx answer goes into the open file, whatever size */
    int          file;
};
/* Errors as above. GZ_MALFORMED: headers without that form. */
enum gz_err http_client_send(struct http_client *c, const struct http_client_request *r,
                             struct http_answer *out);
