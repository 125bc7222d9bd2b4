#include "consortium/cosign_exchange.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "consortium/fork.h"
#include "consortium/impersonation.h"
#include "consortium/size_queue.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/http_client.h"
#include "host/worker.h"
#include "witness/last_cosigned.h"
#include "witness/witness_clock.h"

enum { PATH_SIZE = 1024, URL_SIZE = 512, LOOKED_AT = 8 /* pending ones, of each round */ };

/* An own checkpoint with the lines that have come so far. */
struct own {
    uint64_t    size;
    struct hash root;
    struct buf  note;
    uint64_t    times[EXCHANGE_MEMBERS_MAX]; /* of the cosignatures, 0: none yet */
    unsigned    tries[EXCHANGE_MEMBERS_MAX];
};
struct peer {
    struct cosign_exchange       *owner;
    size_t                        witness;
    char                          url[URL_SIZE]; /* empty: ourselves, or not known */
    struct http_client           *http;
    struct worker                *worker;
    int64_t                       compare_ms; /* when its newest line is looked at again */
    int64_t                       look_ms;    /* when its newest head is, whatever its size */
    int64_t                       hail_ms;    /* when it is asked whether it is there */
    struct fork_watch             watch;      /* its thread's own */
    struct cosign_exchange_member status;
};
struct cosign_exchange {
    struct cosign_exchange_options o;
    char                           folder[PATH_SIZE];
    size_t                         self, members_n;
    struct witness_clock_check    *clock;
    struct checkpoint_store       *cosigned; /* own newest, so that none goes back in time */
    struct impersonation           own_name; /* of the signing thread */
    struct worker                 *signing;
    pthread_mutex_t                lock; /* all below */
    bool                           is_stopped;
    uint64_t                       last_size, last_time;
    struct size_queue              queue;        /* to be signed */
    int64_t                        committed_ms; /* the newest block */
    uint64_t                       passing; /* size of one that others may follow at once; or 0 */
    struct own                     pending[EXCHANGE_PENDING];
    struct peer                    peers[EXCHANGE_MEMBERS_MAX];
};

/* --- signing ---------------------------------------------------------------------------------- */

static enum gz_err compose(struct cosign_exchange *x, uint64_t size, uint64_t time, struct own *out)
{
    DEFER(buf_fini) struct buf text = {0}, lines = {0};
    struct checkpoint          c = {.origin = x->o.origin, .size = size};
    TRY(chain_root(x->o.chain, size, &c.root));
    TRY(checkpoint_encode(&c, &text));
    TRY(signer_sign_note(x->o.log, buf_bytes(&text), &lines));
    TRY(signer_cosign(x->o.witness, buf_bytes(&text), time, &lines));
    TRY(buf_add(&out->note, buf_bytes(&text)));
    TRY(buf_add_byte(&out->note, '\n'));
    TRY(buf_add(&out->note, buf_bytes(&lines)));
    out->size = size;
    out->root = c.root;
    out->times[x->self] = time;
    return GZ_OK;
}

static void wake_peers(struct cosign_exchange *x)
{
    for (size_t i = 0; i < x->members_n; i++)
        if (x->peers[i].worker != NULL) worker_wake(x->peers[i].worker);
}

/* With the lock held: the newest comes first. */
static void push(struct cosign_exchange *x, struct own *made)
{
    buf_fini(&x->pending[EXCHANGE_PENDING - 1].note);
    memmove(x->pending + 1, x->pending, sizeof x->pending - sizeof x->pending[0]);
    x->pending[0] = *made;
    *made = (struct own){0};
}

/* With the lock held: where it has its quorum it is kept, and its later lines with it. */
static void keep_met(struct cosign_exchange *x, const struct own *o)
{
    if (!policy_is_met(x->o.policy, o->times)) return;
    const enum gz_err e =
        checkpoint_store_put(x->o.store, buf_bytes(&o->note), 0,
                             o->size == x->o.until ? CHECKPOINT_CLOSING : CHECKPOINT_ORDINARY);
    if (e == GZ_OK) alarm_clear(ALARM_PUBLISH_FAILS, "checkpoint");
    else
        alarm_raise(ALARM_PUBLISH_FAILS, "checkpoint", "exchange",
                    "checkpoint not kept size=%llu: %s", (unsigned long long)o->size, err_name(e));
}

