#include "app/evidence/intake_queue.h"

#include <pthread.h>
#include <semaphore.h>
#include <stdlib.h>
#include <string.h>

#include "app/evidence/batch_pipeline.h"
#include "app/evidence/intake_lots.h"
#include "app/outage.h"
#include "app/record/make_record.h"
#include "host/alarm.h"
#include "host/disk_room.h"
#include "host/host.h"
#include "host/ordered_worker.h"
#include "store/db/db_server.h"
#include "store/evidence/event.h"
#include "store/evidence/identity.h"

enum { TRIES_TOGETHER = 3, RECORDED = 4 };
/* One in each place, one that is being recorded, and one of a batch file. */
static_assert((RECORDED + 1) * INTAKE_GROUP_MAX + (int)PIPELINE_GROUP_ROWS <=
                  (int)IDENTITY_SWEEP_MAX,
              "a crash leaves so many parts");

/* A caller that waits, with so many requests that have no answer yet. */
struct ticket {
    _Atomic size_t left;
    sem_t          ready; /* posted without the lock: nobody meets there */
};

/* A group that was recorded, and is answered once it is synced. */
struct recorded {
    size_t                 n;
    struct intake_request *list[INTAKE_GROUP_MAX];
};

struct intake_queue {
    struct intake_queue_options o;
    struct db                  *db;
    struct record_group         left; /* by the thread's transaction, for its end */
    pthread_mutex_t             lock; /* over all below */
    pthread_cond_t              news;
    struct intake_request      *first, **last;
    bool                        is_ending;
    pthread_t                   thread;
    bool                        has_thread;
    struct intake_request      *group[INTAKE_GROUP_MAX]; /* the thread's own, as the next */
    struct readback_check      *check;
    struct record_pipeline     *lots; /* on a database server, else NULL */
    /* while the next are recorded, and those before … */
    struct ordered_worker      *syncing;
    struct ordered_worker      *answering;          /* … are answered */
    _Atomic uint64_t            given;              /* pieces to be synced */
    _Atomic uint64_t            synced;             /* of these */
    struct recorded             recorded[RECORDED]; /* piece k in k % RECORDED */
};

/* What the requests of a transaction have in common. */
struct together {
    struct matter_session  matter;
    struct record_group   *left;
    struct readback_check *check; /* NULL: each is compared at once */
};

/* --- one transaction -------------------------------------------------------------------------- */

static enum gz_err describe(struct intake_queue *q, struct intake_request *r, int64_t record_id)
{
    DEFER(record_fini) struct record record = {0};
    TRY(record_get_id(q->db, record_id, &record));
    memcpy(r->record.uuid, record.uuid, sizeof r->record.uuid);
    r->record.fingerprint = record.fingerprint;
    r->record.received_ms = record.received_ms;
    return GZ_OK;
}

static enum gz_err note_key(struct intake_queue *q, const struct intake_request *r)
{
    struct idempotency i = {.record_id = r->answer.record_id,
                            .was_new = r->answer.result == INTAKE_ACCEPTED};
    if (r->answer.result != INTAKE_ACCEPTED && r->answer.result != INTAKE_REPEATED) return GZ_OK;
    memcpy(i.key, r->key->key, sizeof i.key);
    return idempotency_add(q->db, &i);
}

/* Does the item's number belong to this record? Then it cannot become a new one. */
static enum gz_err is_of(struct intake_queue *q, const struct intake_item *item, int64_t record_id,
                         bool *out)
{
    const struct event event = {.source = item->source, .number = item->event_number};
    enum event_answer  known;
    int64_t            id = 0;
    TRY(event_find(q->db, &event, &known, &id));
    *out = known != EVENT_IS_NEW && id == record_id;
    return GZ_OK;
}

