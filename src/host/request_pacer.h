/* Spaces a client's requests so that they stay within a server's limit per second. The limit holds
 * for every interval of one second, so the two clocks need not agree. Not thread-safe. */
#pragma once
#include <stddef.h>
#include <stdint.h>

enum { PACED_PER_SECOND_MAX = 2048 };

/* A zeroed struct has seen no request. */
struct request_pacer {
    uint64_t requests_n;
    int64_t  starts_ms[PACED_PER_SECOND_MAX]; /* a ring of the latest requests' start times */
};

/* Counts one request and returns how many milliseconds it must wait. `per_second` is from 1 to
 * PACED_PER_SECOND_MAX and may change between calls. `now_ms` is from a monotonic clock. */
int64_t request_pacer_reserve(struct request_pacer *p, size_t per_second, int64_t now_ms);
