#include "api/response_cache.h"

#include <stdlib.h>

#include "base/wiped_buf.h"
#include "host/host.h"

struct cached_response {
    /* The lock of the whole cache, not this entry's lock, protects this member and the next
     * three. */
    struct cached_response *next;
    struct hash             key;
    size_t                  in_use_n;
    int64_t                 last_used_ms;

    /* Protects the response's text, version, digest and the other fields below. */
    pthread_mutex_t lock;
    /* `version` is a hash that changes with the response's source data; all zero until the first
     * build. `digest` is the hash of the response's text. */
    struct hash     version, digest;
    /* When the cached response was last confirmed to be current. */
    int64_t         validated_ms;
    uint64_t        validated_arrivals; /* So many requests had arrived when that check began. */
    struct buf      text;
    struct account_id_filter
        excluded_accounts; /* The accounts to which a shared response does not apply. */
};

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
    (void)pthread_mutex_destroy(&a->lock);
    wiped_buf_fini(&a->text);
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
    if (*at != NULL) *at = a->next;
    else (void)pthread_mutex_init(&a->lock, NULL);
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
        if (is_free) size += (*at)->text.n;
        const bool is_surplus = ++n > RESPONSE_CACHE_MAX || size > RESPONSE_CACHE_SIZE_MAX ||
                                (*at)->last_used_ms < oldest_ms;
        if (is_free && is_surplus) free_cache_entry(at);
        else at = &(*at)->next;
    }
}

/* --- rebuilding and reading one cached response ----------------------------------------------- */

static bool is_over_rebuild_time_budget(struct response_cache *k, int64_t now_ms)
{
    pthread_mutex_lock(&k->lock);
    const int64_t owed_ms = k->build_debt_until_ms - now_ms;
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

/* A check that began after a request's arrival holds for that request too. With a remote database,
 * polls arrive faster than they could check one by one. */
static enum gz_err rebuild_response_if_outdated(struct response_cache *k, struct cached_response *a,
                                                const struct cached_response_request *q,
                                                uint64_t                              arrival,
                                                struct account_id_filter *excluded_accounts)
{
    const uint64_t arrivals = k->arrivals;
    const int64_t  now_ms = clock_monotonic_ms();
    const bool     is_built = !hash_eq(a->version, (struct hash){0});
    struct hasher  sources;
    if (is_built && arrival <= a->validated_arrivals) return GZ_OK;
    if (q->is_poll && is_built && now_ms - a->validated_ms < RESPONSE_STALE_MS &&
        is_over_rebuild_time_budget(k, now_ms))
        return GZ_OK;
    hasher_init(&sources, SUITE_GM);
    TRY(q->read_version(q->ctx, &sources));
    const struct hash version = hasher_end(&sources);
    a->validated_ms = now_ms;
    a->validated_arrivals = arrivals;
    if (hash_eq(version, a->version)) return GZ_OK;
    const int64_t begun_ms = clock_monotonic_ms();
    a->version = (struct hash){0};
    wiped_buf_fini(&a->text);
    a->text = (struct buf){0};
    a->excluded_accounts = (struct account_id_filter){0};
    TRY(q->build(q->ctx, excluded_accounts, &a->text));
    a->version = version;
    a->digest = hash_of(SUITE_GM, buf_bytes(&a->text));
    deduct_rebuild_time_from_budget(k, begun_ms);
    return GZ_OK;
}

/* Refreshes a cached response that several accounts share. If the response does not apply to the
 * caller's account, sets *needs_personal_response. The entry's lock must be held. */
static enum gz_err refresh_shared_response(struct response_cache *k, struct cached_response *a,
                                           const struct cached_response_request *q,
                                           uint64_t arrival, bool *needs_personal_response)
{
    if (!account_id_filter_may_contain(&a->excluded_accounts, q->permit->account))
        TRY(rebuild_response_if_outdated(k, a, q, arrival, &a->excluded_accounts));
    *needs_personal_response =
        account_id_filter_may_contain(&a->excluded_accounts, q->permit->account);
    return GZ_OK;
}

/* Copies a cached response to *out: the user's personal response if `needs_personal_response` is
 * NULL, otherwise the response shared by users with the same access. If the shared response does
 * not suit this user, sets *needs_personal_response instead. */
static enum gz_err copy_cached_response(struct response_cache                *k,
                                        const struct cached_response_request *q,
                                        bool *needs_personal_response, struct buf *out,
                                        struct hash *digest)
{
    struct hasher key;
    hasher_init(&key, SUITE_GM);
    cache_version_add_number(&key, needs_personal_response == NULL ? (uint64_t)q->permit->account
                                                                   : UINT64_MAX);
    cache_version_add_number(&key, q->permit->act);
    cache_version_add_access_scope(&key, q->permit);
    hasher_add(&key, q->route_key);
    pthread_mutex_lock(&k->lock);
    struct cached_response *a = acquire_cache_entry(k, hasher_end(&key));
    pthread_mutex_unlock(&k->lock);
    if (a == NULL) return GZ_MEMORY;

    const uint64_t arrival = ++k->arrivals;
    pthread_mutex_lock(&a->lock);
    enum gz_err e = needs_personal_response == NULL
                        ? rebuild_response_if_outdated(k, a, q, arrival, NULL)
                        : refresh_shared_response(k, a, q, arrival, needs_personal_response);
    if (e == GZ_OK && (needs_personal_response == NULL || !*needs_personal_response)) {
        e = buf_add(out, buf_bytes(&a->text));
        *digest = a->digest;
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
    bool needs_own = true;
    if (q->is_shared) TRY(copy_cached_response(k, q, &needs_own, out, digest));
    return needs_own ? copy_cached_response(k, q, NULL, out, digest) : GZ_OK;
}
