/* Applies the rate and size limits of compliance/request_rate_limits.h to requests from customers,
 * defendants and anonymous callers. A refusal is an HTTP 429 that suggests an offline
 * alternative. */
#pragma once
#include "api/rate_limiter.h"
#include "api/page_site.h"

enum { STRANGER_BODY_MAX = 8 * 1024, BODY_VALUES_MAX = 10000 };

/* The state of checking one request against its caller's rate and size limits. The code that
 * creates it fills all members except `reservation`. */
struct request_limit_check {
    enum route_listener listener;
    struct db_pool     *pool; /* May be NULL if this kind of request has no daily limit. */
    struct page_call   *call; /* call->who is empty for an anonymous caller. */
    enum budget_kind    kind;
    int64_t             upload_bytes; /* The size of the files that come with the request. */

    struct rate_limit_reservation reservation;
};

/* Checks the request against the caller's rate and size limits. Call this before parsing the body.
 * GZ_DENIED: the refusal is already in call->reply. */
enum gz_err request_limits_admit(struct request_limit_check *b);
/* Call this once the reply is built. It counts an accepted request towards the caller's daily
 * limit. For a download, it keeps the concurrency slot and the memory reserved until the last byte
 * is sent. */
void        request_limits_record_usage(struct request_limit_check *b);
void        request_limit_check_fini(struct request_limit_check *b); /* Use with DEFER. */

/* Returns the closing sentence of a rate-limit error, which tells the caller how to proceed
 * offline, for example at a counter. */
const char *request_limits_offline_alternative(enum route_listener listener);
