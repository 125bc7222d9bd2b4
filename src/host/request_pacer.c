#include "host/request_pacer.h"

#include <assert.h>

enum { SECOND_MS = 1000 };

int64_t request_pacer_reserve(struct request_pacer *p, size_t per_second, int64_t now_ms)
{
    assert(per_second >= 1 && per_second <= PACED_PER_SECOND_MAX);
    int64_t start_ms = now_ms;
    if (p->requests_n >= per_second) {
        const int64_t oldest_ms = p->starts_ms[(p->requests_n - per_second) % PACED_PER_SECOND_MAX];
        if (oldest_ms + SECOND_MS > now_ms) start_ms = oldest_ms + SECOND_MS;
    }
    p->starts_ms[p->requests_n++ % PACED_PER_SECOND_MAX] = start_ms;
    return start_ms - now_ms;
}
