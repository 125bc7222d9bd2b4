#include "log/patrol.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "host/alarm.h"
#include "host/host.h"
#include "host/worker.h"

enum { ROUNDS = 10, ROUND_MS = 1000 / ROUNDS };
/* While more entries come than this in a turn, only one turn in so many is taken. */
enum { BUSY = 500, BUSY_TURNS = 10 };

struct patrol {
    struct chain_patrol      *walk;
    struct checkpoint_store  *checkpoints;
    struct worker            *worker;
    const struct chain_files *chain;
    uint64_t                  seen; /* entries of the chain at the turn before */
    unsigned                  left_out;
    bool                      is_walking;
    pthread_mutex_t           lock;
    struct patrol_status      status;
};

/* What it must be at some size, the quorum has signed before the round begins. */
static void begin_round(struct patrol *p)
{
    struct kept_checkpoint c = {0};
    (void)!checkpoint_store_newest(p->checkpoints, NULL, &c);
    chain_patrol_begin(p->walk, c.size, c.root);
    p->is_walking = true;
}

static void tell(struct patrol *p, const struct chain_damage *d)
{
    const bool is_known = p->status.is_bad && p->status.damage.offset == d->offset &&
                          strcmp(p->status.damage.file, d->file) == 0;
    if (!is_known)
        alarm_raise(ALARM_CHAIN_DAMAGED, "", "patrol", "damaged: file=chain/%s offset=%llu",
                    d->file, (unsigned long long)d->offset);
}

static void end_round(struct patrol *p, bool is_bad, const struct chain_damage *d)
{
    pthread_mutex_lock(&p->lock);
    if (is_bad) tell(p, d);
    else alarm_clear(ALARM_CHAIN_DAMAGED, "");
    p->status = (struct patrol_status){
        .size = chain_patrol_size(p->walk), .time = clock_now().s, .is_bad = is_bad, .damage = *d};
    pthread_mutex_unlock(&p->lock);
}

static bool gives_way(struct patrol *p)
{
    const uint64_t size = chain_size(p->chain), grown = size - p->seen;
    p->seen = size;
    p->left_out = grown > BUSY && p->left_out < BUSY_TURNS - 1 ? p->left_out + 1 : 0;
    return p->left_out > 0;
}

/* As much as its share of a second. */
static int64_t walk(void *ctx)
{
    struct patrol      *p = ctx;
    struct chain_damage d = {0};
    enum gz_err         e = GZ_OK;
    if (gives_way(ctx)) return ROUND_MS;
    if (!p->is_walking) begin_round(p);
    const uint64_t from = chain_patrol_size(p->walk);
    while (e == GZ_OK && chain_patrol_size(p->walk) - from < PATROL_ENTRIES / ROUNDS)
        e = chain_patrol_next(p->walk, &d);
    p->is_walking = e == GZ_OK;
    if (e == GZ_MISSING || e == GZ_CORRUPT) end_round(p, e == GZ_CORRUPT, &d);
    if (e != GZ_OK) return PATROL_REST_MS;
    pthread_mutex_lock(&p->lock);
    p->status.size = chain_patrol_size(p->walk);
    pthread_mutex_unlock(&p->lock);
    return ROUND_MS;
}

enum gz_err patrol_open(const struct chain_files *chain, struct checkpoint_store *checkpoints,
                        struct patrol **out)
{
    DEFER(patrol_close) struct patrol *p = calloc(1, sizeof *p);
    if (p == NULL) return GZ_MEMORY;
    pthread_mutex_init(&p->lock, NULL);
    p->chain = chain;
    p->checkpoints = checkpoints;
    TRY(chain_patrol_new(chain, &p->walk));
    TRY(worker_start(walk, p, &p->worker));
    *out = p;
    p = NULL;
    return GZ_OK;
}

void patrol_close(struct patrol **out)
{
    struct patrol *p = *out;
    if (p == NULL) return;
    worker_stop(&p->worker);
    chain_patrol_free(&p->walk);
    pthread_mutex_destroy(&p->lock);
    free(p);
    *out = NULL;
}

void patrol_status(struct patrol *p, struct patrol_status *out)
{
    pthread_mutex_lock(&p->lock);
    *out = p->status;
    pthread_mutex_unlock(&p->lock);
}
