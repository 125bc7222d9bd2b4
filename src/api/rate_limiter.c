#include "api/rate_limiter.h"

#include "core/crypto/hash.h"
#include "host/turn.h"

/* The rate-limit counters form a fixed-size hash table. In a full bucket, a new caller replaces the
 * counter that expires first. Anonymous callers' counters expire soon, so a flood of such callers
 * cannot evict the counters of signed-in users. */
enum { COUNTER_BUCKETS = 4096, SLOTS_PER_BUCKET = 16, SHORT_WAIT_S = 2 };

struct rate_limit_counter {
    uint64_t key;
    int64_t  period_ends_s, held_bytes;
    int      requests, running;
};

/* Guards the per-caller counters, the total counters and the memory counters. */
static pthread_mutex_t           counters_lock = PTHREAD_MUTEX_INITIALIZER;
static struct rate_limit_counter spenders[COUNTER_BUCKETS][SLOTS_PER_BUCKET];
static struct rate_limit_counter totals[BUDGET_KINDS];
static int64_t                   held_bytes[BUDGET_KINDS];

static uint64_t caller_counter_key(const struct rate_limit_request *r)
{
    const struct hash digest = hash_of(SUITE_INTL, r->caller_id);
    return read_be64(digest.b) + r->kind;
}

/* Finds or allocates the rate-limit counter for a caller's key. Returns NULL if all slots that the
 * key may use belong to callers with running requests. */
static struct rate_limit_counter *find_or_add_caller_counter(uint64_t key)
{
    struct rate_limit_counter *set = spenders[key % COUNTER_BUCKETS], *oldest = NULL;
    for (struct rate_limit_counter *c = set; c < set + SLOTS_PER_BUCKET; c++) {
        if (c->key == key) return c;
        if (c->running == 0 && (oldest == NULL || c->period_ends_s < oldest->period_ends_s))
            oldest = c;
    }
    if (oldest != NULL) *oldest = (struct rate_limit_counter){.key = key};
    return oldest;
}

/* Returns whether the counter has reached `limit` (0: unlimited). First begins a new period if the
 * last one is over or the clock was set back. */
static bool has_reached_rate_limit(struct rate_limit_counter *c, int limit,
                                   const struct rate_limit_request *r, int64_t *wait_s)
{
    const int period_s = budget_of(r->kind)->period_s;
    if (r->now_s >= c->period_ends_s || r->now_s < c->period_ends_s - 2 * (int64_t)period_s) {
        c->period_ends_s = r->now_s + period_s;
        c->requests = 0;
    }
    if (limit == 0 || c->requests < limit) return false;
    *wait_s = c->period_ends_s - r->now_s;
    return true;
}

/* A customer or defendant must leave as much memory free as he then holds. So he gets at most half,
 * and a few people's large transfers leave room for small ones. */
static bool has_memory_for(const struct rate_limit_request *r, const struct rate_limit_counter *own)
{
    const int64_t left = budget_of(r->kind)->held_bytes - held_bytes[r->kind] - r->memory_bytes;
    const bool    is_used_by_staff = r->kind == BUDGET_STAFF_UPLOAD || r->kind == BUDGET_PICTURE;
    return left >= (is_used_by_staff ? 0 : own->held_bytes + r->memory_bytes);
}

enum rate_limit_verdict rate_limiter_admit_request(const struct rate_limit_request *r,
                                                   struct rate_limit_reservation   *reservation,
                                                   int64_t                         *wait_s)
{
    const struct budget       *b = budget_of(r->kind);
    const uint64_t             key = caller_counter_key(r);
    struct rate_limit_counter *all = &totals[r->kind];
    *wait_s = SHORT_WAIT_S;
    TURN_TAKE(counters_lock);
    if (has_reached_rate_limit(all, b->requests_of_all, r, wait_s)) return BUDGET_TOO_OFTEN;
    struct rate_limit_counter *own = find_or_add_caller_counter(key);
    if (own == NULL) return BUDGET_TOO_MANY_CONCURRENT;
    /* Without a gateway in front of the server, anonymous callers have no known address. Then the
     * per-caller limit is off, and only the limit for all anonymous callers together applies. */
    if (has_reached_rate_limit(own, r->caller_id.n == 0 ? 0 : b->requests, r, wait_s))
        return BUDGET_TOO_OFTEN;
    struct rate_limit_counter *runs = b->requests_of_all > 0 ? all : own;
    if (b->at_once > 0 && runs->running >= b->at_once) return BUDGET_TOO_MANY_CONCURRENT;
    if (b->held_bytes > 0 && !has_memory_for(r, runs)) return BUDGET_NO_MEMORY;
    own->requests++;
    all->requests++;
    runs->held_bytes += r->memory_bytes;
    held_bytes[r->kind] += r->memory_bytes;
    *reservation = (struct rate_limit_reservation){runs, r->kind, r->memory_bytes, runs->running++};
    return BUDGET_GRANTED;
}

void rate_limiter_charge_memory(struct rate_limit_reservation *reservation, int64_t bytes)
{
    TURN_TAKE(counters_lock);
    reservation->counter->held_bytes += bytes - reservation->bytes;
    held_bytes[reservation->kind] += bytes - reservation->bytes;
    reservation->bytes = bytes;
}

void rate_limiter_release_request(struct rate_limit_reservation *reservation)
{
    if (reservation->counter == NULL) return;
    TURN_TAKE(counters_lock);
    reservation->counter->running--;
    reservation->counter->held_bytes -= reservation->bytes;
    held_bytes[reservation->kind] -= reservation->bytes;
    *reservation = (struct rate_limit_reservation){0};
}
