#include "app/record/record_pipeline.h"

#include <stdlib.h>
#include <string.h>

#include "app/record/annotation_target.h"
#include "app/record/check_consent.h"
#include "host/ordered_worker.h"

enum {
    LOTS = 4,
    MATTERS = LOTS * RECORD_LOT + 1, /* so one is always free */
};

struct lot {
    size_t              n;
    enum gz_err         error;              /* of the thread */
    uint64_t            events[RECORD_LOT]; /* end_of their numbers */
    struct record_draft list[RECORD_LOT];
};

struct record_pipeline {
    const struct bank     *bank;
    struct db             *db;
    struct readback_check *check;
    struct ordered_worker *sealer;
    struct lot             lots[LOTS];    /* lot k in k % LOTS */
    uint64_t               given, stored; /* so many; the next is filled */
    size_t                 matter;        /* number of the one last used */
    struct matter_session  matters[MATTERS];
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

static enum gz_err store_oldest(struct record_pipeline *l)
{
    struct lot *lot = &l->lots[l->stored % LOTS];
    ordered_worker_wait(l->sealer, l->stored + 1);
    TRY(lot->error);
    for (size_t i = 0; i < lot->n; i++) {
        TRY(record_draft_store(&lot->list[i], l->db, &l->group, l->check));
        lot->list[i].matter->users--;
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

/* Several sources and typings lead to one matter, and only one of its copies is counted on. */
static void use_first_session(struct record_pipeline *l, struct matter_session **m)
{
    for (size_t i = 0; i < MATTERS && (*m)->choice.is_stored; i++) {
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
    for (size_t i = 0; i < MATTERS; i++, l->matter = (l->matter + 1) % MATTERS) {
        *out = &l->matters[l->matter];
        if (matter_session_is_of(*out, item)) return GZ_OK;
    }
    do l->matter = (l->matter + 1) % MATTERS;
    while (l->matters[l->matter].users > 0);
    *out = &l->matters[l->matter];
    TRY(matter_session_keep(l->db, *out));
    TRY(matter_session_find(l->bank, l->db, item, *out));
    use_first_session(l, out);
    return GZ_OK;
}

/* What is seldom the same of two events, and is of two numbers that differ in leading zeros. */
static uint64_t end_of(struct bytes number)
{
    number = event_number_bare(number);
    uint64_t     end = 0;
    const size_t n = number.n < sizeof end ? number.n : sizeof end;
    if (n > 0) memcpy(&end, number.p + number.n - n, n);
    return end;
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

enum gz_err record_pipeline_add(struct record_pipeline *l, const struct intake_item *item,
                                struct item_disclosures *made, int64_t batch_id, struct time now,
                                struct intake_answer *out)
{
    const uint64_t         event = end_of(item->event_number);
    struct matter_session *m = NULL;
    assert(item->defects_n == 0);
    if (must_wait(l, item, event)) TRY(store_all(l));
    TRY(item_disclosures_hash(item, made));
    TRY(find_matter(l, item, &m));
    struct lot          *lot = &l->lots[l->given % LOTS];
    struct record_draft *d = &lot->list[lot->n];
    *d = (struct record_draft){
        .bank = l->bank, .item = item, .made = made, .matter = m, .record.batch_id = batch_id};
    const enum gz_err e = record_draft_look(d, l->db, now, out);
    if (e != GZ_OK || out->result != INTAKE_ACCEPTED) record_draft_fini(d);
    TRY(e);
    if (out->result != INTAKE_ACCEPTED) return GZ_OK;
    m->users++;
    lot->events[lot->n] = event;
    return ++lot->n == RECORD_LOT ? pass_on(l) : GZ_OK;
}

/* --- transactions ----------------------------------------------------------------------------- */

static void forget_matters(struct record_pipeline *l)
{
    for (size_t i = 0; i < MATTERS; i++) matter_session_fini(&l->matters[i]);
}

enum gz_err record_pipeline_end(struct record_pipeline *l)
{
    TRY(store_all(l));
    for (size_t i = 0; i < MATTERS; i++) TRY(matter_session_keep(l->db, &l->matters[i]));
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