/* Stored before anybody is shown it: never a time before the last one, nor two for one size. */
static enum gz_err sign(struct cosign_exchange *x, uint64_t size, uint64_t time)
{
    struct own        made = {0};
    const enum gz_err c = compose(x, size, time, &made);
    const enum gz_err e = c != GZ_OK ? c
                                     : checkpoint_store_put(x->cosigned, buf_bytes(&made.note),
                                                            time, CHECKPOINT_ORDINARY);
    if (e != GZ_OK) {
        buf_fini(&made.note);
        return e;
    }
    pthread_mutex_lock(&x->lock);
    x->last_size = size;
    x->last_time = time;
    push(x, &made);
    keep_met(x, &x->pending[0]);
    pthread_mutex_unlock(&x->lock);
    wake_peers(x);
    return GZ_OK;
}

/* May something be cosigned now? *time: with which time. */
static bool may_sign(struct cosign_exchange *x, uint64_t *time)
{
    const struct time now = clock_now();
    *time = now.s < 1 ? 0 : (uint64_t)now.s;
    return *time != 0 && *time >= x->last_time && witness_clock_is_trusted(x->clock);
}

static bool take_queued(struct cosign_exchange *x, uint64_t *size)
{
    pthread_mutex_lock(&x->lock);
    const bool has = size_queue_take(&x->queue, size);
    pthread_mutex_unlock(&x->lock);
    return has;
}

static void put_back(struct cosign_exchange *x, uint64_t size)
{
    pthread_mutex_lock(&x->lock);
    size_queue_put_back(&x->queue, size);
    pthread_mutex_unlock(&x->lock);
}

/* GZ_DENIED: something in our own name is not ours, and nobody has looked at it yet. What comes
 * meanwhile is looked at too, so that one look is enough. */
static enum gz_err sign_if_right(struct cosign_exchange *x, uint64_t size)
{
    uint64_t time = 0;
    TRY(impersonation_check(&x->own_name, chain_size(x->o.chain)));
    const bool is_stopped = impersonation_has_stopped(&x->own_name);
    pthread_mutex_lock(&x->lock);
    x->is_stopped = is_stopped;
    pthread_mutex_unlock(&x->lock);
    if (is_stopped) return GZ_DENIED;
    return may_sign(x, &time) ? sign(x, size, time) : GZ_BUSY;
}

/* Whoever catches up has many blocks a second. The others' quorums stand on them already: of such a
 * run only the last is signed, once nothing follows. Milliseconds until that is clear. */
static int64_t settle_passing(struct cosign_exchange *x)
{
    pthread_mutex_lock(&x->lock);
    const int64_t left = x->committed_ms + EXCHANGE_RUN_MS - clock_monotonic_ms();
    const bool    is_clear = x->passing != 0 && left <= 0;
    if (is_clear) size_queue_add(&x->queue, x->passing);
    if (is_clear) x->passing = 0;
    const bool waits = x->passing != 0;
    pthread_mutex_unlock(&x->lock);
    return waits ? left : EXCHANGE_REST_MS;
}

static int64_t sign_round(void *ctx)
{
    struct cosign_exchange *x = ctx;
    uint64_t                size;
    const int64_t           rest_ms = settle_passing(x);
    while (take_queued(x, &size)) {
        if (size <= x->last_size || size <= x->o.from) continue;
        const enum gz_err e = sign_if_right(x, size);
        if (e == GZ_OK) alarm_clear(ALARM_COSIGN_LATE, "");
        if (e == GZ_OK) continue;
        if (e != GZ_BUSY && e != GZ_DENIED)
            alarm_raise(ALARM_COSIGN_LATE, "", "exchange", "not cosigned size=%llu: %s",
                        (unsigned long long)size, err_name(e));
        put_back(x, size);
        return EXCHANGE_REST_MS;
    }
    return rest_ms;
}

void cosign_exchange_committed(struct cosign_exchange *x, uint64_t size)
{
    const int64_t now_ms = clock_monotonic_ms();
    pthread_mutex_lock(&x->lock);
    const bool is_run = now_ms - x->committed_ms < EXCHANGE_RUN_MS;
    const bool is_ours = x->o.until == 0 || size <= x->o.until;
    x->committed_ms = now_ms;
    x->passing = is_run && is_ours ? size : 0;
    if (!is_run && is_ours) size_queue_add(&x->queue, size);
    pthread_mutex_unlock(&x->lock);
    worker_wake(x->signing);
}

/* --- the others' lines ------------------------------------------------------------------------ */

/* With the lock held. */
static struct own *find(struct cosign_exchange *x, uint64_t size)
{
    for (size_t i = 0; i < EXCHANGE_PENDING; i++)
        if (x->pending[i].size == size && size > 0) return &x->pending[i];
    return NULL;
}

