/* Enforces the limits of compliance/request_rate_limits.h on request rate, concurrent requests and
 * memory held. The counters are in this process's memory. Thread-safe. */
#pragma once
#include "base/bytes.h"
#include "compliance/request_rate_limits.h"

struct rate_limit_request {
    enum budget_kind kind;
    /* Identifies the caller whose limits apply: an account name, or an anonymous caller's network.
     * May be empty. */
    struct bytes     caller_id;
    int64_t          memory_bytes; /* The memory that the request will hold, if known in advance. */
    int64_t          now_s;
};
enum rate_limit_verdict {
    BUDGET_GRANTED,
    BUDGET_TOO_OFTEN, /* Rate limit reached: refused until its period ends. */
    /* The caller has too many requests running. Retry when one of them has ended. */
    BUDGET_TOO_MANY_CONCURRENT,
    /* The memory limit for all callers is reached. Retry when an upload or download has ended. */
    BUDGET_NO_MEMORY,
};
/* The share of the concurrency and memory limits that one admitted request holds. A zeroed struct
 * holds nothing. */
struct rate_limit_reservation {
    struct rate_limit_counter *counter;
    enum budget_kind           kind;
    int64_t                    bytes;
    /* How many other requests of this kind the caller had running when this one was admitted. */
    int                        other_running_n;
};

/* Admits a request and fills *reservation, or refuses it and sets *wait_s to the retry delay. */
enum rate_limit_verdict rate_limiter_admit_request(const struct rate_limit_request *r,
                                                   struct rate_limit_reservation   *reservation,
                                                   int64_t                         *wait_s);
/* Replaces the memory that was reserved for a response by its real size. */
void rate_limiter_charge_memory(struct rate_limit_reservation *reservation, int64_t bytes);
/* Releases the request's share of the concurrency and memory limits, and clears *reservation. Use
 * with DEFER. */
void rate_limiter_release_request(struct rate_limit_reservation *reservation);
