#include "consortium/block_proposal.h"

#include <stdlib.h>
#include <string.h>

#include "consortium/block_inside.h"
#include "host/alarm.h"
#include "host/host.h"

/* --- whose turn it is ------------------------------------------------------------------------- */

struct turns {
    const struct ledger *ledger;
    size_t               n;
    uint64_t             next[LEDGER_ORGANISATIONS_MAX];
};

static void turns_init(struct block_log *b, struct turns *t)
{
    pthread_mutex_lock(&b->lock);
    t->ledger = chain_ledger(b->chain);
    t->n = ledger_count_orgs(t->ledger);
    for (size_t i = 0; i < t->n; i++) t->next[i] = ledger_next_seq(t->ledger, (uint16_t)i);
    pthread_mutex_unlock(&b->lock);
}

/* NULL: no such organisation. */
static uint64_t *next_of(struct turns *t, struct bytes org)
{
    for (size_t i = 0; i < t->n; i++)
        if (bytes_eq(ledger_org_name(t->ledger, (uint16_t)i), org)) return &t->next[i];
    return NULL;
}

static bool take_turn(struct turns *t, struct bytes tx, struct reference *r)
{
    if (!reference_is(tx) || reference_decode(tx, r) != GZ_OK) return false;
    uint64_t *next = next_of(t, r->org);
    if (next == NULL || r->seq != *next) return false;
    (*next)++;
    return true;
}

/* --- holding ---------------------------------------------------------------------------------- */

/* What the ledger and the members say of it, as the last block left them. */
static enum gz_err is_sure(struct block_log *b, struct bytes wire, struct ledger_outcome *o)
{
    pthread_mutex_lock(&b->lock);
    bool        is_denied = false;
    enum gz_err e = chain_check(b->chain, wire, o);
    if (e == GZ_OK && o->is_sure) e = governance_file_denies(b->gov, wire, &is_denied);
    pthread_mutex_unlock(&b->lock);
    TRY(e);
    return o->is_sure && !is_denied ? GZ_OK : GZ_DENIED;
}

enum gz_err block_log_hold(struct block_log *b, struct bytes wire, struct buf *reference)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct ledger_outcome      o;
    struct submission          s;
    TRY(is_sure(b, wire, &o));
    TRY(buf_reserve(&memory, SUBMISSION_MEMORY));
    struct arena arena = {memory.p, 0, SUBMISSION_MEMORY};
    TRY(submission_decode(wire, &arena, &s));
    const struct reference r = reference_of(&s, o.body_hash);
    TRY(held_submissions_keep(b->held, &r, wire));
    return reference_encode(&r, reference);
}

enum gz_err block_log_held(struct block_log *b, struct bytes name, struct buf *wire)
{
    return held_submissions_copy(b->held, name, wire);
}

/* For who looks at the node. */
static void tell_missing(struct block_log *b, const struct reference *r, bool is_missing)
{
    pthread_mutex_lock(&b->lock);
    const bool is_new = is_missing && !b->is_missing;
    b->is_missing = is_missing;
    pthread_mutex_unlock(&b->lock);
    if (!is_missing) alarm_clear(ALARM_BLOCK_MISSING, "");
    if (is_new)
        alarm_raise(ALARM_BLOCK_MISSING, "", "chain",
                    "no member gives what a block names org=%.*s seq=%llu", (int)r->org.n,
                    (const char *)r->org.p, (unsigned long long)r->seq);
}

static enum gz_err ask(struct block_log *b, const struct reference *r, unsigned attempt)
{
    return b->o.ask == NULL ? GZ_BUSY : b->o.ask(b->o.ctx, r, attempt);
}

/* It is asked for already; then another member each time. What comes is held as all that comes from
 * outside. */
static enum gz_err await(struct block_log *b, const struct reference *r, int64_t end_ms,
                         struct bytes *wire)
{
    const int64_t begin_ms = clock_monotonic_ms();
    enum gz_err   e = held_submissions_find(b->held, r, wire);
    for (unsigned attempt = 1; e == GZ_MISSING; attempt++) {
        const int64_t now_ms = clock_monotonic_ms(), again_ms = now_ms + BLOCK_ASK_AGAIN_MS;
        if (now_ms >= end_ms) return GZ_BUSY;
        if (now_ms - begin_ms >= BLOCK_MISSING_MS) tell_missing(b, r, true);
        e = held_submissions_await(b->held, r, again_ms < end_ms ? again_ms : end_ms, wire);
        if (e == GZ_MISSING) TRY(ask(b, r, attempt));
    }
    tell_missing(b, r, false);
    return e;
}

enum gz_err block_log_named(struct block_log *b, const struct bytes *txs, size_t n, int64_t end_ms,
                            struct bytes *wires, size_t *named_n)
{
    struct turns     turns;
    struct reference r;
    size_t           found = 0;
    turns_init(b, &turns);
    for (; found < n && take_turn(&turns, txs[found], &r); found++) {
        if (held_submissions_find(b->held, &r, &wires[found]) == GZ_OK) continue;
        held_submissions_want(b->held, &r);
        TRY(ask(b, &r, 0));
    }
    for (size_t i = 0; i < found; i++) {
        TRY(reference_decode(txs[i], &r));
        TRY(await(b, &r, end_ms, &wires[i]));
    }
    *named_n = found;
    return GZ_OK;
}

void block_log_let_go(struct block_log *b)
{
    struct turns turns;
    turns_init(b, &turns);
    for (size_t i = 0; i < turns.n; i++)
        held_submissions_forget(b->held, ledger_org_name(turns.ledger, (uint16_t)i), turns.next[i]);
}

/* --- accepting -------------------------------------------------------------------------------- */

