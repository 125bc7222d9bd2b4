#include "witness/publisher.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "core/self_signed.h"
#include "host/alarm.h"
#include "host/cond.h"
#include "host/host.h"
#include "ledger/checkpoint_rounds.h"
#include "witness/witness_request.h"

enum { TICK_MS_MIN = 5, RETRY_MS = 500 };

/* A checkpoint of ours with the cosignatures that have come so far. */
struct sent {
    uint64_t   size;
    struct buf note;
    bool       is_unkept; /* it has its quorum, and could not be written */
};
struct carrier {
    struct publisher        *owner;
    size_t                   witness;
    pthread_t                thread;
    bool                     has_thread, has_job;
    uint64_t                 size, old;
    char                     url[WITNESS_REQUEST_URL_SIZE];
    struct publisher_witness status;
};
struct publisher {
    struct publisher_options o;
    pthread_mutex_t          lock;
    pthread_cond_t           jobs, due; /* for the carriers; for the timer */
    bool                     is_ending, is_news;
    bool                     is_unsigned; /* the checkpoint in flight could not be signed */
    struct checkpoint_rounds machine;
    int64_t                  wake_at_ms, retry_at_ms; /* INT64_MAX: no need */
    struct sent              sent[ROUND_RECENT];
    struct carrier           carriers[ROUND_WITNESSES_MAX];
    pthread_t                timer;
    bool                     has_timer;
};

/* --- actions, with the lock held -------------------------------------------------------------- */

static struct sent *find_sent(struct publisher *p, uint64_t size)
{
    for (size_t i = 0; i < ROUND_RECENT; i++)
        if (p->sent[i].size == size) return &p->sent[i];
    return NULL;
}

/* Appends the line with which a bank alone states the time of a checkpoint. */
static enum gz_err add_own_dated_line(struct signer *log, struct bytes text, struct buf *lines)
{
    DEFER(buf_fini) struct buf message = {0};
    uint8_t                    blob[COSIGNATURE_BLOB_SIZE];
    const uint64_t             now = (uint64_t)clock_now().s;
    TRY(self_signed_message(now, text, &message));
    write_be64(blob, now);
    TRY(signer_sign(log, buf_bytes(&message), blob + sizeof now));
    return note_add_line(BYTES_LIT(SELF_SIGNED_LINE_NAME), signer_key(log)->id, BYTES_OF(blob),
                         lines);
}

static enum gz_err sign(struct publisher *p, uint64_t size)
{
    DEFER(buf_fini) struct buf note = {0}, line = {0};
    struct checkpoint          c = {.origin = p->o.origin, .size = size};
    TRY(chain_root(p->o.chain, size, &c.root));
    TRY(checkpoint_encode(&c, &note));
    TRY(signer_sign_note(p->o.signer, buf_bytes(&note), &line));
    if (policy_is_self_signed(p->o.policy))
        TRY(add_own_dated_line(p->o.signer, buf_bytes(&note), &line));
    TRY(buf_add_byte(&note, '\n'));
    TRY(buf_add(&note, buf_bytes(&line)));
    buf_fini(&p->sent[ROUND_RECENT - 1].note);
    memmove(p->sent + 1, p->sent, sizeof p->sent - sizeof p->sent[0]);
    p->sent[0] = (struct sent){size, note, false};
    note = (struct buf){0};
    return GZ_OK;
}

/* What could not be written is tried again: there may be no further submission for hours. */
static void keep(struct publisher *p, struct sent *s)
{
    const enum gz_err e =
        checkpoint_store_put(p->o.store, buf_bytes(&s->note), 0, CHECKPOINT_ORDINARY);
    if (e != GZ_OK && !s->is_unkept)
        alarm_raise(ALARM_PUBLISH_FAILS, "checkpoint", "publisher",
                    "checkpoint not kept size=%llu: %s", (unsigned long long)s->size, err_name(e));
    s->is_unkept = e != GZ_OK;
    alarm_set_if(ALARM_PUBLISH_FAILS, "checkpoint", s->is_unkept);
    if (s->is_unkept) p->retry_at_ms = clock_monotonic_ms() + RETRY_MS;
    else p->is_news = true;
    pthread_cond_signal(&p->due);
}

static void step(struct publisher *p, struct round_event e);

static void sign_flight(struct publisher *p)
{
    const uint64_t size = p->machine.flight_size;
    const bool     was_unsigned = p->is_unsigned;
    p->is_unsigned = sign(p, size) != GZ_OK;
    if (!p->is_unsigned) {
        alarm_clear(ALARM_LOG_STOPPED, "signing");
        return step(p, (struct round_event){.kind = ROUND_EV_SIGNED});
    }
    if (!was_unsigned && !signer_is_down(p->o.signer))
        alarm_raise(ALARM_LOG_STOPPED, "signing", "publisher", "cannot sign size=%llu",
                    (unsigned long long)size);
    p->retry_at_ms = clock_monotonic_ms() + RETRY_MS;
    pthread_cond_signal(&p->due);
}

