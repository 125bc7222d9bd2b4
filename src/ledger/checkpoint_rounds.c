#include "ledger/checkpoint_rounds.h"

#include <string.h>

#include "core/self_signed.h"

enum gz_err checkpoint_rounds_init(struct checkpoint_rounds *p, const struct policy *policy,
                                   uint64_t published_size)
{
    const size_t n = policy_count_witnesses(policy);
    if (n > ROUND_WITNESSES_MAX) return GZ_LIMIT;
    *p = (struct checkpoint_rounds){
        .policy = policy, .witnesses_n = n, .published_size = published_size};
    for (size_t i = 0; i < n; i++) p->witnesses[i].state = ROUND_IDLE;
    return GZ_OK;
}

static void add_action(struct round_actions *out, struct round_action a)
{
    assert(out->n < ROUND_ACTIONS_MAX);
    out->list[out->n++] = a;
}

static struct round_recent *find_recent(struct checkpoint_rounds *p, uint64_t size)
{
    for (size_t i = 0; i < ROUND_RECENT; i++)
        if (size != 0 && p->recent[i].size == size) return &p->recent[i];
    return NULL;
}

static bool has_answered(struct checkpoint_rounds *p, size_t witness)
{
    const struct round_recent *r = find_recent(p, p->flight_size);
    return r != NULL && r->times[witness] != 0;
}

/* --- events ----------------------------------------------------------------------------------- */

static void fail_witness(struct round_witness *w, int64_t now_ms)
{
    w->retry_ms = w->retry_ms == 0 ? ROUND_RETRY_MS_MIN : w->retry_ms * 2;
    if (w->retry_ms > ROUND_RETRY_MS_MAX) w->retry_ms = ROUND_RETRY_MS_MAX;
    w->retry_at_ms = now_ms + w->retry_ms;
    w->state = ROUND_WAITING;
}

static void take_cosigned(struct checkpoint_rounds *p, const struct round_event *e,
                          struct round_actions *out)
{
    struct round_witness *w = &p->witnesses[e->witness];
    struct round_recent  *r = find_recent(p, w->sending);
    w->state = ROUND_IDLE;
    w->retry_ms = 0;
    w->had_conflict = false;
    if (w->last < w->sending) w->last = w->sending;
    if (r == NULL || r->times[e->witness] != 0) return;
    r->times[e->witness] = e->time;
    if (r->is_kept) {
        add_action(out, (struct round_action){ROUND_MERGE, e->witness, r->size, 0});
        return;
    }
    if (!policy_is_met(p->policy, r->times)) return;
    r->is_kept = true;
    add_action(out, (struct round_action){ROUND_KEEP, e->witness, r->size, 0});
    if (p->published_size < r->size) p->published_size = r->size;
}

/* A self-signed log waits for nobody. */
static void take_signed(struct checkpoint_rounds *p, struct round_actions *out)
{
    p->is_signed = true;
    if (!policy_is_self_signed(p->policy)) return;
    add_action(out, (struct round_action){ROUND_KEEP, 0, p->flight_size, 0});
    if (p->published_size < p->flight_size) p->published_size = p->flight_size;
}

/* 409 tells the size to prove from. A second one in a row could go round for ever: then it waits.
 */
static void take_conflict(struct checkpoint_rounds *p, int64_t now_ms, const struct round_event *e,
                          struct round_actions *out)
{
    struct round_witness *w = &p->witnesses[e->witness];
    const bool            is_beyond = e->size > p->tree_size;
    const bool            is_first = !w->had_conflict && w->last != e->size;
    if (is_beyond) add_action(out, (struct round_action){ROUND_ALARM, e->witness, e->size, 0});
    else w->last = e->size;
    w->had_conflict = true;
    if (is_beyond || !is_first) fail_witness(w, now_ms);
    else w->state = ROUND_IDLE;
}

static void take_event(struct checkpoint_rounds *p, int64_t now_ms, const struct round_event *e,
                       struct round_actions *out)
{
    assert(e->witness < ROUND_WITNESSES_MAX);
    switch (e->kind) {
    case ROUND_EV_COMMITTED:
        if (p->tree_size < e->size) p->tree_size = e->size;
        return;
    case ROUND_EV_SIGNED: take_signed(p, out); return;
    case ROUND_EV_COSIGNED: take_cosigned(p, e, out); return;
    case ROUND_EV_CONFLICT: take_conflict(p, now_ms, e, out); return;
    case ROUND_EV_FAILED: fail_witness(&p->witnesses[e->witness], now_ms); return;
    case ROUND_EV_TICK: return;
    }
}

/* --- what follows ----------------------------------------------------------------------------- */

/* The first one since the start goes out even if it is published: a witness that was away may lack
 * it, and the next entry may be hours away. */
static bool may_begin(const struct checkpoint_rounds *p, int64_t now_ms)
{
    if (p->flight_size == 0) return p->tree_size > 0;
    if (p->tree_size <= p->published_size || p->tree_size <= p->flight_size) return false;
    return p->flight_size <= p->published_size || now_ms - p->flight_from_ms >= ROUND_FLIGHT_MS_MAX;
}

static void begin_round(struct checkpoint_rounds *p, int64_t now_ms, struct round_actions *out)
{
    memmove(p->recent + 1, p->recent, sizeof p->recent - sizeof p->recent[0]);
    p->recent[0] = (struct round_recent){.size = p->tree_size};
    p->flight_size = p->tree_size;
    p->flight_from_ms = now_ms;
    p->is_signed = false;
    add_action(out, (struct round_action){ROUND_SIGN, 0, p->tree_size, 0});
}

/* A witness that has cosigned more than the checkpoint in flight gets the next one. */
static void send_all(struct checkpoint_rounds *p, int64_t now_ms, struct round_actions *out)
{
    if (p->flight_size == 0 || !p->is_signed) return;
    for (size_t i = 0; i < p->witnesses_n; i++) {
        struct round_witness *w = &p->witnesses[i];
        if (w->state == ROUND_WAITING && now_ms >= w->retry_at_ms) w->state = ROUND_IDLE;
        if (w->state != ROUND_IDLE || has_answered(p, i) || w->last > p->flight_size) continue;
        w->state = ROUND_SENDING;
        w->sending = p->flight_size;
        add_action(out, (struct round_action){ROUND_SEND, i, p->flight_size, w->last});
    }
}

static int64_t wake_at(const struct checkpoint_rounds *p)
{
    int64_t at = INT64_MAX;
    for (size_t i = 0; i < p->witnesses_n; i++)
        if (p->witnesses[i].state == ROUND_WAITING && p->witnesses[i].retry_at_ms < at)
            at = p->witnesses[i].retry_at_ms;
    const int64_t next = p->flight_from_ms + ROUND_FLIGHT_MS_MAX;
    if (p->flight_size > p->published_size && p->tree_size > p->flight_size && next < at) at = next;
    return at;
}

void checkpoint_rounds_step(struct checkpoint_rounds *p, int64_t now_ms,
                            const struct round_event *e, struct round_actions *out)
{
    *out = (struct round_actions){0};
    take_event(p, now_ms, e, out);
    if (may_begin(p, now_ms)) begin_round(p, now_ms, out);
    send_all(p, now_ms, out);
    out->wake_at_ms = wake_at(p);
}
