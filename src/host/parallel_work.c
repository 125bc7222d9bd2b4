#include "host/parallel_work.h"

#include <assert.h>
#include <pthread.h>
#include <stdint.h>
#include <unistd.h>

struct parallel_work_state {
    const struct parallel_work *work;
    pthread_mutex_t             lock; /* Protects the members below. */
    size_t                      pieces_begun, pieces_ended;
    size_t current_pieces[PARALLEL_THREADS_MAX]; /* Each thread's current piece, or SIZE_MAX. */
    /* True while a thread runs a piece's final step, which only one thread may do at a time. */
    bool   is_in_ordered_step;
};
struct worker_thread {
    struct parallel_work_state *shared;
    size_t                      thread_index;
    pthread_t                   thread;
};

size_t parallel_work_choose_thread_count(size_t pieces)
{
    const long   cores = sysconf(_SC_NPROCESSORS_ONLN);
    const size_t most = cores > PARALLEL_THREADS_MAX ? PARALLEL_THREADS_MAX : (size_t)cores;
    if (cores < 1 || pieces < 1) return 1;
    return pieces < most ? pieces : most;
}

static bool is_next_piece_ready_for_sequential_step(const struct parallel_work_state *w)
{
    for (size_t i = 0; i < PARALLEL_THREADS_MAX; i++)
        if (w->current_pieces[i] == w->pieces_ended) return false;
    return !w->is_in_ordered_step && w->pieces_ended < w->pieces_begun;
}

static void unlock_run_step_and_relock(const struct worker_thread *h, parallel_work_step work_step,
                                       size_t piece)
{
    pthread_mutex_unlock(&h->shared->lock);
    work_step(h->shared->work->ctx, h->thread_index, piece);
    pthread_mutex_lock(&h->shared->lock);
}

/* The loop of one worker thread. Pieces of work are processed in parallel, but their optional final
 * steps must run in order. A final step that is not yet due is left to the thread that finishes the
 * earlier piece. */
static void *run_work_thread(void *ctx)
{
    const struct worker_thread *h = ctx;
    struct parallel_work_state *w = h->shared;
    pthread_mutex_lock(&w->lock);
    while (w->pieces_begun < w->work->piece_count) {
        w->current_pieces[h->thread_index] = w->pieces_begun++;
        unlock_run_step_and_relock(h, w->work->parallel_step, w->current_pieces[h->thread_index]);
        w->current_pieces[h->thread_index] = SIZE_MAX;
        while (w->work->ordered_step != NULL && is_next_piece_ready_for_sequential_step(w)) {
            w->is_in_ordered_step = true;
            unlock_run_step_and_relock(h, w->work->ordered_step, w->pieces_ended);
            w->is_in_ordered_step = false;
            w->pieces_ended++;
        }
    }
    pthread_mutex_unlock(&w->lock);
    return NULL;
}

void parallel_work_run(const struct parallel_work *s, size_t thread_count)
{
    struct parallel_work_state w = {.work = s, .lock = PTHREAD_MUTEX_INITIALIZER};
    struct worker_thread       all[PARALLEL_THREADS_MAX];
    size_t                     n = 1;
    assert(thread_count >= 1 && thread_count <= PARALLEL_THREADS_MAX);
    for (size_t i = 0; i < PARALLEL_THREADS_MAX; i++) {
        w.current_pieces[i] = SIZE_MAX;
        all[i] = (struct worker_thread){.shared = &w, .thread_index = i};
    }
    while (n < thread_count && pthread_create(&all[n].thread, NULL, run_work_thread, &all[n]) == 0)
        n++;
    (void)run_work_thread(&all[0]);
    while (n > 1) (void)pthread_join(all[--n].thread, NULL);
    (void)pthread_mutex_destroy(&w.lock);
}
