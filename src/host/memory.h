/* What a process has freed goes back to the system. The C library would keep it: each thread has a
 * heap of its own, which stays as large as it ever was, also after the thread has ended. */
#pragma once

/* Before the first thread starts: large blocks, and the free end of each heap, go back when they
 * are freed. */
void memory_keep_little(void);
/* What is free between blocks in use. Takes milliseconds, in which other threads may wait for their
 * heaps: for the end of large work. */
void memory_give_back(void);
