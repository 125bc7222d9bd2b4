/* A memory pool for texts and lists that are freed together. Unlike an arena, a pool grows. It
 * remembers a failed allocation, so the caller need check only once, after its last allocation.
 * Pure. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

/* {0} is an empty pool. */
struct memory_pool {
    struct pool_block *newest;
    bool               has_failed;
};
void        pool_fini(struct memory_pool *p); /* Wipes and frees the pool. Use with DEFER. */
/* Returns GZ_MEMORY if any allocation from the pool has failed, so that its data is incomplete. */
enum gz_err pool_check_for_failed_allocation(const struct memory_pool *p);

/* Returns zeroed memory, or NULL if the allocation fails. */
void       *pool_alloc(struct memory_pool *p, size_t size);
/* Returns a NUL-terminated copy of the text, or "" if the allocation fails. */
const char *pool_copy_string(struct memory_pool *p, struct bytes text);

/* Appends an item to a list in the pool; call it through POOL_APPEND. A list is a struct with the
 * fields `items` and `n`, and starts as {0}. Appending may move its items. */
void *pool_list_append(struct memory_pool *p, void *items, size_t *n, const void *item,
                       size_t item_size);
#define POOL_APPEND(pool, list, item)                                                              \
    ((list).all = (typeof((list).all))pool_list_append((pool), (void *)(list).all, &(list).n,      \
                                                       (const void *)(item), sizeof *(list).all))
/* Loops over a list, with `item` declared as a pointer to each item. */
#define POOL_EACH(item, list)                                                                      \
    for (typeof(*(list).all) *(item) = (list).all;                                                 \
         (item) != NULL && (item) < (list).all + (list).n; (item)++)
