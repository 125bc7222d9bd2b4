#include "api/response_cache.h"

#include <stdlib.h>

#include "base/wiped_buf.h"
#include "host/host.h"

struct built_response {
    /* `version` is a hash that changes with the response's source data; all zero until the first
     * build. `digest` is the hash of the response's text. */
    struct hash              version, digest;
    struct buf               text;
    /* The accounts to which a shared response does not apply. */
    struct account_id_filter excluded_accounts;
};

struct cached_response {
    /* The lock of the whole cache protects these members. */
    struct cached_response *next;
    struct hash             key;
    size_t                  in_use_n;
    int64_t                 last_used_ms;

    /* The one request that checks and rebuilds the response holds this lock. */
    pthread_mutex_t refresh_lock;
    uint64_t        validated_arrivals; /* So many requests had arrived when the check began. */

    /* Nobody asks the database under this lock. A change of the members below needs both locks. */
    pthread_mutex_t       lock;
    struct built_response last;
    int64_t               validated_ms; /* When `last` was last confirmed to be current. */
};

static void built_response_fini(struct built_response *r)
{
    wiped_buf_fini(&r->text);
}

void cache_version_add_number(struct hasher *version, uint64_t n)
{
    uint8_t wire[sizeof n];
    write_be64(wire, n);
    hasher_add(version, BYTES_OF(wire));
}

void cache_version_add_access_scope(struct hasher *version, const struct permission_request *p)
{
    const struct bytes unit = bytes_str(p->unit);
    cache_version_add_number(version, p->role);
    cache_version_add_number(version, unit.n);
    hasher_add(version, unit);
    cache_version_add_number(version, p->head_branch.n);
    if (p->head_branch.n > 0) hasher_add(version, p->head_branch);
}

/* --- the linked list of cache entries --------------------------------------------------------- */

static void free_cache_entry(struct cached_response **link)
{
    struct cached_response *a = *link;
    *link = a->next;
    (void)pthread_mutex_destroy(&a->refresh_lock);
    (void)pthread_mutex_destroy(&a->lock);
    built_response_fini(&a->last);
    free(a);
}

void response_cache_init(struct response_cache *k)
{
    *k = (struct response_cache){0};
    (void)pthread_mutex_init(&k->lock, NULL);
}

void response_cache_fini(struct response_cache *k)
{
    while (k->first != NULL) free_cache_entry(&k->first);
    (void)pthread_mutex_destroy(&k->lock);
}

/* Finds or creates the cache entry and moves it to the front. Returns NULL if out of memory. */
static struct cached_response *acquire_cache_entry(struct response_cache *k, struct hash key)
{
    struct cached_response **at = &k->first;
    while (*at != NULL && !hash_eq((*at)->key, key)) at = &(*at)->next;
    struct cached_response *a = *at != NULL ? *at : calloc(1, sizeof *a);
    if (a == NULL) return NULL;
    if (*at != NULL) {
        *at = a->next;
    } else {
        (void)pthread_mutex_init(&a->refresh_lock, NULL);
        (void)pthread_mutex_init(&a->lock, NULL);
    }
    a->next = k->first;
    a->key = key;
    a->last_used_ms = clock_monotonic_ms();
    a->in_use_n++;
    return k->first = a;
}

static void evict_surplus_entries(struct response_cache *k)
{
    const int64_t oldest_ms = clock_monotonic_ms() - RESPONSE_IDLE_MS;
    size_t        n = 0, size = 0;
    for (struct cached_response **at = &k->first; *at != NULL;) {
        const bool is_free = (*at)->in_use_n == 0;
        if (is_free) size += (*at)->last.text.n;
        const bool is_surplus = ++n > RESPONSE_CACHE_MAX || size > RESPONSE_CACHE_SIZE_MAX ||
                                (*at)->last_used_ms < oldest_ms;
        if (is_free && is_surplus) free_cache_entry(at);
        else at = &(*at)->next;
    }
}

/* --- rebuilding and reading one cached response ----------------------------------------------- */

static bool is_over_rebuild_time_budget(struct response_cache *k)
{
    pthread_mutex_lock(&k->lock);
    const int64_t owed_ms = k->build_debt_until_ms - clock_monotonic_ms();
    pthread_mutex_unlock(&k->lock);
    return owed_ms > RESPONSE_BUILD_SHARE * RESPONSE_BUILD_BURST_MS;
}

/* Deducts the duration of one rebuild from the time that the cache may spend on rebuilds. The
 * budget can be overdrawn only by a fixed amount, so that rebuilds resume soon after a burst of
 * load. */
static void deduct_rebuild_time_from_budget(struct response_cache *k, int64_t begun_ms)
{
    const int64_t now_ms = clock_monotonic_ms();
    const int64_t most_ms = now_ms + 2 * RESPONSE_BUILD_SHARE * RESPONSE_BUILD_BURST_MS;
    pthread_mutex_lock(&k->lock);
    if (k->build_debt_until_ms < begun_ms) k->build_debt_until_ms = begun_ms;
    k->build_debt_until_ms += RESPONSE_BUILD_SHARE * (now_ms - begun_ms);
    if (k->build_debt_until_ms > most_ms) k->build_debt_until_ms = most_ms;
    pthread_mutex_unlock(&k->lock);
}

