/* Compares the orders that an operative part prints with those of the sealed paper. It ignores only
 * white space, character width and the way in which a number is written. Pure. */
#pragma once
#include "litigation/judged/orders_differences.h"
#include "litigation/memory_pool.h"

enum {
    ORDERS_SIZE_MAX = 300 * 1000,      /* Longer orders, in bytes, count as not found. */
    DIFFERENCES_SIZE_MAX = 120 * 1000, /* The list of differences is cut at about this size. */
};

/* The names of the case's parties and collateral. Each is one word, whatever numerals it has. */
struct orders_names {
    struct bytes *all;
    size_t        n;
};
enum orders_verdict { ORDERS_NOT_FOUND, ORDERS_DIFFER, ORDERS_EQUAL };
struct orders_comparison {
    enum orders_verdict       verdict;
    struct orders_differences differences; /* whole sentences, all of them PIECE_MATERIAL */
};

/* `paper` comes from paper_orders_find. The result is in the pool. The only error is GZ_MEMORY. */
enum gz_err orders_comparison_make(struct bytes data, struct bytes paper, struct orders_names names,
                                   struct memory_pool *pool, struct orders_comparison *out);
