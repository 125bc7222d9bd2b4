/* Caches the responses that web pages poll for. A response is rebuilt only when its source data has
 * changed, so a poll that finds nothing new is cheap even in a large bank. Responses hold personal
 * data, so they stay in memory and are wiped on eviction. */
#pragma once
#include <pthread.h>

#include "app/account_id_bloom_filter.h"
#include "base/buf.h"
#include "compliance/permission_table.h"
#include "core/crypto/hash.h"

/* The limits of the cache. Responses beyond them are evicted, the least recently used first. */
enum {
    RESPONSE_CACHE_MAX = 4096,
    RESPONSE_CACHE_SIZE_MAX = 64 * 1024 * 1024,
    RESPONSE_IDLE_MS = 60 * 1000,
};

/* Limits the time spent rebuilding cached responses to 1/RESPONSE_BUILD_SHARE of the elapsed time,
 * plus a burst of RESPONSE_BUILD_BURST_MS. Beyond that limit, polling clients get an outdated
 * response, up to RESPONSE_STALE_MS old. */
enum { RESPONSE_BUILD_SHARE = 4, RESPONSE_BUILD_BURST_MS = 1000, RESPONSE_STALE_MS = 60 * 1000 };

struct response_cache {
    pthread_mutex_t         lock;
    struct cached_response *first; /* The most recently used entry. */
    /* Throttles rebuilds of cached responses. Each rebuild pushes this time further into the
     * future. While it is too far ahead, polling clients get stale responses. */
    int64_t                 build_debt_until_ms;
    _Atomic uint64_t        arrivals; /* Counts the requests for an entry. */
};
void response_cache_init(struct response_cache *k);
void response_cache_fini(struct response_cache *k);

struct cached_response_request {
    struct bytes route_key; /* The route, with every parameter that affects the response. */
    const struct permission_request *permit; /* The caller's access scope. Responses are cached
                                                separately per role and organisational unit. */
    /* If true, accounts with the same role and organisational unit share one response, except those
     * that the `build` callback excludes. */
    bool                             is_shared;
    /* True if the browser is polling: it already shows a response and will ask again, so an
     * outdated response is acceptable. */
    bool                             is_poll;
    void                            *ctx;
    /* Hashes into `version` a value that changes whenever the response's source data changes. It
     * runs before the response is built, so a change during the build causes another build and is
     * never missed. */
    enum gz_err (*read_version)(void *ctx, struct hasher *version);
    /* Builds the response: a personal one for the caller if `excluded_accounts` is NULL, otherwise
     * one shared by users with the same role and unit. Users who must not get the shared response
     * are added to `excluded_accounts`. */
    enum gz_err (*build)(void *ctx, struct account_id_filter *excluded_accounts, struct buf *out);
};
/* Appends the cached or rebuilt response to *out and sets *digest to its hash. Thread-safe:
 * concurrent calls with the same query share one check of the version and one build. Returns
 * GZ_MEMORY, or the error of a callback in *q. */
enum gz_err response_cache_get(struct response_cache *k, const struct cached_response_request *q,
                               struct buf *out, struct hash *digest);

void cache_version_add_number(struct hasher *version, uint64_t n);
/* Adds to a cache version hash everything that determines which loans the user may see. */
void cache_version_add_access_scope(struct hasher *version, const struct permission_request *p);