static enum gz_err rebuild_response(struct response_cache *k, struct cached_response *a,
                                    const struct cached_response_request *q, bool is_shared,
                                    struct hash version)
{
    DEFER(built_response_fini) struct built_response made = {.version = version};
    const int64_t                                    begun_ms = clock_monotonic_ms();
    TRY(q->build(q->ctx, is_shared ? &made.excluded_accounts : NULL, &made.text));
    made.digest = hash_of(SUITE_GM, buf_bytes(&made.text));
    deduct_rebuild_time_from_budget(k, begun_ms);
    pthread_mutex_lock(&a->lock);
    const struct built_response replaced = a->last;
    a->last = made;
    pthread_mutex_unlock(&a->lock);
    made = replaced;
    return GZ_OK;
}

/* The caller holds a->refresh_lock. */
static enum gz_err rebuild_response_if_outdated(struct response_cache *k, struct cached_response *a,
                                                const struct cached_response_request *q,
                                                bool                                  is_shared)
{
    const uint64_t arrivals = k->arrivals;
    const int64_t  begun_ms = clock_monotonic_ms();
    struct hasher  sources;
    hasher_init(&sources, SUITE_GM);
    TRY(q->read_version(q->ctx, &sources));
    const struct hash version = hasher_end(&sources);
    if (!hash_eq(version, a->last.version)) TRY(rebuild_response(k, a, q, is_shared, version));
    a->validated_arrivals = arrivals;
    pthread_mutex_lock(&a->lock);
    a->validated_ms = begun_ms;
    pthread_mutex_unlock(&a->lock);
    return GZ_OK;
}

static bool has_recent_response(struct cached_response *a)
{
    pthread_mutex_lock(&a->lock);
    const bool is_built = !hash_eq(a->last.version, (struct hash){0});
    const bool is_recent = clock_monotonic_ms() - a->validated_ms < RESPONSE_STALE_MS;
    pthread_mutex_unlock(&a->lock);
    return is_built && is_recent;
}

static bool is_account_excluded(struct cached_response *a, int64_t account)
{
    pthread_mutex_lock(&a->lock);
    const bool is_excluded = account_id_filter_may_contain(&a->last.excluded_accounts, account);
    pthread_mutex_unlock(&a->lock);
    return is_excluded;
}

/* A poll never waits for another request's rebuild: hundreds of waiting polls would occupy all of
 * the server's threads. Other requests wait, and a check that began after their arrival holds for
 * them too. */
static enum gz_err refresh_response(struct response_cache *k, struct cached_response *a,
                                    const struct cached_response_request *q, bool is_shared)
{
    const uint64_t arrival = ++k->arrivals;
    if (q->is_poll && has_recent_response(a)) {
        if (is_over_rebuild_time_budget(k)) return GZ_OK;
        if (pthread_mutex_trylock(&a->refresh_lock) != 0) return GZ_OK;
    } else {
        pthread_mutex_lock(&a->refresh_lock);
    }
    const enum gz_err e =
        arrival <= a->validated_arrivals ? GZ_OK : rebuild_response_if_outdated(k, a, q, is_shared);
    pthread_mutex_unlock(&a->refresh_lock);
    return e;
}

/* Copies to *out the response that users with the same access share, or else the user's personal
 * one. *is_copied is false if the shared response does not apply to this user. */
static enum gz_err copy_cached_response(struct response_cache                *k,
                                        const struct cached_response_request *q, bool is_shared,
                                        struct buf *out, struct hash *digest, bool *is_copied)
{
    struct hasher key;
    hasher_init(&key, SUITE_GM);
    cache_version_add_number(&key, is_shared ? UINT64_MAX : (uint64_t)q->permit->account);
    cache_version_add_number(&key, q->permit->act);
    cache_version_add_access_scope(&key, q->permit);
    hasher_add(&key, q->route_key);
    pthread_mutex_lock(&k->lock);
    struct cached_response *a = acquire_cache_entry(k, hasher_end(&key));
    pthread_mutex_unlock(&k->lock);
    if (a == NULL) return GZ_MEMORY;

    const int64_t account = q->permit->account;
    const bool    was_excluded = is_account_excluded(a, account);
    enum gz_err   e = was_excluded ? GZ_OK : refresh_response(k, a, q, is_shared);
    pthread_mutex_lock(&a->lock);
    *is_copied =
        !was_excluded && !account_id_filter_may_contain(&a->last.excluded_accounts, account);
    if (e == GZ_OK && *is_copied) {
        e = buf_add(out, buf_bytes(&a->last.text));
        *digest = a->last.digest;
    }
    pthread_mutex_unlock(&a->lock);

    pthread_mutex_lock(&k->lock);
    a->in_use_n--;
    evict_surplus_entries(k);
    pthread_mutex_unlock(&k->lock);
    return e;
}

enum gz_err response_cache_get(struct response_cache *k, const struct cached_response_request *q,
                               struct buf *out, struct hash *digest)
{
    bool is_copied = false;
    if (q->is_shared) TRY(copy_cached_response(k, q, true, out, digest, &is_copied));
    return is_copied ? GZ_OK : copy_cached_response(k, q, false, out, digest, &is_copied);
}