static void memory_free(void *p)
{
    free(*(void **)p);
}

static bool are_held(struct block_log *b, const struct bytes *txs, size_t n, struct bytes *wires)
{
    const int64_t end_ms = clock_monotonic_ms() + BLOCK_ACCEPT_MS;
    size_t        named_n = 0, size = 0;
    if (block_log_named(b, txs, n, end_ms, wires, &named_n) != GZ_OK) return false;
    for (size_t i = 0; i < named_n; i++) {
        struct ledger_outcome o;
        size += wires[i].n;
        if (size > BLOCK_NAMED_BYTES_MAX || is_sure(b, wires[i], &o) != GZ_OK) return false;
    }
    return true;
}

bool block_log_accepts(struct block_log *b, const struct bytes *txs, size_t n)
{
    DEFER(memory_free) struct bytes *wires = calloc(n + 1, sizeof *wires);
    if (wires == NULL || n > BLOCK_LOG_TXS_MAX) return false;
    for (size_t i = 0; i < n; i++)
        if (!block_log_is_formed(txs[i])) return false;
    pthread_mutex_lock(&b->engine_lock);
    const bool is = are_held(b, txs, n, wires);
    pthread_mutex_unlock(&b->engine_lock);
    return is;
}

/* --- choosing --------------------------------------------------------------------------------- */

struct candidate {
    struct reference r;
    struct bytes     tx;
    uint64_t         rank; /* so many numbers of its organisation come before; UINT64_MAX: stale */
};
struct choice {
    struct block_log   *b;
    const struct bytes *pool;
    size_t              pool_n;
    struct turns        turns;
    uint64_t            size;       /* left in the block */
    uint64_t            named_size; /* left for what it names */
    struct bytes       *chosen;
    size_t              chosen_n;
};

static bool choose(struct choice *c, struct bytes tx)
{
    enum { FRAME = 10 }; /* tag and length */
    if (tx.n + FRAME > c->size) return false;
    c->size -= tx.n + FRAME;
    c->chosen[c->chosen_n++] = tx;
    return true;
}

static int compare(const void *a, const void *b)
{
    const struct candidate *x = a, *y = b;
    if (x->rank != y->rank) return x->rank < y->rank ? -1 : 1;
    return bytes_cmp(x->r.org, y->r.org);
}

/* In the order of their numbers, one organisation after the other. */
static size_t list_references(struct choice *c, struct candidate *out)
{
    size_t found = 0;
    for (size_t i = 0; i < c->pool_n; i++) {
        struct candidate *x = &out[found];
        if (!reference_is(c->pool[i]) || reference_decode(c->pool[i], &x->r) != GZ_OK) continue;
        const uint64_t *next = next_of(&c->turns, x->r.org);
        x->tx = c->pool[i];
        x->rank = next == NULL || x->r.seq < *next ? UINT64_MAX : x->r.seq - *next;
        found++;
    }
    qsort(out, found, sizeof *out, compare);
    return found;
}

/* Its sender has given up sharing it: the others may not get it. */
static bool is_whole(const struct choice *c, struct bytes wire)
{
    for (size_t i = 0; i < c->pool_n; i++)
        if (bytes_eq(c->pool[i], wire)) return true;
    return false;
}

enum use { USE_NAME, USE_LATER, USE_NOT };

/* One whose turn has not come waits in the pool, unless there would be no other reason for a block:
 * its sender may have died. */
static enum use judge(struct choice *c, const struct candidate *x, const uint64_t *next)
{
    struct ledger_outcome o;
    struct bytes          wire;
    if (next == NULL || x->r.seq < *next) return USE_NOT;
    if (x->r.seq > *next) return c->chosen_n > 0 ? USE_LATER : USE_NOT;
    if (held_submissions_find(c->b->held, &x->r, &wire) != GZ_OK ||
        is_sure(c->b, wire, &o) != GZ_OK || is_whole(c, wire))
        return USE_NOT;
    if (wire.n > c->named_size) return USE_LATER;
    c->named_size -= wire.n;
    return USE_NAME;
}

/* Names first. Those that do nothing go to the end: so the engine forgets them. */
static void choose_all(struct choice *c, struct candidate *references)
{
    const size_t references_n = list_references(c, references);
    size_t       idle_n = 0;
    for (size_t i = 0; i < references_n; i++) {
        uint64_t      *next = next_of(&c->turns, references[i].r.org);
        const enum use use = judge(c, &references[i], next);
        if (use == USE_NAME && choose(c, references[i].tx)) (*next)++;
        if (use == USE_NOT) references[idle_n++] = references[i];
    }
    for (size_t i = 0; i < c->pool_n; i++)
        if (!reference_is(c->pool[i]) && !choose(c, c->pool[i])) break;
    if (idle_n > 0 && !choose(c, reference_end())) return;
    for (size_t i = 0; i < idle_n; i++)
        if (!choose(c, references[i].tx)) break;
}

enum gz_err block_log_choose(struct block_log *b, const struct bytes *pool, size_t n, uint64_t size,
                             struct bytes *chosen, size_t *chosen_n)
{
    DEFER(memory_free) struct candidate *references = calloc(n + 1, sizeof *references);
    struct choice                        c = {.b = b,
                                              .pool = pool,
                                              .pool_n = n,
                                              .size = size,
                                              .named_size = BLOCK_NAMED_BYTES_MAX,
                                              .chosen = chosen};
    if (references == NULL) return GZ_MEMORY;
    pthread_mutex_lock(&b->engine_lock);
    turns_init(b, &c.turns);
    choose_all(&c, references);
    pthread_mutex_unlock(&b->engine_lock);
    *chosen_n = c.chosen_n;
    return GZ_OK;
}