/* The key has led to a record: this very item is answered as then, another is refused. */
static enum gz_err answer_again(struct intake_queue *q, struct intake_request *r,
                                const struct idempotency *before)
{
    bool is_same = false;
    TRY(is_of(q, r->item, before->record_id, &is_same));
    r->key_is_taken = !is_same;
    if (!is_same) return GZ_OK;
    TRY(record_make(q->o.bank, q->db, r->item, 0, clock_now(), &r->answer));
    r->key_is_taken = r->answer.result != INTAKE_REPEATED;
    if (before->was_new) r->answer.result = INTAKE_ACCEPTED;
    return describe(q, r, before->record_id);
}

static enum gz_err record_one(struct intake_queue *q, struct intake_request *r, struct together *t)
{
    const struct record_help help = {
        .made = &r->made, .matter = &t->matter, .group = t->left, .check = t->check};
    struct idempotency before;
    r->key_is_taken = false;
    const enum gz_err e =
        r->key == NULL ? GZ_MISSING : idempotency_get(q->db, r->key->key, &before);
    if (e == GZ_OK) return answer_again(q, r, &before);
    if (e != GZ_MISSING) return e;
    TRY(record_make_of(q->o.bank, q->db, r->item, &help, 0, clock_now(), &r->answer));
    if (r->answer.result == INTAKE_REFUSED && r->answer.record_id == 0) return GZ_OK;
    if (r->answer.result == INTAKE_ACCEPTED) r->record = r->answer.record;
    else TRY(describe(q, r, r->answer.record_id));
    return r->key == NULL ? GZ_OK : note_key(q, r);
}

static void together_fini(struct together *t)
{
    matter_session_fini(&t->matter);
    blob_group_drop(&t->left->blobs);
    t->left->waiting.n = 0;
    if (t->check != NULL) (void)readback_check_end(t->check); /* of what was rolled back */
}

/* *at: the request that failed; n where the transaction itself did, or the check of all. */
static enum gz_err record_together(struct intake_queue *q, struct intake_request **group, size_t n,
                                   struct readback_check *check, size_t *at)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(q->o.bank->gate);
    DEFER(together_fini) struct together   t = {.left = &q->left, .check = check};
    DEFER(db_rollback) struct db          *open = NULL;
    *at = n;
    TRY(n > 1 ? db_begin_early(q->db) : db_begin(q->db));
    open = q->db;
    for (size_t i = 0; i < n; i++) {
        const enum gz_err e = record_one(q, group[i], &t);
        if (e == GZ_OK) continue;
        *at = i;
        return e;
    }
    TRY(record_make_end(q->db, &(struct record_help){.matter = &t.matter, .group = t.left}));
    if (check != NULL) TRY(readback_check_end(check));
    open = NULL;
    return db_commit(q->db);
}

/* What lots cannot take goes the way that tells the requests apart. */
static enum gz_err record_at_once(struct intake_queue *q, struct intake_request **group, size_t n,
                                  size_t *at)
{
    const struct intake_lots lots = {q->o.bank, q->db, q->lots};
    if (q->lots != NULL) {
        const enum gz_err e = intake_lots_record(&lots, group, n);
        if (e == GZ_OK || (n == 1 && e != GZ_CONFLICT)) return e;
    }
    return record_together(q, group, n, n > 1 ? q->check : NULL, at);
}

static void answer_all(struct intake_request **group, size_t n, enum gz_err e)
{
    for (size_t i = 0; i < n; i++) group[i]->error = e;
}

static void record_alone(struct intake_queue *q, struct intake_request **group, size_t n)
{
    size_t at;
    for (size_t i = 0; i < n; i++) {
        const enum gz_err e = record_together(q, &group[i], 1, NULL, &at);
        group[i]->error = e;
        if (e == GZ_OK || at == 0) continue;
        answer_all(&group[i], n - i, e); /* no transaction is to be had */
        return;
    }
}

/* The one that failed is answered and goes to the end, the others keep their order. */
static void set_aside(struct intake_request **group, size_t n, size_t at, enum gz_err e)
{
    struct intake_request *const failed = group[at];
    failed->error = e;
    memmove(&group[at], &group[at + 1], (n - at - 1) * sizeof *group);
    group[n - 1] = failed;
}

