/* Admits or refuses an API caller's signed request by checking its signature, its nonce and the
 * caller's quota. The checks use only memory, so they never block on the database. All functions
 * are thread-safe. */
#pragma once
#include "store/db/db_pool.h"
#include "store/people/api_caller.h"

enum {
    /* One request counts as at most this many bytes against its API caller's memory limit. */
    CALLER_BODY_IN_MEMORY_MAX = 64 * 1024 * 1024,
    CALLER_WARNING_DAYS = 30,
    CALLER_ASSESSMENT_DAYS = 365,
};

struct api_admission_options {
    struct db_pool *pool;
    /* The URL of the API for signed requests (the setting calls_url). NULL: that port is closed. */
    const char     *url;
    /* The folder that stores the nonces of past requests, and whose pushes are refused. */
    const char     *nonce_folder;
    bool            is_sandbox; /* Also admit API callers that are still in testing. */
};
struct api_admission_control;
enum gz_err api_admission_open(const struct api_admission_options *o,
                               struct api_admission_control      **out);
/* Releases what the argument owns. Use with DEFER. */
void        api_admission_close(struct api_admission_control **gate);
/* Reloads the API callers from the database and updates their expiry alarms. This also happens
 * automatically each minute. */
enum gz_err api_admission_reload_callers(struct api_admission_control *g);
/* Returns the last day (date_to_days) on which any of the keys is valid, or 0 if there is no
 * key. */
int64_t     api_caller_last_key_expiry_day(const struct api_caller_settings *t);

/* The state of one signed API request while it is admitted and served. Initialise with {0}. */
struct caller_pass {
    struct http_signature_result  signature; /* signature.key.name is the API caller's name. */
    struct api_caller_permissions access;
    /* Names the exceeded quota in Chinese, if the request was refused with GZ_LIMIT. */
    const char                   *over_quota;
    unsigned                      retry_after_s;

    /* This and the following members are private to the code that admits requests
     * (caller_gate.c). */
    struct api_admission_control *gate;
    struct cached_caller         *caller;
    size_t                        key_at;
    bool                          is_key_proposed; /* The key is not approved yet. */
    uint64_t                      body_size;
    int64_t                       now_s;
    bool                          is_running;
};
/* Checks and admits a signed API request. GZ_DENIED: p->signature has the reason. GZ_LIMIT: the API
 * caller is over its quota. */
enum gz_err api_admission_check_request(struct api_admission_control *g,
                                        const struct http_head *head, int64_t now_s,
                                        struct caller_pass *p);
void        api_request_count_refusal(struct caller_pass *p);
/* Stops counting the request as running. A second call does nothing. */
void        caller_pass_release(struct caller_pass *p);
/* Releases what the argument owns. Use with DEFER. */
void        api_request_admission_fini(struct caller_pass *p);

/* Notes that a push was refused, with a short Chinese reason. `name` is the caller that the gateway
 * has authenticated, or NULL for the one that the request's key names. */
void        caller_pass_note_refused_push(const struct caller_pass *p, const char *name,
                                          const char *reason);
void        caller_pass_note_accepted_push(const struct caller_pass *p);
/* Appends a Chinese clause for each caller that should push, and none of whose pushes was accepted
 * since the last refusal. */
enum gz_err api_admission_list_refused_callers(struct api_admission_control *g, struct buf *out);

/* An API caller's usage since midnight in Beijing, or since the process started if that is
 * later. */
struct api_caller_usage {
    uint64_t calls, refusals, bytes;
};
struct api_caller_usage api_admission_get_caller_usage(struct api_admission_control *g,
                                                       const char *name, int64_t now_s);
