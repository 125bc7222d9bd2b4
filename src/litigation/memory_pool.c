#include "litigation/memory_pool.h"

#include <stdlib.h>

#include "base/arena.h"

enum { BLOCK_BYTES = 1024, FIRST_ITEMS = 2 };

struct pool_block {
    struct pool_block *older;
    struct arena       arena; /* allocates from the bytes that directly follow this struct */
};

void pool_fini(struct memory_pool *p)
{
    for (struct pool_block *b = p->newest, *older; b != NULL; b = older) {
        older = b->older;
        explicit_bzero(b->arena.p, b->arena.n);
        free(b);
    }
    *p = (struct memory_pool){0};
}

enum gz_err pool_check_for_failed_allocation(const struct memory_pool *p)
{
    return p->has_failed ? GZ_MEMORY : GZ_OK;
}

void *pool_alloc(struct memory_pool *p, size_t size)
{
    void *room = p->newest == NULL ? NULL : arena_alloc(&p->newest->arena, size);
    if (room != NULL) return room;
    struct pool_block *b = malloc(sizeof *b + size + BLOCK_BYTES);
    p->has_failed |= b == NULL;
    if (b == NULL) return NULL;
    *b = (struct pool_block){p->newest, {(uint8_t *)(b + 1), 0, size + BLOCK_BYTES}};
    p->newest = b;
    return arena_alloc(&b->arena, size);
}

const char *pool_copy_string(struct memory_pool *p, struct bytes text)
{
    char *copy = text.n == 0 ? NULL : pool_alloc(p, text.n + 1);
    return copy == NULL ? "" : memcpy(copy, text.p, text.n);
}

/* A list's capacity is always the next power of two, so it need not be stored. */
void *pool_list_append(struct memory_pool *p, void *items, size_t *n, const void *item,
                       size_t item_size)
{
    const bool is_full = *n == 0 || (*n >= FIRST_ITEMS && (*n & (*n - 1)) == 0);
    uint8_t   *room = is_full ? pool_alloc(p, (*n == 0 ? FIRST_ITEMS : 2 * *n) * item_size) : items;
    if (room == NULL) return items;
    if (is_full && *n > 0) memcpy(room, items, *n * item_size);
    memcpy(room + (*n)++ * item_size, item, item_size);
    return room;
}
