/* The measures that burden the debtors today, and that the court must lift once they have paid. */
#pragma once
#include "app/litigation/history/state/history.h"

struct standing_measures {
    /* Phrases such as "拍卖某房产（拍卖日2027年1月19日）", the auctions first. */
    const char **all;
    size_t       n;
    struct date
        auction_on; /* the next day on which a thing may be sold; absent if none is listed */
    struct date last_valid; /* the last day on which this is sure to hold; absent if it stays */
};
/* The suit's measures on the history's day. The texts are in the pool. */
struct standing_measures standing_measures_list(const struct loan_history *h, const char *suit,
                                                struct memory_pool *pool);