static void retry(struct publisher *p)
{
    p->retry_at_ms = INT64_MAX;
    for (size_t i = 0; i < ROUND_RECENT; i++)
        if (p->sent[i].is_unkept) keep(p, &p->sent[i]);
    if (p->is_unsigned) sign_flight(p);
}

static void carry_out(struct publisher *p, const struct round_action *a)
{
    struct carrier *c = &p->carriers[a->witness];
    struct sent    *s = find_sent(p, a->size);
    switch (a->kind) {
    case ROUND_SIGN: sign_flight(p); return;
    case ROUND_SEND:
        c->has_job = true;
        c->size = a->size;
        c->old = a->old;
        pthread_cond_broadcast(&p->jobs);
        return;
    case ROUND_KEEP:
    case ROUND_MERGE:
        if (s != NULL) keep(p, s);
        return;
    case ROUND_ALARM:
        alarm_raise(ALARM_LOG_CONTRADICTED, "", "publisher",
                    "witness=%zu has cosigned more than our tree size=%llu", a->witness,
                    (unsigned long long)a->size);
        return;
    }
}

static void step(struct publisher *p, struct round_event e)
{
    struct round_actions out;
    const int64_t        before = p->wake_at_ms;
    checkpoint_rounds_step(&p->machine, clock_monotonic_ms(), &e, &out);
    p->wake_at_ms = out.wake_at_ms;
    if (p->wake_at_ms < before) pthread_cond_signal(&p->due);
    for (size_t i = 0; i < out.n; i++) carry_out(p, &out.list[i]);
}

/* --- one witness ------------------------------------------------------------------------------ */

static enum gz_err copy_note(struct publisher *p, uint64_t size, struct buf *out)
{
    pthread_mutex_lock(&p->lock);
    const struct sent *s = find_sent(p, size);
    const enum gz_err  e = s == NULL ? GZ_MISSING : buf_add(out, buf_bytes(&s->note));
    pthread_mutex_unlock(&p->lock);
    return e;
}

/* What the answer means for the machine; with the lock held. */
static struct round_event judge(struct publisher *p, struct carrier *c, uint64_t size,
                                const struct witness_request_answer *a)
{
    struct round_event event = {.kind = ROUND_EV_FAILED, .witness = c->witness};
    struct sent       *s = find_sent(p, size);
    event.time = a->time;
    event.size = a->size;
    c->status.is_refused = a->status == 403 || a->status == 404;
    if (a->kind == WITNESS_REQUEST_COSIGNED && s != NULL &&
        buf_add(&s->note, buf_bytes(&a->line)) == GZ_OK)
        event.kind = ROUND_EV_COSIGNED;
    if (a->kind == WITNESS_REQUEST_CONFLICT) event.kind = ROUND_EV_CONFLICT;
    const bool is_failed = event.kind == ROUND_EV_FAILED;
    c->status.failures_in_a_row = is_failed ? c->status.failures_in_a_row + 1 : 0;
    if (is_failed && c->status.failures_in_a_row == 1)
        log_line(LOG_WARNING, "publisher", "witness=%s does not cosign status=%d",
                 policy_witness(p->o.policy, c->witness, NULL)->name, a->status);
    return event;
}

/* With the lock held, which is given back meanwhile. */
static void tell(struct publisher *p)
{
    p->is_news = false;
    pthread_mutex_unlock(&p->lock);
    p->o.published(p->o.ctx);
    pthread_mutex_lock(&p->lock);
}

static void carry(struct publisher *p, struct carrier *c, struct http_client *http, uint64_t size,
                  uint64_t old)
{
    DEFER(witness_request_answer_fini)
    struct witness_request_answer a = {.kind = WITNESS_REQUEST_FAILED};
    DEFER(buf_fini) struct buf    note = {0};
    if (copy_note(p, size, &note) == GZ_OK) {
        const struct witness_request h = {.chain = p->o.chain,
                                          .witness = policy_witness(p->o.policy, c->witness, NULL),
                                          .url = c->url,
                                          .note = buf_bytes(&note),
                                          .size = size,
                                          .old = old};
        witness_request_ask(&h, http, &a);
    }
    pthread_mutex_lock(&p->lock);
    step(p, judge(p, c, size, &a));
    const uint64_t last = p->machine.witnesses[c->witness].last;
    if (last > c->status.last) c->status.last = last;
    if (p->is_news) tell(p);
    pthread_mutex_unlock(&p->lock);
}

