/* What a process has freed goes back to the system. The C library would keep it: each thread has a
 * heap of its own, which stays as large as it ever was, also after the thread has ended. */
#pragma once
#include "base/arena.h"

/* Before the first thread starts: large blocks, and the free end of each heap, go back when they
 * are freed. */
void memory_keep_little(void);
/* What is free between blocks in use. Takes milliseconds, in which other threads may wait for their
 * heaps: for the end of large work. */
void memory_give_back(void);

/* For an arena of many megabytes, most of which are never touched. It bypasses malloc, because a
 * checking allocator would fill them all. Without memory the arena is empty, and has no room. */
struct arena memory_map_arena(size_t size);
void         memory_unmap_arena(struct arena *a); /* for DEFER; wipes what was used */
