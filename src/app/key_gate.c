#include "app/key_gate.h"

#include <time.h>

#include "host/cond.h"
#include "host/host.h"

enum { YIELD_MS = 1000 };

static _Thread_local int own_entries; /* those that this thread has not left */

void key_gate_init(struct key_gate *g)
{
    *g = (struct key_gate){0};
    pthread_mutex_init(&g->lock, NULL);
    cond_init(&g->news);
}

void key_gate_fini(struct key_gate *g)
{
    pthread_cond_destroy(&g->news);
    pthread_mutex_destroy(&g->lock);
}

/* Under the lock. Nobody is alone while others are inside, so entering is safe until the last has
 * left. Those inside may be waiting for this thread, which therefore yields only for a while, and
 * not at all if it is inside itself. */
static void wait_at_closed_gate(struct key_gate *g)
{
    const int64_t end = clock_monotonic_ms() + (own_entries > 0 ? 0 : YIELD_MS);
    while (g->is_closed && clock_monotonic_ms() < end)
        (void)cond_wait_until(&g->news, &g->lock, end);
    while (g->is_closed && g->inside == 0) pthread_cond_wait(&g->news, &g->lock);
}

struct key_gate *key_gate_enter(struct key_gate *g)
{
    if (g == NULL) return NULL;
    pthread_mutex_lock(&g->lock);
    if (g->is_closed) wait_at_closed_gate(g);
    g->inside++;
    own_entries++;
    pthread_mutex_unlock(&g->lock);
    return g;
}

/* Fewer of them: perhaps somebody waits for the last. */
static void count_down(struct key_gate *g, size_t *n)
{
    pthread_mutex_lock(&g->lock);
    assert(*n > 0);
    if (--*n == 0) pthread_cond_broadcast(&g->news);
    pthread_mutex_unlock(&g->lock);
}

void key_gate_leave(struct key_gate **g)
{
    if (*g == NULL) return;
    own_entries--;
    count_down(*g, &(*g)->inside);
}

void key_gate_lend(struct key_gate *g)
{
    if (g == NULL) return;
    pthread_mutex_lock(&g->lock);
    assert(g->inside > 0);
    g->lent++;
    pthread_mutex_unlock(&g->lock);
}

void key_gate_return(struct key_gate *g)
{
    if (g != NULL) count_down(g, &g->lent);
}

/* Under the lock. Others go on meanwhile: a client may be slow. False: none of the time was free.
 */
static bool wait_for_lent(struct key_gate *g, int64_t end)
{
    while ((g->lent > 0 || g->is_closed) && clock_monotonic_ms() < end)
        (void)cond_wait_until(&g->news, &g->lock, end);
    return g->lent == 0 && !g->is_closed;
}

enum gz_err key_gate_be_alone(struct key_gate *g, int64_t lent_ms)
{
    if (g == NULL) return GZ_OK;
    const int64_t end = clock_monotonic_ms() + lent_ms;
    bool          is_alone = false;
    pthread_mutex_lock(&g->lock);
    while (!is_alone && wait_for_lent(g, end)) {
        g->is_closed = true;
        while (g->inside > 0) pthread_cond_wait(&g->news, &g->lock);
        is_alone = g->lent == 0; /* else the last ones have lent */
        g->is_closed = is_alone;
        if (!is_alone) pthread_cond_broadcast(&g->news);
    }
    pthread_mutex_unlock(&g->lock);
    return is_alone ? GZ_OK : GZ_BUSY;
}

void key_gate_reopen(struct key_gate **g)
{
    if (*g == NULL) return;
    pthread_mutex_lock(&(*g)->lock);
    assert((*g)->is_closed);
    (*g)->is_closed = false;
    pthread_cond_broadcast(&(*g)->news);
    pthread_mutex_unlock(&(*g)->lock);
}
