/* Decides whether a signed request may pass: its signature, its nonce and the caller's quota. The
 * gate works from memory, so it can run on a thread that must not wait. It is thread-safe. */
#pragma once
#include "store/db/db_pool.h"
#include "store/people/caller.h"

enum {
    CALLER_BODY_IN_MEMORY_MAX = 64 * 1024 * 1024, /* one request counts as at most so many bytes */
    CALLER_WARNING_DAYS = 30,
    CALLER_ASSESSMENT_DAYS = 365,
};

struct caller_gate_options {
    struct db_pool *pool;
    const char     *url;        /* calls_url; NULL: the signed port is closed */
    const char     *folder;     /* for the nonces */
    bool            is_sandbox; /* callers that are still testing may pass */
};
struct caller_gate;
enum gz_err caller_gate_open(const struct caller_gate_options *o, struct caller_gate **out);
void        caller_gate_close(struct caller_gate **gate); /* for DEFER */
/* Reads the callers again and updates their expiry alarms. The gate also does so each minute. */
enum gz_err caller_gate_reload(struct caller_gate *g);
/* The last day (date_to_days) on which one of the keys is valid; 0: there is no key. */
int64_t     caller_keys_last_day(const struct caller_terms *t);

/* One request. It starts as {0}. */
struct caller_pass {
    struct http_signature signature; /* signature.key.name is the caller */
    struct caller_access  access;
    const char           *over_quota; /* after GZ_LIMIT: which quota, in Chinese */
    unsigned              retry_after_s;

    struct caller_gate  *gate; /* the rest belongs to the gate */
    struct known_caller *caller;
    size_t               key_at;
    bool                 is_key_proposed; /* the key is not among the approved ones */
    uint64_t             body_size;
    int64_t              now_s;
    bool                 is_running;
};
/* GZ_DENIED: see p->signature. GZ_LIMIT: the caller is over its quota. */
enum gz_err caller_gate_enter(struct caller_gate *g, const struct http_head *head, int64_t now_s,
                              struct caller_pass *p);
void        caller_pass_count_refusal(struct caller_pass *p);
/* The request no longer counts as running. A second call does nothing. */
void        caller_pass_release(struct caller_pass *p);
void        caller_pass_fini(struct caller_pass *p); /* for DEFER */

/* Since midnight in Beijing, or since the process started. */
struct caller_usage {
    uint64_t calls, refusals, bytes;
};
struct caller_usage caller_gate_usage(struct caller_gate *g, const char *name, int64_t now_s);
