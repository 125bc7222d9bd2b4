#include "app/record/record_pipeline.h"

#include <stdlib.h>
#include <string.h>

#include "app/record/annotation_target.h"
#include "app/record/check_consent.h"
#include "app/record/event_recognition.h"
#include "host/ordered_worker.h"
#include "store/db/db_bulk.h"
#include "store/db/db_server.h"

enum {
    LOTS = 4,
    MATTERS = LOTS * RECORD_LOT_ON_SERVER + 1, /* so one is always free */
};

struct lot {
    size_t              n;
    enum gz_err         error;              /* of the thread */
    uint64_t            events[RECORD_LOT_ON_SERVER]; /* end_of their numbers */
    struct record_draft list[RECORD_LOT_ON_SERVER];
};

struct record_pipeline {
    const struct bank     *bank;
    struct db             *db;
    struct readback_check *check;
    struct ordered_worker *sealer;
    struct lot             lots[LOTS];    /* lot k in k % LOTS */
    uint64_t               given, stored; /* so many; the next is filled */
    size_t                 matter;        /* number of the one last found */
    size_t                 matters_n;     /* that this transaction has used */
    size_t                 lot_size;
    size_t                 foreseen; /* so many of the coming items */
    struct matter_session  matters[MATTERS];
    uint64_t               matter_ends[MATTERS]; /* end_of their names: quick to look through */
    struct record_group    group;
};

/* --- the thread ------------------------------------------------------------------------------- */

static enum gz_err seal(struct lot *lot)
{
    for (size_t i = 0; i < lot->n; i++) TRY(record_draft_seal(&lot->list[i]));
    return GZ_OK;
}

static void work(void *ctx, uint64_t piece)
{
    struct record_pipeline *l = ctx;
    struct lot             *lot = &l->lots[piece % LOTS];
    lot->error = seal(lot);
}

/* --- lots ------------------------------------------------------------------------------------- */

static void forget(struct lot *lot)
{
    for (size_t i = 0; i < lot->n; i++) record_draft_fini(&lot->list[i]);
    lot->n = 0;
}

static struct record_draft *oldest_draft(struct record_pipeline *l, size_t i)
{
    return &l->lots[l->stored % LOTS].list[i];
}

static enum gz_err store_draft(void *ctx, size_t i)
{
    struct record_pipeline *l = ctx;
    struct record_draft    *d = oldest_draft(l, i);
    TRY(record_draft_store(d, l->db, &l->group));
    return --d->matter->users == 0 ? matter_session_keep(l->db, d->matter) : GZ_OK;
}

static enum gz_err foresee_readback(void *ctx, size_t i)
{
    struct record_pipeline *l = ctx;
    record_draft_rehearse_check(oldest_draft(l, i), l->db);
    return GZ_OK;
}

static enum gz_err store_oldest(struct record_pipeline *l)
{
    struct lot *lot = &l->lots[l->stored % LOTS];
    ordered_worker_wait(l->sealer, l->stored + 1);
    TRY(lot->error);
    TRY(db_write_many(l->db, lot->n, store_draft, l));
    TRY(db_read_ahead(l->db, lot->n, foresee_readback, l));
    for (const struct record_draft *d = lot->list; d < lot->list + lot->n; d++) {
        TRY(record_draft_check(d, l->db, l->check));
        if (d->answer != NULL) record_draft_answer(d, d->answer);
    }
    forget(lot);
    l->stored++;
    return GZ_OK;
}

/* The lot that is filled goes to the thread; the next one is free again. */
static enum gz_err pass_on(struct record_pipeline *l)
{
    ordered_worker_give(l->sealer);
    return ++l->given - l->stored < LOTS ? GZ_OK : store_oldest(l);
}

static enum gz_err store_all(struct record_pipeline *l)
{
    if (l->lots[l->given % LOTS].n > 0) TRY(pass_on(l));
    while (l->stored < l->given) TRY(store_oldest(l));
    return GZ_OK;
}

/* --- items ------------------------------------------------------------------------------------ */

