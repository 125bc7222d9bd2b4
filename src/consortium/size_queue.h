/* Tree sizes that wait for something, oldest first; of too many the oldest are left out. */
#pragma once
#include <stddef.h>
#include <stdint.h>

enum { SIZE_QUEUE_MAX = 256 };

struct size_queue {
    size_t   n;
    uint64_t sizes[SIZE_QUEUE_MAX];
};
void size_queue_add(struct size_queue *q, uint64_t size);
/* False: it is empty. */
bool size_queue_take(struct size_queue *q, uint64_t *size);
/* What was taken, to be the next again; left out where there is no room. */
void size_queue_put_back(struct size_queue *q, uint64_t size);
