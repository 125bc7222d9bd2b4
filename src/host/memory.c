#include "host/memory.h"

#include <malloc.h>
#include <string.h>
#include <sys/mman.h>

/* Bytes. Cairo copies a font of 2.3 MB twice for each PDF: in fresh pages that took an eighth of a
 * draft's time. */
enum { OWN_MAPPING = 3 * 1024 * 1024, FREE_END_MAX = 4 * 1024 * 1024 };

/* Where they are not set, glibc raises both with each large block that is freed, to 32 and 64 MiB;
 * and malloc_trim does not shorten the heap of a thread. */
void memory_keep_little(void)
{
    (void)mallopt(M_MMAP_THRESHOLD, OWN_MAPPING);
    (void)mallopt(M_TRIM_THRESHOLD, FREE_END_MAX);
}

void memory_give_back(void)
{
    (void)malloc_trim(0);
}

struct arena memory_map_arena(size_t size)
{
    void *p = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    return p == MAP_FAILED ? (struct arena){0} : (struct arena){.p = p, .cap = size};
}

void memory_unmap_arena(struct arena *a)
{
    if (a->p == NULL) return;
    explicit_bzero(a->p, a->n);
    (void)munmap(a->p, a->cap);
    *a = (struct arena){0};
}
