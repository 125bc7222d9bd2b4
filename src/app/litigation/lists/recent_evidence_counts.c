#include "app/litigation/lists/recent_evidence_counts.h"

#include "host/host.h"

enum { SHARED_MS = 500, SHARED_TIMES = 20 };

void record_counts_cache_init(struct record_counts_cache *f)
{
    *f = (struct record_counts_cache){0};
    (void)pthread_mutex_init(&f->lock, NULL);
}

void record_counts_cache_fini(struct record_counts_cache *f)
{
    (void)pthread_mutex_destroy(&f->lock);
}

static enum gz_err count_recent_records(struct db *db, int64_t since_s, struct time now,
                                        struct recent_record_counts *out)
{
    int64_t oldest_ms = 0;
    TRY(lag_received(db, since_s * 1000, &out->received));
    return lag_overdue(db, now.s * 1000, &out->not_yet_cosigned, &oldest_ms);
}

enum gz_err record_counts_cache_get(struct record_counts_cache *f, struct db *db, int64_t since_s,
                                    struct time now, struct recent_record_counts *out)
{
    const int64_t begin_ms = clock_monotonic_ms();
    pthread_mutex_lock(&f->lock);
    const bool holds = f->since_s == since_s && begin_ms < f->until_ms;
    if (!holds) f->until_ms = INT64_MAX;
    *out = f->since_s == since_s ? f->cached_counts : (struct recent_record_counts){0};
    pthread_mutex_unlock(&f->lock);
    if (holds) return GZ_OK;

    const enum gz_err e = count_recent_records(db, since_s, now, out);
    const int64_t     shared_ms = SHARED_TIMES * (clock_monotonic_ms() - begin_ms);
    pthread_mutex_lock(&f->lock);
    f->cached_counts = *out;
    f->since_s = e == GZ_OK ? since_s : 0;
    f->until_ms = begin_ms + (shared_ms > SHARED_MS ? shared_ms : SHARED_MS);
    pthread_mutex_unlock(&f->lock);
    return e;
}