static void tell_not_recorded(enum gz_err e, size_t n)
{
    static const char format[] = "not recorded code=%s together=%zu";
    if (e == GZ_CORRUPT)
        alarm_raise(ALARM_STORE_DAMAGED, "database", "intake", format, err_name(e), n);
    else if (!outage_explains(e)) log_line(LOG_WARNING, "intake", format, err_name(e), n);
}

/* What one of them does wrong must not be the others' fault: they are recorded without it, and,
 * where that happens again and again, each by itself. */
static void record_group(struct intake_queue *q, struct intake_request **group, size_t n)
{
    for (int i = 0; i < TRIES_TOGETHER && n > 0; i++) {
        size_t      at = n;
        enum gz_err e = GZ_BUSY;
        if (!outage_is_on() && disk_has_room() && witness_clock_is_trusted(q->o.bank->clock))
            e = record_at_once(q, group, n, &at);
        if (e != GZ_OK) tell_not_recorded(e, n);
        if (e == GZ_CORRUPT && at == n) break; /* one of them: it is not said which */
        if (e == GZ_OK || at == n) {
            answer_all(group, n, e);
            return;
        }
        set_aside(group, n--, at, e);
    }
    record_alone(q, group, n);
}

/* --- the thread ------------------------------------------------------------------------------- */

/* Under the lock. */
static size_t take(struct intake_queue *q)
{
    size_t n = 0;
    for (; q->first != NULL && n < INTAKE_GROUP_MAX; q->first = q->first->next)
        q->group[n++] = q->first;
    if (q->first == NULL) q->last = &q->first;
    return n;
}

static bool has_recorded(struct intake_request *const *group, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (group[i]->error == GZ_OK && group[i]->answer.result == INTAKE_ACCEPTED) return true;
    return false;
}

/* Who waits and has all its answers may go, and takes its ticket and requests with it. The others
 * are answered together. */
static void answer(struct intake_queue *q, struct intake_request **list, size_t n)
{
    size_t others = 0;
    for (size_t i = 0; i < n; i++) {
        struct ticket *t = list[i]->ticket;
        if (t == NULL) list[others++] = list[i];
        else if (--t->left == 0) (void)sem_post(&t->ready);
    }
    if (others > 0) q->o.answer(q->o.ctx, list, others);
}

/* One sync is for all that were given by then. */
static enum gz_err sync_piece(struct intake_queue *q, uint64_t piece)
{
    const uint64_t given = q->given;
    if (piece < q->synced) return GZ_OK;
    TRY(db_sync(q->db));
    q->synced = given;
    return GZ_OK;
}

static void sync_group(void *ctx, uint64_t piece)
{
    struct intake_queue *q = ctx;
    struct recorded     *r = &q->recorded[piece % RECORDED];
    const enum gz_err    e = sync_piece(q, piece);
    for (size_t i = 0; e != GZ_OK && i < r->n; i++)
        if (r->list[i]->error == GZ_OK) r->list[i]->error = e;
    ordered_worker_give(q->answering);
}

static void answer_group(void *ctx, uint64_t piece)
{
    struct intake_queue *q = ctx;
    struct recorded     *r = &q->recorded[piece % RECORDED];
    answer(q, r->list, r->n);
}

static void wait_for_answers(struct intake_queue *q, uint64_t count)
{
    ordered_worker_wait(q->syncing, count);
    ordered_worker_wait(q->answering, count);
}

/* One alone was synced with its transaction, which is sooner than by waking a thread. But if it is
 * repeated it wrote nothing, and the first may be in a group that still waits for its sync. */
static void tell(struct intake_queue *q, size_t n)
{
    struct recorded *r = &q->recorded[q->given % RECORDED];
    for (size_t i = 0; i < n; i++) item_disclosures_fini(&q->group[i]->made);
    if (n == 1 && q->synced == q->given) {
        answer(q, q->group, n);
        return;
    }
    if (q->given >= RECORDED) wait_for_answers(q, q->given - RECORDED + 1);
    memcpy(r->list, q->group, n * sizeof *r->list);
    r->n = n;
    q->given++;
    ordered_worker_give(q->syncing);
}

