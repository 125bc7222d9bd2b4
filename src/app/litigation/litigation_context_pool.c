#include "app/litigation/litigation_context_pool.h"

#include <stdlib.h>

#include "app/error_advice_texts.h"
#include "app/litigation/settings_shelf.h"
#include "base/refusal.h"
#include "store/db/db_bulk.h"

struct litigation_pool_entry {
    /* The context must be the first field, because litigation_context_release casts its pointer to
     * the enclosing pool entry. */
    struct litigation_context     l;
    struct litigation_pool_entry *next;
    struct db                    *keeps_reads;
};
struct litigation_pool {
    struct litigation_context     common;
    pthread_mutex_t               lock; /* protects the list of idle contexts */
    struct litigation_pool_entry *idle;
};

static void close_pool_entry(struct litigation_pool_entry **entry)
{
    if (*entry == NULL) return;
    db_close(&(*entry)->l.db);
    if ((*entry)->l.fonts != NULL) fonts_close(&(*entry)->l.fonts);
    free(*entry);
    *entry = NULL;
}

static enum gz_err open_pool_entry(struct litigation_pool *p, struct litigation_pool_entry **out,
                                   struct buf *why)
{
    DEFER(close_pool_entry) struct litigation_pool_entry *place = malloc(sizeof *place);
    if (place == NULL) return GZ_MEMORY;
    *place = (struct litigation_pool_entry){.l = p->common};
    TRY(db_session_open(p->common.bank->pool, &place->l.db));
    TRY(fonts_open(NULL, &place->l.fonts, why));
    *out = place;
    place = NULL;
    return GZ_OK;
}

static struct litigation_pool_entry *take_idle_pool_entry(struct litigation_pool *p)
{
    pthread_mutex_lock(&p->lock);
    struct litigation_pool_entry *place = p->idle;
    if (place != NULL) p->idle = place->next;
    pthread_mutex_unlock(&p->lock);
    return place;
}

enum gz_err litigation_pool_new(const struct litigation_context *common,
                                struct litigation_pool **out, struct buf *why)
{
    DEFER(litigation_pool_free) struct litigation_pool *p = calloc(1, sizeof *p);
    if (p == NULL) return GZ_MEMORY;
    assert(common->db == NULL && common->fonts == NULL && common->serial_lock == NULL);
    p->common = *common;
    p->common.pool = p;
    (void)pthread_mutex_init(&p->lock, NULL);
    TRY(open_pool_entry(p, &p->idle, why));
    *out = p;
    p = NULL;
    return GZ_OK;
}

void litigation_pool_free(struct litigation_pool **p)
{
    if (*p == NULL) return;
    for (struct litigation_pool_entry *place; (place = take_idle_pool_entry(*p)) != NULL;)
        close_pool_entry(&place);
    (void)pthread_mutex_destroy(&(*p)->lock);
    free(*p);
    *p = NULL;
}

enum gz_err litigation_context_acquire(struct litigation_pool *p, struct litigation_context **out,
                                       struct buf *why)
{
    if (p == NULL) return refuse(why, GZ_MISSING, advice_text_for_web(ADVICE_NO_SUIT_SETTINGS));
    struct litigation_pool_entry *place = take_idle_pool_entry(p);
    if (place == NULL) TRY(open_pool_entry(p, &place, why));
    place->l.settings = settings_shelf_now(place->l.settings_store);
    *out = &place->l;
    return GZ_OK;
}

bool litigation_context_keep_reads(struct litigation_context *l)
{
    struct litigation_pool_entry *place = (struct litigation_pool_entry *)(void *)l;
    assert(place->keeps_reads == NULL);
    place->keeps_reads = db_keep_reads(l->db);
    return place->keeps_reads != NULL;
}

void litigation_context_release(struct litigation_context **l)
{
    if (*l == NULL) return;
    struct litigation_pool_entry *place = (struct litigation_pool_entry *)(void *)*l;
    struct litigation_pool       *p = place->l.pool;
    place->l.serial_lock = NULL;
    db_forget_reads(&place->keeps_reads);
    pthread_mutex_lock(&p->lock);
    place->next = p->idle;
    p->idle = place;
    pthread_mutex_unlock(&p->lock);
    *l = NULL;
}

void litigation_run_jobs_in_parallel(
    const struct litigation_context *l,
    const struct litigation_context *worker_contexts[PARALLEL_THREADS_MAX],
    const struct parallel_work *jobs, size_t jobs_n)
{
    DEFER(buf_fini) struct buf why = {0};
    struct litigation_context  own = *l, *taken[PARALLEL_THREADS_MAX] = {0};
    size_t                     n = 1;
    own.serial_lock = NULL;
    worker_contexts[0] = &own;
    for (; n < parallel_work_choose_thread_count(jobs[0].piece_count); n++) {
        if (litigation_context_acquire(l->pool, &taken[n], &why) != GZ_OK) break;
        worker_contexts[n] = taken[n];
    }
    if (l->serial_lock != NULL) pthread_mutex_unlock(l->serial_lock);
    for (size_t i = 0; i < jobs_n; i++) parallel_work_run(&jobs[i], n);
    if (l->serial_lock != NULL) pthread_mutex_lock(l->serial_lock);
    for (size_t i = 0; i < n; i++) {
        litigation_context_release(&taken[i]);
        worker_contexts[i] = NULL;
    }
}