void cosign_exchange_end(struct cosign_exchange *x, uint64_t size)
{
    pthread_mutex_lock(&x->lock);
    if (x->o.until == 0) {
        x->o.until = size;
        size_queue_add(&x->queue, size);
        const struct own *signed_before = find(x, size);
        if (signed_before != NULL) keep_met(x, signed_before);
    }
    pthread_mutex_unlock(&x->lock);
    worker_wake(x->signing);
}

/* With the lock held: a line of a member over our text. True: it is new. */
static bool take_line(struct cosign_exchange *x, struct own *o, struct bytes text,
                      const struct note_line *line, struct bytes wire)
{
    for (size_t i = 0; i < x->members_n; i++) {
        uint64_t time = 0;
        if (note_verify_line(line, policy_witness(x->o.policy, i, NULL), text, &time) != GZ_OK)
            continue;
        if (o->times[i] != 0 || buf_add(&o->note, wire) != GZ_OK) return false;
        o->times[i] = time;
        if (o->size >= x->peers[i].status.size) {
            x->peers[i].status.size = o->size;
            x->peers[i].status.time = time;
        }
        return true;
    }
    return false;
}

/* With the lock held: all lines of a note with our text. */
static void merge(struct cosign_exchange *x, struct own *o, const struct note *theirs)
{
    struct bytes     lines = theirs->lines;
    struct note_line line;
    bool             is_news = false;
    for (const uint8_t *from = lines.p; note_next_line(&lines, &line); from = lines.p)
        is_news |=
            take_line(x, o, theirs->text, &line, (struct bytes){from, (size_t)(lines.p - from)});
    if (is_news) keep_met(x, o);
}

static void take_answer(struct peer *p, uint64_t size, const struct http_answer *a)
{
    struct cosign_exchange *x = p->owner;
    struct note             theirs, ours;
    if (note_decode(buf_bytes(&a->body), &theirs) != GZ_OK) return;
    pthread_mutex_lock(&x->lock);
    struct own *o = find(x, size);
    if (o != NULL && note_decode(buf_bytes(&o->note), &ours) == GZ_OK) {
        if (bytes_eq(ours.text, theirs.text)) merge(x, o, &theirs);
        else if (!p->status.is_forked)
            p->status.is_forked =
                fork_watch_judge(&p->watch, buf_bytes(&o->note), buf_bytes(&a->body));
    }
    pthread_mutex_unlock(&x->lock);
}

/* The newest own checkpoint, of the first few, that this member's line is missing from; now and
 * then the newest of all even so, since what was signed may be rewritten later. 0: none. */
static uint64_t pick(struct peer *p, uint64_t below)
{
    struct cosign_exchange *x = p->owner;
    const int64_t           now_ms = clock_monotonic_ms();
    uint64_t                size = 0;
    pthread_mutex_lock(&x->lock);
    if (now_ms >= p->compare_ms && below == UINT64_MAX && x->pending[0].size > 0) {
        p->compare_ms = now_ms + EXCHANGE_COMPARE_MS;
        size = x->pending[0].size;
    }
    for (size_t i = 0; i < LOOKED_AT && size == 0; i++) {
        struct own *o = &x->pending[i];
        if (o->size == 0 || o->size >= below || o->times[p->witness] != 0) continue;
        if (o->tries[p->witness]++ < EXCHANGE_TRIES) size = o->size;
    }
    pthread_mutex_unlock(&x->lock);
    return size;
}

static void set_reached(struct peer *p, bool is_reached)
{
    pthread_mutex_lock(&p->owner->lock);
    p->status.is_reached = is_reached;
    pthread_mutex_unlock(&p->owner->lock);
    p->hail_ms = clock_monotonic_ms() + EXCHANGE_HAIL_MS;
}

/* A chain that stands makes no checkpoint to ask for, and just then it matters who is away. */
static void hail_peer(struct peer *p)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       url[URL_SIZE + 48];
    if (clock_monotonic_ms() < p->hail_ms) return;
    (void)snprintf(url, sizeof url, "%s/checkpoint", p->url);
    set_reached(p, http_get(p->http, url, EXCHANGE_FETCH_MS, CHECKPOINT_NOTE_MAX, &a) == GZ_OK);
}

