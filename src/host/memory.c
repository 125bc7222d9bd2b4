#include "host/memory.h"

#include <malloc.h>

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
