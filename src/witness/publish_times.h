/* Hourly statistics, for the last day, of how long log entries wait until a quorum has cosigned
 * them. The module reads no clock: the caller supplies the times. */
#pragma once
#include <stddef.h>
#include <stdint.h>

enum {
    PUBLISH_HOURS = 24,
    /* The most batches of log entries that can be timed at once while they wait to be cosigned.
     * Further batches are not measured. */
    PUBLISH_WAITING_MAX = 256,
};
struct hourly_cosigning_delay_stats {
    int64_t  hour;     /* The hour, as Unix seconds divided by 3600. */
    uint64_t entries;  /* The number of entries measured. */
    uint64_t total_ms; /* The total time that the entries waited to be cosigned. */
    uint64_t worst_ms;
};
struct publish_times {
    uint64_t size; /* The largest log size reported so far. */
    size_t   waiting_n;
    struct {
        uint64_t size, entries;
        int64_t  since_ms;
        /* The batches of log entries that still wait for the witnesses' signatures, oldest
         * first. */
    } waiting[PUBLISH_WAITING_MAX];
    struct hourly_cosigning_delay_stats hours[PUBLISH_HOURS];
};
/* Records that the log has grown to `size` entries. The first call only sets the baseline. now_ms
 * must be monotonic. */
void publish_times_taken(struct publish_times *p, uint64_t size, int64_t now_ms);
/* Records that a quorum has cosigned the first `size` entries. now_s is in Unix seconds. */
void publish_times_cosigned(struct publish_times *p, uint64_t size, int64_t now_ms, int64_t now_s);
/* Returns how long log entries waited to be cosigned in the given hour. `entries` is 0 if nothing
 * was measured. */
struct hourly_cosigning_delay_stats get_cosigning_delay_stats_of_hour(const struct publish_times *p,
                                                                      int64_t hour);
