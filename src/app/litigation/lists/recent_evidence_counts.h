/* Counts the evidence records received since yesterday, and those that the courts have not cosigned
 * yet. A count may scan hundreds of thousands of rows, so all requests share a cached result, and
 * only new records are added to it. It is kept for twenty times as long as the count took, but at
 * least half a second. */
#pragma once
#include <pthread.h>

#include "base/time.h"
#include "store/evidence/lag.h"

struct recent_record_counts {
    struct received_records received;
    uint64_t                not_yet_cosigned;
};
struct record_counts_cache {
    pthread_mutex_t             lock; /* guards all fields below */
    struct recent_record_counts cached_counts;
    int64_t                     since_s; /* the start of the period that the cached counts cover */
    int64_t until_ms;                    /* when the cached counts expire, by the monotonic clock */
};
void        record_counts_cache_init(struct record_counts_cache *f);
void        record_counts_cache_fini(struct record_counts_cache *f);
/* Returns the cached counts, or recounts if they have expired. While one thread recounts, the
 * others get the previous counts. Thread-safe. */
enum gz_err record_counts_cache_get(struct record_counts_cache *f, struct db *db, int64_t since_s,
                                    struct time now, struct recent_record_counts *out);