static void *run_carrier(void *ctx)
{
    struct carrier                             *c = ctx;
    struct publisher                           *p = c->owner;
    DEFER(http_client_free) struct http_client *http = NULL;
    if (http_client_new(&http) != GZ_OK) return NULL;
    pthread_mutex_lock(&p->lock);
    while (!p->is_ending) {
        if (!c->has_job) {
            pthread_cond_wait(&p->jobs, &p->lock);
            continue;
        }
        const uint64_t size = c->size, old = c->old;
        c->has_job = false;
        pthread_mutex_unlock(&p->lock);
        carry(p, c, http, size, old);
        pthread_mutex_lock(&p->lock);
    }
    pthread_mutex_unlock(&p->lock);
    return NULL;
}

static void wait_for_timer(struct publisher *p)
{
    const int64_t due = p->wake_at_ms < p->retry_at_ms ? p->wake_at_ms : p->retry_at_ms;
    const int64_t soon = clock_monotonic_ms() + TICK_MS_MIN;
    const int64_t wake = due < soon ? soon : due;
    (void)cond_wait_until(&p->due, &p->lock, wake);
}

static void *run_timer(void *ctx)
{
    struct publisher *p = ctx;
    pthread_mutex_lock(&p->lock);
    while (!p->is_ending) {
        if (clock_monotonic_ms() >= p->wake_at_ms)
            step(p, (struct round_event){.kind = ROUND_EV_TICK});
        if (clock_monotonic_ms() >= p->retry_at_ms) retry(p);
        if (p->is_news) tell(p);
        else wait_for_timer(p);
    }
    pthread_mutex_unlock(&p->lock);
    return NULL;
}

/* --- opening ---------------------------------------------------------------------------------- */

static enum gz_err start_carrier(struct publisher *p, size_t i)
{
    struct carrier *c = &p->carriers[i];
    c->owner = p;
    c->witness = i;
    TRY(witness_request_url(p->o.policy, i, c->url));
    c->has_thread = pthread_create(&c->thread, NULL, run_carrier, c) == 0;
    return c->has_thread ? GZ_OK : GZ_MEMORY;
}

/* Who has cosigned the newest kept checkpoint, so that the status knows it from the start. */
static void note_cosigned(struct publisher *p, struct bytes newest, uint64_t size)
{
    struct note note;
    if (note_decode(newest, &note) != GZ_OK) return;
    for (size_t i = 0; i < p->machine.witnesses_n; i++) {
        const struct key *k = policy_witness(p->o.policy, i, NULL);
        struct bytes      lines = note.lines;
        struct note_line  line;
        uint64_t          time;
        while (note_next_line(&lines, &line))
            if (note_verify_line(&line, k, note.text, &time) == GZ_OK)
                p->carriers[i].status.last = size;
    }
}

enum gz_err publisher_open(const struct publisher_options *o, struct publisher **out)
{
    DEFER(publisher_close) struct publisher *p = calloc(1, sizeof *p);
    DEFER(buf_fini) struct buf               note = {0};
    struct kept_checkpoint                   newest = {0};
    if (p == NULL) return GZ_MEMORY;
    pthread_mutex_init(&p->lock, NULL);
    cond_init(&p->jobs);
    cond_init(&p->due);
    p->o = *o;
    p->wake_at_ms = p->retry_at_ms = INT64_MAX;
    const enum gz_err e = checkpoint_store_newest(o->store, &note, &newest);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    TRY(checkpoint_rounds_init(&p->machine, o->policy, newest.size));
    note_cosigned(p, buf_bytes(&note), newest.size);
    for (size_t i = 0; i < p->machine.witnesses_n; i++) TRY(start_carrier(p, i));
    p->has_timer = pthread_create(&p->timer, NULL, run_timer, p) == 0;
    if (!p->has_timer) return GZ_MEMORY;
    *out = p;
    p = NULL;
    return GZ_OK;
}

void publisher_close(struct publisher **out)
{
    struct publisher *p = *out;
    if (p == NULL) return;
    pthread_mutex_lock(&p->lock);
    p->is_ending = true;
    pthread_cond_broadcast(&p->jobs);
    pthread_cond_signal(&p->due);
    pthread_mutex_unlock(&p->lock);
    for (size_t i = 0; i < ROUND_WITNESSES_MAX; i++)
        if (p->carriers[i].has_thread) pthread_join(p->carriers[i].thread, NULL);
    if (p->has_timer) pthread_join(p->timer, NULL);
    for (size_t i = 0; i < ROUND_RECENT; i++) buf_fini(&p->sent[i].note);
    pthread_cond_destroy(&p->jobs);
    pthread_cond_destroy(&p->due);
    pthread_mutex_destroy(&p->lock);
    free(p);
    *out = NULL;
}

void publisher_committed(struct publisher *p, uint64_t size)
{
    pthread_mutex_lock(&p->lock);
    step(p, (struct round_event){.kind = ROUND_EV_COMMITTED, .size = size});
    pthread_mutex_unlock(&p->lock);
}

void publisher_witness(struct publisher *p, size_t i, struct publisher_witness *out)
{
    pthread_mutex_lock(&p->lock);
    *out = p->carriers[i].status;
    pthread_mutex_unlock(&p->lock);
}
