#include "host/memory.h"

#include <malloc.h>
#include <string.h>
#include <sys/mman.h>

/* malloc's mmap and trim thresholds. Both exceed the size of the 2.3 MB font that Cairo copies for
 * every PDF, so that this memory is reused. Mapping it anew would take an eighth of the time for
 * generating documents. */
enum { OWN_MAPPING = 3 * 1024 * 1024, FREE_END_MAX = 4 * 1024 * 1024 };

/* Sets malloc's mmap and trim thresholds to constant values. Otherwise glibc raises them, up to 32
 * and 64 MiB, as large blocks are freed. Calling malloc_trim would not help, because it does not
 * shrink a thread's heap. */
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
