/* An in-memory cache of the decrypted settlements that lists show. Not thread-safe. */
#pragma once
#include "app/litigation/history/acts/repayment_settlement_store.h"

enum { SETTLEMENT_LISTED_DAYS = 30 }; /* how long an ended settlement stays listed */

struct cached_settlement {
    int64_t                     ended_day;
    struct buf                  encrypted_row; /* the encrypted row, kept to detect changes */
    struct repayment_settlement settlement;
};
/* The cached settlements. A zeroed struct is an empty cache. */
struct settlement_cache {
    struct cached_settlement *all; /* sorted by loan */
    size_t                    n;
    /* The day on which the cache was last refreshed (0: never), and the count of changes to
     * settlements at that time. */
    int64_t                   day;
    uint64_t                  changes;
};
void settlement_cache_fini(struct settlement_cache *c); /* Wipes and frees the cache. */

enum gz_err settlement_cache_is_current(const struct settlement_cache *c, struct db *db,
                                        struct date today, bool *out);
/* Reloads the cache, decrypting only the rows that have changed. A destroyed or damaged settlement
 * is left out, so that it does not hide the others. */
enum gz_err settlement_cache_refresh(struct settlement_cache *c, const struct bank *bank,
                                     struct db *db, struct date today);
