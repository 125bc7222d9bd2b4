#include "witness/publish_times.h"

#include <string.h>

enum { HOUR_S = 3600 };

void publish_times_taken(struct publish_times *p, uint64_t size, int64_t now_ms)
{
    const uint64_t before = p->size;
    if (size <= before) return;
    p->size = size;
    if (before == 0 || p->waiting_n == PUBLISH_WAITING_MAX) return;
    p->waiting[p->waiting_n].size = size;
    p->waiting[p->waiting_n].entries = size - before;
    p->waiting[p->waiting_n].since_ms = now_ms;
    p->waiting_n++;
}

static struct hourly_cosigning_delay_stats *get_or_start_delay_stats_of_hour(
    struct publish_times *p, int64_t hour)
{
    struct hourly_cosigning_delay_stats *h = &p->hours[hour % PUBLISH_HOURS];
    if (h->hour != hour) *h = (struct hourly_cosigning_delay_stats){.hour = hour};
    return h;
}

void publish_times_cosigned(struct publish_times *p, uint64_t size, int64_t now_ms, int64_t now_s)
{
    struct hourly_cosigning_delay_stats *h = get_or_start_delay_stats_of_hour(p, now_s / HOUR_S);
    size_t                               n = 0;
    for (; n < p->waiting_n && p->waiting[n].size <= size; n++) {
        const uint64_t wait = (uint64_t)(now_ms - p->waiting[n].since_ms);
        h->entries += p->waiting[n].entries;
        h->total_ms += wait * p->waiting[n].entries;
        if (wait > h->worst_ms) h->worst_ms = wait;
    }
    p->waiting_n -= n;
    memmove(p->waiting, p->waiting + n, p->waiting_n * sizeof p->waiting[0]);
}

struct hourly_cosigning_delay_stats get_cosigning_delay_stats_of_hour(const struct publish_times *p,
                                                                      int64_t hour)
{
    const struct hourly_cosigning_delay_stats *h = &p->hours[hour % PUBLISH_HOURS];
    return h->hour == hour ? *h : (struct hourly_cosigning_delay_stats){.hour = hour};
}
