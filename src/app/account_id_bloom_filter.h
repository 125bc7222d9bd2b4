/* A Bloom filter of user account IDs, used to note the users for whom an HTTP response has personal
 * content. It may give false positives, but never false negatives. {0} is the empty set. */
#pragma once
#include <stdint.h>

enum { ACCOUNT_ID_FILTER_BITS = 8192 };

struct account_id_filter {
    uint8_t bits[ACCOUNT_ID_FILTER_BITS / 8];
};

static inline void account_id_filter_add(struct account_id_filter *set, int64_t account)
{
    const uint64_t at = (uint64_t)account % ACCOUNT_ID_FILTER_BITS;
    set->bits[at / 8] |= (uint8_t)(1U << at % 8);
}

static inline bool account_id_filter_may_contain(const struct account_id_filter *set,
                                                 int64_t                         account)
{
    const uint64_t at = (uint64_t)account % ACCOUNT_ID_FILTER_BITS;
    return (set->bits[at / 8] >> at % 8 & 1) != 0;
}