static void look_for_fork(struct peer *p)
{
    DEFER(buf_fini) struct buf ours = {0};
    struct cosign_exchange    *x = p->owner;
    pthread_mutex_lock(&x->lock);
    const bool is_due = !p->status.is_forked && clock_monotonic_ms() >= p->look_ms &&
                        buf_add(&ours, buf_bytes(&x->pending[0].note)) == GZ_OK && ours.n > 0;
    pthread_mutex_unlock(&x->lock);
    if (!is_due) return;
    const bool is_forked = fork_watch_look(&p->watch, buf_bytes(&ours));
    p->look_ms = clock_monotonic_ms() + EXCHANGE_COMPARE_MS;
    pthread_mutex_lock(&x->lock);
    p->status.is_forked |= is_forked;
    pthread_mutex_unlock(&x->lock);
}

static int64_t fetch_round(void *ctx)
{
    struct peer *p = ctx;
    bool         is_missing = false;
    look_for_fork(p);
    for (uint64_t size = pick(p, UINT64_MAX); size > 0; size = pick(p, size)) {
        DEFER(http_answer_fini) struct http_answer a = {0};
        char                                       url[URL_SIZE + 48];
        (void)snprintf(url, sizeof url, "%s/checkpoint/%llu", p->url, (unsigned long long)size);
        const enum gz_err e = http_get(p->http, url, EXCHANGE_FETCH_MS, CHECKPOINT_NOTE_MAX, &a);
        set_reached(p, e == GZ_OK);
        if (e != GZ_OK) return EXCHANGE_REST_MS;
        if (a.status == 200) take_answer(p, size, &a);
        else is_missing = true;
    }
    hail_peer(p);
    return is_missing ? EXCHANGE_POLL_MS : EXCHANGE_REST_MS;
}

/* --- opening ---------------------------------------------------------------------------------- */

static bool is_same_key(const struct key *a, const struct key *b)
{
    return a->purpose == b->purpose && a->public_n == b->public_n &&
           strcmp(a->name, b->name) == 0 && memcmp(a->public_key, b->public_key, a->public_n) == 0;
}

static enum gz_err find_self(struct cosign_exchange *x)
{
    bool has_log = false;
    x->members_n = policy_count_witnesses(x->o.policy);
    if (x->members_n > EXCHANGE_MEMBERS_MAX) return GZ_LIMIT;
    for (size_t i = 0; i < policy_count_logs(x->o.policy); i++)
        has_log |= is_same_key(policy_log(x->o.policy, i), signer_key(x->o.log));
    for (x->self = 0; x->self < x->members_n; x->self++)
        if (is_same_key(policy_witness(x->o.policy, x->self, NULL), signer_key(x->o.witness)))
            return has_log ? GZ_OK : GZ_DENIED;
    return GZ_DENIED;
}

static enum gz_err name_peers(struct cosign_exchange *x)
{
    for (size_t i = 0; i < x->members_n; i++) {
        struct bytes url;
        struct peer *p = &x->peers[i];
        p->owner = x;
        p->witness = i;
        p->status.name = policy_witness(x->o.policy, i, &url)->name;
        if (url.n >= URL_SIZE) return GZ_LIMIT;
        if (i != x->self) memcpy(p->url, url.p, url.n);
    }
    return GZ_OK;
}

static enum gz_err open_clock(struct cosign_exchange *x)
{
    const char *urls[EXCHANGE_MEMBERS_MAX];
    size_t      n = 0;
    for (size_t i = 0; i < x->members_n; i++)
        if (x->peers[i].url[0] != 0) urls[n++] = x->peers[i].url;
    return witness_clock_open(x->o.clock, urls, n, &x->clock);
}

/* Of a member that is away it is told up to where it had cosigned. */
static void load_others(struct cosign_exchange *x)
{
    for (size_t i = 0; i < x->members_n; i++) {
        struct cosigned last = {0};
        if (!last_cosigned(x->o.store, x->o.origin, policy_witness(x->o.policy, i, NULL), &last))
            continue;
        x->peers[i].status.size = last.size;
        x->peers[i].status.time = last.time;
    }
}

/* What was cosigned last, whose lines may not all have come. */
static enum gz_err load_last(struct cosign_exchange *x)
{
    struct own             last = {0};
    struct kept_checkpoint kept;
    const enum gz_err      e = checkpoint_store_newest(x->cosigned, &last.note, &kept);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    last.size = x->last_size = kept.size;
    last.root = kept.root;
    last.times[x->self] = x->last_time = kept.quorum_time;
    if (kept.size > x->o.from) push(x, &last);
    buf_fini(&last.note);
    return GZ_OK;
}

