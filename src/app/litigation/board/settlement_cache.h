/* The settlements that lists show, decrypted once and held in memory. One thread at a time. */
#pragma once
#include "app/litigation/history/loan_settlement.h"

enum { SETTLEMENT_LISTED_DAYS = 30 }; /* so long a settlement stays listed after it has ended */

struct cached_settlement {
    int64_t                ended_day;
    struct buf             sealed; /* tells whether the row has changed */
    struct loan_settlement s;
};
/* {0} is an empty cache. */
struct settlement_cache {
    struct cached_settlement *all; /* by loan */
    size_t                    n;
    /* The day and the count of changes at which it was read; day 0: never. */
    int64_t                   day;
    uint64_t                  changes;
};
void settlement_cache_fini(struct settlement_cache *c); /* wipes */

/* Decrypts only the rows that have changed. A destroyed or damaged one is left out, so that it does
 * not hide the others. Call this outside of the key gate. */
enum gz_err settlement_cache_refresh(struct settlement_cache *c, const struct bank *bank,
                                     struct db *db, struct date today);
