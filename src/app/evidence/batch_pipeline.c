#include "app/evidence/batch_pipeline.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "app/record/seal_originals.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "intake/cell_defect.h"
#include "intake/item_copy.h"

enum {
    GROUPS = PIPELINE_AHEAD + 1, /* and that of the caller */
    SHORT_GROUPS = 3,            /* each half of the next */
    LEAST_ROWS = PIPELINE_GROUP_ROWS >> SHORT_GROUPS,
};

struct batch_pipeline {
    const struct bank    *bank;
    struct batch_file    *file;
    pthread_t             thread;
    bool                  has_thread;
    _Atomic size_t        paced_rows; /* of a group; 0: not told */
    pthread_mutex_t       lock; /* over the numbers below; a group belongs to one side at a time */
    pthread_cond_t        news;
    uint64_t              read, taken, given_back; /* groups so far */
    bool                  is_ending;
    struct pipeline_group groups[GROUPS]; /* number k in k % GROUPS */
};

/* --- a group ---------------------------------------------------------------------------------- */

static void forget_row(struct pipeline_row *r)
{
    item_disclosures_fini(&r->made);
    seal_originals_fini(&r->item);
    wiped_buf_fini(&r->memory);
}

static void forget(struct pipeline_group *g)
{
    for (size_t i = 0; i < g->n; i++) forget_row(&g->rows[i]);
    g->n = 0;
}

/* What fails here fails again where it can be told of the row. */
static void prepare(const struct bank *bank, struct pipeline_row *r)
{
    if (r->item.defects_n > 0) return;
    if (item_disclosures_make(bank, &r->item, clock_now(), &r->made) != GZ_OK)
        item_disclosures_fini(&r->made);
}

/* Adds their size: a group with large ones is a short one. */
static enum gz_err seal_large(const struct bank *bank, struct pipeline_row *r, uint64_t *size)
{
    const struct intake_value *changed = NULL;
    if (r->item.defects_n > 0) return GZ_OK;
    TRY(seal_originals(bank, &r->item, &changed));
    for (size_t i = 0; i < r->item.values_n; i++)
        if (r->item.values[i].sealed != NULL) *size += original_size(&r->item.values[i]);
    if (changed == NULL) return GZ_OK;
    r->changed = (struct intake_defect){.line = r->item.line,
                                        .field = changed->field->name,
                                        .code = cell_defect_code(CELL_FILE_CHANGED),
                                        .hint = cell_defect_hint(CELL_FILE_CHANGED)};
    r->item.defects = &r->changed;
    r->item.defects_n = 1;
    return GZ_OK;
}

static enum gz_err read_row(struct batch_pipeline *p, struct pipeline_group *g, uint64_t *size)
{
    struct pipeline_row *r = &g->rows[g->n];
    struct intake_item   item;
    TRY(batch_file_next(p->file, &item));
    progress_note();
    *r = (struct pipeline_row){0};
    TRY(item_copy(&item, &r->memory, &r->item));
    *size += r->memory.n;
    const enum gz_err e = seal_large(p->bank, r, size);
    if (e != GZ_OK) forget_row(r);
    TRY(e);
    g->n++;
    prepare(p->bank, r);
    return GZ_OK;
}

/* --- the thread ------------------------------------------------------------------------------- */

static bool is_ending(struct batch_pipeline *p)
{
    pthread_mutex_lock(&p->lock);
    const bool is = p->is_ending;
    pthread_mutex_unlock(&p->lock);
    return is;
}

/* The first ones are short: the caller waits for them. */
static size_t rows_of(const struct batch_pipeline *p)
{
    const size_t halved = p->read < SHORT_GROUPS ? SHORT_GROUPS - p->read : 0;
    const size_t most = PIPELINE_GROUP_ROWS >> halved;
    const size_t paced = p->paced_rows;
    return paced != 0 && paced < most ? paced : most;
}

static void read_group(struct batch_pipeline *p, struct pipeline_group *g)
{
    const size_t rows = rows_of(p);
    uint64_t     size = 0;
    forget(g); /* that of the caller, who has done with it */
    g->end = GZ_OK;
    while (g->end == GZ_OK && g->n < rows && size < PIPELINE_GROUP_SIZE)
        g->end = is_ending(p) ? GZ_BUSY : read_row(p, g, &size);
}

static struct pipeline_group *wait_for_room(struct batch_pipeline *p)
{
    pthread_mutex_lock(&p->lock);
    while (!p->is_ending && p->read - p->given_back == GROUPS)
        pthread_cond_wait(&p->news, &p->lock);
    struct pipeline_group *g = p->is_ending ? NULL : &p->groups[p->read % GROUPS];
    pthread_mutex_unlock(&p->lock);
    return g;
}

static void *read_all(void *ctx)
{
    struct batch_pipeline *p = ctx;
    for (;;) {
        struct pipeline_group *g = wait_for_room(p);
        if (g == NULL) return NULL;
        read_group(p, g);
        const bool is_last = g->end != GZ_OK; /* afterwards it is the caller's */
        pthread_mutex_lock(&p->lock);
        p->read++;
        pthread_mutex_unlock(&p->lock);
        pthread_cond_signal(&p->news);
        if (is_last) return NULL;
    }
}

/* --- the caller ------------------------------------------------------------------------------- */

enum gz_err batch_pipeline_open(const struct bank *bank, struct batch_file *file,
                                struct batch_pipeline **out)
{
    struct batch_pipeline *p = calloc(1, sizeof *p);
    if (p == NULL) return GZ_MEMORY;
    p->bank = bank;
    p->file = file;
    pthread_mutex_init(&p->lock, NULL);
    pthread_cond_init(&p->news, NULL);
    p->has_thread = pthread_create(&p->thread, NULL, read_all, p) == 0;
    *out = p;
    if (p->has_thread) return GZ_OK;
    batch_pipeline_close(out);
    return GZ_MEMORY;
}

void batch_pipeline_pace(struct batch_pipeline *p, size_t rows, int64_t ms)
{
    const size_t fitting = rows * PIPELINE_GROUP_MS / (size_t)(ms < 1 ? 1 : ms);
    p->paced_rows = fitting < LEAST_ROWS ? LEAST_ROWS : fitting;
}

void batch_pipeline_release(struct batch_pipeline *p)
{
    pthread_mutex_lock(&p->lock);
    p->given_back = p->taken;
    pthread_mutex_unlock(&p->lock);
    pthread_cond_signal(&p->news);
}

struct pipeline_group *batch_pipeline_next(struct batch_pipeline *p)
{
    pthread_mutex_lock(&p->lock);
    assert(p->given_back == p->taken);
    while (p->read == p->taken) pthread_cond_wait(&p->news, &p->lock);
    struct pipeline_group *g = &p->groups[p->taken++ % GROUPS];
    pthread_mutex_unlock(&p->lock);
    return g;
}

void batch_pipeline_close(struct batch_pipeline **out)
{
    struct batch_pipeline *p = *out;
    if (p == NULL) return;
    pthread_mutex_lock(&p->lock);
    p->is_ending = true;
    pthread_mutex_unlock(&p->lock);
    pthread_cond_signal(&p->news);
    if (p->has_thread) pthread_join(p->thread, NULL);
    for (size_t i = 0; i < GROUPS; i++) forget(&p->groups[i]);
    pthread_cond_destroy(&p->news);
    pthread_mutex_destroy(&p->lock);
    free(p);
    *out = NULL;
}