/* What is seldom the same of two events, and is of two numbers that differ in leading zeros. */
static uint64_t end_of(struct bytes number)
{
    number = event_number_bare(number);
    uint64_t     end = 0;
    const size_t n = number.n < sizeof end ? number.n : sizeof end;
    if (n > 0) memcpy(&end, number.p + number.n - n, n);
    return end;
}

/* Several sources and typings lead to one matter, and only one of its copies is counted on. */
static void use_first_session(struct record_pipeline *l, struct matter_session **m)
{
    for (size_t i = 0; i < l->matters_n && (*m)->choice.is_stored; i++) {
        struct matter_session *other = &l->matters[i];
        if (other == *m || other->matter.id != (*m)->matter.id) continue;
        matter_session_merge(other, *m);
        *m = other;
        return;
    }
}

/* The item's matter: as it is in use, or in the place of one that nobody uses any more. */
static enum gz_err find_matter(struct record_pipeline *l, const struct intake_item *item,
                               struct matter_session **out)
{
    const uint64_t end = end_of(item->matter);
    for (size_t i = 0; i < l->matters_n; i++) {
        *out = &l->matters[i];
        if (l->matter_ends[i] == end && matter_session_is_of(*out, item)) return GZ_OK;
    }
    if (l->matters_n <= LOTS * l->lot_size) l->matter = l->matters_n++;
    else l->matter = (l->matter + 1) % l->matters_n;
    while (l->matters[l->matter].users > 0) l->matter = (l->matter + 1) % l->matters_n;
    *out = &l->matters[l->matter];
    TRY(matter_session_find(l->bank, l->db, item, *out));
    use_first_session(l, out);
    l->matter_ends[*out - l->matters] = end;
    return GZ_OK;
}

/* Perhaps. */
static bool holds_event(const struct record_pipeline *l, uint64_t event)
{
    for (const struct lot *lot = l->lots; lot < l->lots + LOTS; lot++)
        for (size_t i = 0; i < lot->n; i++)
            if (lot->events[i] == event) return true;
    return false;
}

/* Does what is not stored yet decide about it? */
static bool must_wait(const struct record_pipeline *l, const struct intake_item *item,
                      uint64_t event)
{
    return item->corrects.n > 0 || consent_concerns(item) ||
           bytes_eq(item->kind->name, BYTES_LIT(ANNOTATION_KIND)) || holds_event(l, event);
}

static enum gz_err add_draft(struct record_pipeline *l, const struct record_draft *begun,
                             struct time now, struct intake_answer *out)
{
    const uint64_t         event = end_of(begun->item->event_number);
    struct matter_session *m = NULL;
    assert(begun->item->defects_n == 0);
    if (must_wait(l, begun->item, event)) TRY(store_all(l));
    TRY(item_disclosures_hash(begun->item, begun->made));
    TRY(find_matter(l, begun->item, &m));
    struct lot          *lot = &l->lots[l->given % LOTS];
    struct record_draft *d = &lot->list[lot->n];
    *d = *begun;
    d->matter = m;
    const enum gz_err e = record_draft_look(d, l->db, now, out);
    if (e != GZ_OK || out->result != INTAKE_ACCEPTED) record_draft_fini(d);
    TRY(e);
    if (out->result != INTAKE_ACCEPTED) return GZ_OK;
    m->users++;
    lot->events[lot->n] = event;
    return ++lot->n == l->lot_size ? pass_on(l) : GZ_OK;
}

enum gz_err record_pipeline_add(struct record_pipeline *l, const struct intake_item *item,
                                struct item_disclosures *made, int64_t batch_id, struct time now,
                                struct intake_answer *out)
{
    const struct record_draft d = {
        .bank = l->bank, .item = item, .made = made, .record.batch_id = batch_id};
    return add_draft(l, &d, now, out);
}

enum gz_err record_pipeline_add_pushed(struct record_pipeline *l, const struct intake_item *item,
                                       struct item_disclosures *made, struct time now,
                                       struct intake_answer *out)
{
    const struct record_draft d = {.bank = l->bank, .item = item, .made = made, .answer = out};
    return add_draft(l, &d, now, out);
}

