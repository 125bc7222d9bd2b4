/* Processes numbered pieces of work on several threads. An optional final step for each piece runs
 * in the order of the pieces. */
#pragma once
#include <stddef.h>

enum { PARALLEL_THREADS_MAX = 4 };

/* Processes one piece of work. The second argument is the thread's index; the calling thread is
 * 0. */
typedef void (*parallel_work_step)(void *ctx, size_t hand, size_t piece);
struct parallel_work {
    size_t             piece_count;
    void              *ctx;
    parallel_work_step parallel_step; /* Runs for several pieces in parallel. */
    /* An optional second step for each piece of work. Unlike `parallel_step`, it runs for one piece
     * at a time, in the pieces' order, on any thread. */
    parallel_work_step ordered_step;
};

/* Returns a useful number of threads: at most one per core and per piece, from 1 to
 * PARALLEL_THREADS_MAX. */
size_t parallel_work_choose_thread_count(size_t pieces);
/* Runs the work on up to `thread_count` threads, and returns when all pieces are done. If no thread
 * can be started, the calling thread does them all. */
void   parallel_work_run(const struct parallel_work *s, size_t thread_count);