static void *work(void *ctx)
{
    struct intake_queue *q = ctx;
    pthread_mutex_lock(&q->lock);
    for (;;) {
        while (q->first == NULL && !q->is_ending) pthread_cond_wait(&q->news, &q->lock);
        const size_t n = take(q);
        if (n == 0) break;
        pthread_mutex_unlock(&q->lock);
        record_group(q, q->group, n);
        if (has_recorded(q->group, n)) q->o.recorded(q->o.ctx);
        tell(q, n);
        pthread_mutex_lock(&q->lock);
    }
    pthread_mutex_unlock(&q->lock);
    return NULL;
}

/* By the caller's own thread. What fails here fails again where it is answered. */
static void prepare(struct intake_queue *q, struct intake_request *r)
{
    if (item_disclosures_make(q->o.bank, r->item, clock_now(), &r->made) != GZ_OK)
        item_disclosures_fini(&r->made);
}

static void add(struct intake_queue *q, struct intake_request *requests, size_t n,
                struct ticket *ticket)
{
    for (size_t i = 0; i < n; i++) {
        prepare(q, &requests[i]);
        requests[i].ticket = ticket;
        requests[i].next = i + 1 < n ? &requests[i + 1] : NULL;
    }
    pthread_mutex_lock(&q->lock);
    assert(!q->is_ending);
    const bool was_empty = q->first == NULL;
    *q->last = requests;
    q->last = &requests[n - 1].next;
    pthread_mutex_unlock(&q->lock);
    if (was_empty) pthread_cond_signal(&q->news);
}

void intake_queue_add(struct intake_queue *q, struct intake_request *r)
{
    assert(q->o.answer != NULL);
    add(q, r, 1, NULL);
}

void intake_queue_record(struct intake_queue *q, struct intake_request *requests, size_t n)
{
    struct ticket t = {.left = n};
    if (n == 0) return;
    (void)sem_init(&t.ready, 0, 0);
    add(q, requests, n, &t);
    while (sem_wait(&t.ready) != 0) continue; /* interrupted */
    (void)sem_destroy(&t.ready);
}

enum gz_err intake_queue_open(const struct intake_queue_options *o, struct intake_queue **out)
{
    DEFER(intake_queue_close) struct intake_queue *q = calloc(1, sizeof *q);
    if (q == NULL) return GZ_MEMORY;
    q->o = *o;
    q->last = &q->first;
    pthread_mutex_init(&q->lock, NULL);
    pthread_cond_init(&q->news, NULL);
    TRY(db_session_open(o->bank->pool, &q->db));
    TRY(readback_check_open(&q->check));
    if (db_is_on_server(q->db)) TRY(record_pipeline_open(o->bank, q->db, q->check, &q->lots));
    TRY(ordered_worker_open(answer_group, q, &q->answering));
    TRY(ordered_worker_open(sync_group, q, &q->syncing));
    q->has_thread = pthread_create(&q->thread, NULL, work, q) == 0;
    if (!q->has_thread) return GZ_MEMORY;
    *out = q;
    q = NULL;
    return GZ_OK;
}

void intake_queue_close(struct intake_queue **out)
{
    struct intake_queue *q = *out;
    if (q == NULL) return;
    pthread_mutex_lock(&q->lock);
    q->is_ending = true;
    pthread_cond_signal(&q->news);
    pthread_mutex_unlock(&q->lock);
    if (q->has_thread) pthread_join(q->thread, NULL);
    if (q->syncing != NULL) wait_for_answers(q, q->given);
    ordered_worker_close(&q->syncing);
    ordered_worker_close(&q->answering);
    record_pipeline_close(&q->lots);
    readback_check_close(&q->check);
    db_close(&q->db);
    pthread_cond_destroy(&q->news);
    pthread_mutex_destroy(&q->lock);
    free(q);
    *out = NULL;
}
