#include "host/ordered_worker.h"

#include <pthread.h>
#include <stdlib.h>

struct ordered_worker {
    void (*work)(void *ctx, uint64_t piece);
    void           *ctx;
    pthread_t       thread;
    bool            has_thread, is_ending;
    pthread_mutex_t lock; /* over what follows */
    pthread_cond_t  is_given, is_done;
    uint64_t        given, done;
    uint64_t        wanted; /* done pieces that somebody waits for; 0: nobody does */
};

/* True: *piece is to be done. */
static bool next(struct ordered_worker *c, uint64_t *piece)
{
    pthread_mutex_lock(&c->lock);
    while (c->given == c->done && !c->is_ending) pthread_cond_wait(&c->is_given, &c->lock);
    *piece = c->done;
    const bool is_ending = c->is_ending;
    pthread_mutex_unlock(&c->lock);
    return !is_ending;
}

static void finish(struct ordered_worker *c)
{
    pthread_mutex_lock(&c->lock);
    const bool is_wanted = ++c->done == c->wanted;
    pthread_mutex_unlock(&c->lock);
    if (is_wanted) pthread_cond_signal(&c->is_done);
}

static void *run(void *ctx)
{
    struct ordered_worker *c = ctx;
    for (uint64_t piece; next(c, &piece); finish(c)) c->work(c->ctx, piece);
    return NULL;
}

enum gz_err ordered_worker_open(void (*work)(void *ctx, uint64_t piece), void *ctx,
                                struct ordered_worker **out)
{
    struct ordered_worker *c = calloc(1, sizeof *c);
    if (c == NULL) return GZ_MEMORY;
    c->work = work;
    c->ctx = ctx;
    pthread_mutex_init(&c->lock, NULL);
    pthread_cond_init(&c->is_given, NULL);
    pthread_cond_init(&c->is_done, NULL);
    c->has_thread = pthread_create(&c->thread, NULL, run, c) == 0;
    *out = c;
    if (c->has_thread) return GZ_OK;
    ordered_worker_close(out);
    return GZ_MEMORY;
}

void ordered_worker_close(struct ordered_worker **out)
{
    struct ordered_worker *c = *out;
    if (c == NULL) return;
    pthread_mutex_lock(&c->lock);
    c->is_ending = true;
    pthread_mutex_unlock(&c->lock);
    pthread_cond_signal(&c->is_given);
    if (c->has_thread) pthread_join(c->thread, NULL);
    pthread_cond_destroy(&c->is_given);
    pthread_cond_destroy(&c->is_done);
    pthread_mutex_destroy(&c->lock);
    free(c);
    *out = NULL;
}

void ordered_worker_give(struct ordered_worker *c)
{
    pthread_mutex_lock(&c->lock);
    const bool was_idle = c->given++ == c->done;
    pthread_mutex_unlock(&c->lock);
    if (was_idle) pthread_cond_signal(&c->is_given);
}

void ordered_worker_wait(struct ordered_worker *c, uint64_t count)
{
    pthread_mutex_lock(&c->lock);
    assert(count <= c->given);
    c->wanted = count;
    while (c->done < count) pthread_cond_wait(&c->is_done, &c->lock);
    c->wanted = 0;
    pthread_mutex_unlock(&c->lock);
}
