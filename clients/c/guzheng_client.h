/* A client of Guzheng's evidence API and filing API. It signs each request and retries transient
 * failures. The servers recognise a repeated event number or reference, so a retry never records or
 * files anything twice. One thread at a time may use a client. */
#pragma once
#include <jansson.h>
#include <stdbool.h>

#ifdef __cplusplus
extern "C" {
#endif
#pragma GCC visibility push(default)

struct gzc_client;
struct gzc_options {
    const char *base_url;
    const char *key_file, *vkey; /* what `guzheng keygen --purpose http` wrote and printed */
    const char *tls_cert, *tls_key, *tls_ca; /* PEM files; each may be NULL */
    long        retry_s;                     /* how long to retry; 0 makes one attempt */
};
/* The outcome of the last call. The client owns it until the next call. */
struct gzc_answer {
    long        status; /* of HTTP; 0 if no answer came */
    const char *code;   /* of a failure: the server's code, or a sentence if no answer came */
    char       *body;   /* ends with a zero byte; NULL if it is empty */
    size_t      size;
    json_t     *json;         /* NULL if the body is not JSON */
    const char *caller_state; /* why a registered key may not call; "" otherwise */
};
struct gzc_request {
    const char *method, *target; /* the percent-encoded path and query */
    const char *media_type;      /* NULL for a request without a body */
    const void *body;
    size_t      size;
};

/* These two write the public line under which a bank or court registers a key. They return NULL,
 * or a static sentence that says why they failed. */
enum { GZC_VKEY_SIZE = 256 };
/* suite: "gm" or "intl". Only its owner can read the new file, and nothing is overwritten. */
const char *gzc_generate_key(const char *key_file, const char *name, const char *suite,
                             char vkey[GZC_VKEY_SIZE]);
const char *gzc_public_line(const char *key_file, const char *name, char vkey[GZC_VKEY_SIZE]);

/* Copies the options. Returns NULL with a static sentence in *why if they cannot be used. */
struct gzc_client       *gzc_open(const struct gzc_options *options, const char **why);
void                     gzc_close(struct gzc_client *c);
const struct gzc_answer *gzc_last(const struct gzc_client *c);
/* Limits one attempt, from connecting to the answer's last byte. 0 restores the default, 60. */
void                     gzc_set_timeout(struct gzc_client *c, long seconds);

/* The following five return whether they succeeded, and leave the details in gzc_last(). */
bool gzc_send(struct gzc_client *c, const struct gzc_request *request);
/* Records an event. The JSON has its `id`, `fingerprint` and `receipt`. */
bool gzc_push(struct gzc_client *c, const json_t *item);
/* Waits until the record is published; the body is the certificate. disclose: "all", "" or "a,b".
 * The id may point into the last answer. */
bool gzc_certificate(struct gzc_client *c, const char *id, const char *disclose);
/* Gives the court a file, and writes the SM3 by which a filing names it. */
enum { GZC_SM3_TEXT_SIZE = 65 };
bool gzc_upload(struct gzc_client *c, const void *content, size_t size,
                char sm3[GZC_SM3_TEXT_SIZE]);
/* Files a suit or a later request. The JSON has its `result`, `status` and `errors`. */
bool gzc_file(struct gzc_client *c, const json_t *filing);

struct gzc_callback {
    const char *url; /* as it was registered */
    /* Looks up a request header without regard to case; NULL if it is absent. */
    const char *(*header)(void *ctx, const char *name);
    void       *ctx;
    const void *body;
    size_t      size;
};
/* Returns whether this key sent the callback. If not, *code names the rule that failed. */
bool gzc_verify_callback(const char *vkey, const struct gzc_callback *callback, const char **code);

#pragma GCC visibility pop
#ifdef __cplusplus
}
#endif