static enum gz_err open_files(struct cosign_exchange *x)
{
    char path[PATH_SIZE];
    TRY(find_self(x));
    TRY(name_peers(x));
    TRY(path_join(x->folder, "cosigned", path, sizeof path));
    TRY(checkpoint_store_open(path, NULL, &x->cosigned));
    TRY(load_last(x));
    load_others(x);
    x->own_name =
        (struct impersonation){.chain = x->o.chain,
                               .org = bytes_str(signer_key(x->o.witness)->name),
                               .folder = x->folder,
                               .submitted = x->o.submitted,
                               .checked = x->last_size > x->o.from ? x->last_size : x->o.from};
    x->is_stopped = impersonation_has_stopped(&x->own_name);
    if (x->is_stopped)
        alarm_raise(ALARM_COSIGN_STOPPED, "", "exchange",
                    "nothing is cosigned: %s/stopped is there", x->folder);
    return GZ_OK;
}

static enum gz_err start(struct cosign_exchange *x)
{
    const uint64_t size = x->o.until == 0 ? chain_size(x->o.chain) : x->o.until;
    TRY(open_clock(x));
    if (size > x->last_size && size > x->o.from) size_queue_add(&x->queue, size);
    TRY(worker_start(sign_round, x, &x->signing));
    for (size_t i = 0; i < x->members_n; i++) {
        if (x->peers[i].url[0] == 0) continue;
        TRY(http_client_new(&x->peers[i].http));
        x->peers[i].watch = (struct fork_watch){.chain = x->o.chain,
                                                .policy = x->o.policy,
                                                .origin = x->o.origin,
                                                .folder = x->folder,
                                                .member = x->peers[i].status.name,
                                                .url = x->peers[i].url,
                                                .http = x->peers[i].http};
        TRY(worker_start(fetch_round, &x->peers[i], &x->peers[i].worker));
    }
    return GZ_OK;
}

enum gz_err cosign_exchange_open(const struct cosign_exchange_options *o,
                                 struct cosign_exchange              **out)
{
    DEFER(cosign_exchange_close) struct cosign_exchange *x = calloc(1, sizeof *x);
    if (x == NULL) return GZ_MEMORY;
    pthread_mutex_init(&x->lock, NULL);
    x->o = *o;
    if (snprintf(x->folder, PATH_SIZE, "%s", o->folder) >= PATH_SIZE) return GZ_LIMIT;
    TRY(open_files(x));
    TRY(start(x));
    *out = x;
    x = NULL;
    return GZ_OK;
}

void cosign_exchange_close(struct cosign_exchange **out)
{
    struct cosign_exchange *x = *out;
    if (x == NULL) return;
    worker_stop(&x->signing); /* it wakes the others */
    for (size_t i = 0; i < EXCHANGE_MEMBERS_MAX; i++) {
        worker_stop(&x->peers[i].worker);
        http_client_free(&x->peers[i].http);
        fork_watch_fini(&x->peers[i].watch);
    }
    witness_clock_close(&x->clock);
    checkpoint_store_close(&x->cosigned);
    for (size_t i = 0; i < EXCHANGE_PENDING; i++) buf_fini(&x->pending[i].note);
    pthread_mutex_destroy(&x->lock);
    free(x);
    *out = NULL;
}

/* --- reading ---------------------------------------------------------------------------------- */

enum gz_err cosign_exchange_note(struct cosign_exchange *x, uint64_t size, struct buf *note)
{
    pthread_mutex_lock(&x->lock);
    const struct own *o = size == 0 ? &x->pending[0] : find(x, size);
    const enum gz_err e =
        o == NULL || o->size == 0 ? GZ_MISSING : buf_add(note, buf_bytes(&o->note));
    pthread_mutex_unlock(&x->lock);
    return e;
}

void cosign_exchange_status(struct cosign_exchange *x, struct cosign_exchange_status *out)
{
    pthread_mutex_lock(&x->lock);
    *out = (struct cosign_exchange_status){.size = x->last_size,
                                           .time = x->last_time,
                                           .is_stopped = x->is_stopped,
                                           .members_n = x->members_n};
    for (size_t i = 0; i < x->members_n; i++) out->members[i] = x->peers[i].status;
    out->members[x->self].size = x->last_size;
    out->members[x->self].time = x->last_time;
    out->members[x->self].is_reached = true;
    pthread_mutex_unlock(&x->lock);
    out->clock_is_trusted = witness_clock_is_trusted(x->clock);
}