/* --- items that are still to come ------------------------------------------------------------- */

struct foresight {
    const struct record_pipeline *pipeline;
    const struct coming_items    *coming;
    size_t                        places[RECORD_LOT_ON_SERVER]; /* among the coming items */
    const struct intake_item     *items[RECORD_LOT_ON_SERVER];
};

/* Two steps for each item: its event, and its matter unless the item before has the same. */
static enum gz_err foresee_item(void *ctx, size_t step)
{
    const struct foresight   *f = ctx;
    const size_t              i = step / 2;
    const struct intake_item *item = f->items[i];
    if (step % 2 == 0 && f->coming->read != NULL)
        (void)!f->coming->read(f->coming->ctx, f->places[i]);
    if (step % 2 == 0) return event_recognition_rehearse(f->pipeline->db, item);
    if (i > 0 && bytes_eq(item->matter, f->items[i - 1]->matter)) return GZ_OK;
    if (i == 0 && matter_session_is_of(&f->pipeline->matters[f->pipeline->matter], item))
        return GZ_OK;
    return matter_choice_rehearse(f->pipeline->bank, f->pipeline->db, item);
}

/* No further than the lot that is filled: storing one makes the answers stale. */
enum gz_err record_pipeline_foresee(struct record_pipeline *l, const struct coming_items *coming,
                                    size_t next)
{
    if (next < l->foreseen) return GZ_OK;
    struct foresight f = {.pipeline = l, .coming = coming};
    const size_t     room = l->lot_size - l->lots[l->given % LOTS].n;
    size_t           n = 0;
    for (l->foreseen = next; l->foreseen < coming->n && n < room; l->foreseen++) {
        f.places[n] = l->foreseen;
        f.items[n] = coming->item(coming->ctx, l->foreseen);
        n += f.items[n]->defects_n == 0;
    }
    return db_read_ahead(l->db, 2 * n, foresee_item, &f);
}

/* --- transactions ----------------------------------------------------------------------------- */

static void forget_matters(struct record_pipeline *l)
{
    for (size_t i = 0; i < l->matters_n; i++) matter_session_fini(&l->matters[i]);
    l->matters_n = l->matter = l->foreseen = 0;
}

enum gz_err record_pipeline_end(struct record_pipeline *l)
{
    TRY(store_all(l));
    TRY(record_group_end(l->db, &l->group));
    TRY(readback_check_end(l->check));
    forget_matters(l);
    return GZ_OK;
}

void record_pipeline_drop(struct record_pipeline **out)
{
    struct record_pipeline *l = *out;
    ordered_worker_wait(l->sealer, l->given);
    l->stored = l->given;
    for (size_t i = 0; i < LOTS; i++) forget(&l->lots[i]);
    forget_matters(l);
    blob_group_drop(&l->group.blobs);
    l->group.waiting.n = 0;
    (void)readback_check_end(l->check); /* of what was rolled back */
}

enum gz_err record_pipeline_open(const struct bank *bank, struct db *db,
                                 struct readback_check *check, struct record_pipeline **out)
{
    struct record_pipeline *l = calloc(1, sizeof *l);
    if (l == NULL) return GZ_MEMORY;
    l->bank = bank, l->db = db, l->check = check;
    l->lot_size = db_is_on_server(db) ? RECORD_LOT_ON_SERVER : RECORD_LOT;
    *out = l;
    const enum gz_err e = ordered_worker_open(work, l, &l->sealer);
    if (e != GZ_OK) record_pipeline_close(out);
    return e;
}

void record_pipeline_close(struct record_pipeline **out)
{
    struct record_pipeline *l = *out;
    if (l == NULL) return;
    ordered_worker_close(&l->sealer);
    for (size_t i = 0; i < LOTS; i++) forget(&l->lots[i]);
    forget_matters(l);
    blob_group_drop(&l->group.blobs);
    free(l);
    *out = NULL;
}
