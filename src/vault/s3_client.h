/* A client for one S3 bucket. libcurl signs the requests (AWS Signature Version 4). It follows no
 * redirect, uses no proxy, and reads credentials only from the key file. Thread-safe. */
#pragma once
#include "vault/s3_xml_parser.h"

enum {
    S3_SIDE_BY_SIDE = 16, /* The most requests that one s3_run_calls sends concurrently. */
    /* The most attempts for a request that fails quickly with a temporary error. */
    S3_TRIES = 3,
    S3_CONNECT_MS = 3000,
    /* A request fails after this many seconds at a speed below S3_STALL_BYTES per second. */
    S3_STALL_S = 10,
    /* An object listing may send nothing for this many seconds, because the store may have to sort
     * millions of keys. */
    S3_LIST_STALL_S = 10 * 60,
    S3_STALL_BYTES = 4096,
    /* If the local clock and the store's differ by more seconds than this, a refusal is reported as
     * a clock problem. */
    S3_CLOCK_APART_S = 5 * 60,
    S3_KEY_SIZE = 256,
    S3_CAUSE_SIZE = 400,
};

/* The object_store_* settings of the configuration. */
struct s3_settings {
    const char *url; /* The bucket: https://HOST/BUCKET or https://BUCKET.HOST */
    const char *prefix, *region, *key_file;
    const char *roots; /* A PEM file of root certificates. "" means the system's. */
};
struct s3_client;
/* Validates and copies the settings, without sending a request. GZ_MALFORMED: a line in *why begins
 * with the invalid setting's name. */
enum gz_err s3_open(const struct s3_settings *settings, struct s3_client **out, struct buf *why);
void        s3_abort_all_requests(
    struct s3_client *s); /* Aborts current and future requests within a second. */
/* Aborts current and future listings, but no other requests. */
void s3_abort_listings(struct s3_client *s);
void s3_close(struct s3_client **s); /* Wipes the secret. Use with DEFER. */

/* A range of n bytes: at p, or at offset `at` of the file fd if p is NULL. */
struct s3_span {
    const uint8_t *p;
    int            fd;
    uint64_t       at, n;
};
enum s3_method { S3_GET, S3_PUT, S3_DELETE, S3_LIST };
enum s3_outcome {
    S3_DONE,
    S3_NO_KEY,          /* The bucket has no such object. */
    S3_TOO_LARGE,       /* The downloaded object exceeds the caller's size limit. */
    S3_NO_RESPONSE,     /* The response was missing or incomplete. */
    S3_TEMPORARY_ERROR, /* The store reports a temporary error. */
    S3_REFUSED,         /* A wrong bucket, key, clock or certificate, which an operator must fix. */
    S3_LOCAL_ERROR,     /* A local disk or memory error. */
};
struct s3_listing_page_request {
    const struct s3_cursor *cursor;
    unsigned                keys_max; /* The most keys per page. 0 uses the S3 server's default. */
};
struct s3_call {
    enum s3_method method;
    char           key[S3_KEY_SIZE];     /* The full object key, or a listing's key prefix. */
    struct s3_listing_page_request page; /* The page to list. Only for S3_LIST. */
    /* The content to upload for a PUT, or the file that receives a GET. If this is zeroed, a GET's
     * body goes into response_body. */
    struct s3_span                 body_buffer_or_file;

    enum s3_outcome outcome;
    char            error_message[S3_CAUSE_SIZE]; /* A failure's cause and remedy, in Chinese. */
    struct buf      response_body;
    /* How many bytes of the object were uploaded or downloaded. */
    uint64_t        transferred_bytes;
    int64_t         date_s; /* The response's Date in Unix seconds. Below 1 if unknown. */
};
void                  s3_call_fini(struct s3_call *c); /* Use with DEFER. */
/* Runs the calls in parallel over persistent connections. A PUT carries its content's SHA-256 and
 * MD5 for the store to verify. Returns NULL if all are S3_DONE. Otherwise it returns the first call
 * that failed, and the others may or may not have run. */
const struct s3_call *s3_run_calls(struct s3_client *s, struct s3_call *calls, size_t n);
