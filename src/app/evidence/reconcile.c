#include "app/evidence/reconcile.h"

#include "app/evidence/reconcile_internal.h"
#include "core/tile.h"
#include "host/alarm.h"
#include "host/host.h"
#include "store/db/db_bulk.h"
#include "store/evidence/outbox.h"
#include "store/evidence/record.h"
#include "store/evidence/search.h"

enum { DAY_MS = 24 * 3600 * 1000 };

static const struct {
    const char *word, *what, *repair;
} differences[] = {
#define DIFFERENCE_ROW(name, word, what, repair) [DIFFERENCE_##name] = {word, what, repair},
    DIFFERENCE_TABLE(DIFFERENCE_ROW)
#undef DIFFERENCE_ROW
};

const char *difference_word(enum difference d)
{
    return differences[d].word;
}
const char *difference_what(enum difference d)
{
    return differences[d].what;
}
const char *difference_repair(enum difference d)
{
    return differences[d].repair;
}

bool reconcile_is_over(const struct reconciliation *r)
{
    return r->listener->is_over != NULL && *r->listener->is_over;
}

void reconcile_say(struct reconciliation *r, const struct found_difference *d)
{
    if (reconcile_is_over(r)) return;
    r->result->differences++;
    r->result->overdue += d->what == DIFFERENCE_OVERDUE;
    r->listener->difference(r->listener->ctx, d);
}

bool reconcile_was_alone(const struct reconcile_result *r)
{
    return r->witnesses > 0 && r->silent == r->witnesses;
}

/* What is overdue is late, and no difference that a later comparison would have to clear. */
void reconcile_tell_difference(const struct found_difference *d)
{
    alarm_pulse(d->what == DIFFERENCE_OVERDUE ? ALARM_PUBLISH_SLOW : ALARM_EVIDENCE_DIFFERS, "",
                "reconcile", "difference=%s where=%s index=%llu record=%s",
                difference_word(d->what), d->where, (unsigned long long)d->index, d->uuid);
}

void reconcile_remember(struct reconcile_memory *m, const struct reconcile_result *r)
{
    m->has_last = true;
    m->last = *r;
    if (r->extent == RECONCILE_FULL) m->full_at_ms = r->at_ms;
    if (r->differences > r->overdue) { /* every look finds what is overdue */
        m->has_differing = true;
        m->differing = *r;
    } else if (r->extent == RECONCILE_FULL && r->silent == 0) m->has_differing = false;
}

/* splitmix64 */
static uint64_t next_random(struct reconciliation *r)
{
    uint64_t z = r->seed += UINT64_C(0x9e3779b97f4a7c15);
    z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
    return z ^ z >> 31;
}

uint64_t reconcile_draw(struct reconciliation *r, uint64_t part, uint64_t parts, uint64_t whole)
{
    const uint64_t first = whole * part / parts, beyond = whole * (part + 1) / parts;
    return first + next_random(r) % (beyond - first);
}

static unsigned width_of(uint64_t size, uint64_t bundle)
{
    const uint64_t left = size - bundle * TILE_HASHES;
    return left < TILE_HASHES ? (unsigned)left : TILE_HASHES;
}

enum gz_err reconcile_each_bundle(struct reconciliation *r, uint64_t size, void *ctx,
                                  enum gz_err (*look)(void *ctx, uint64_t bundle, unsigned width))
{
    const uint64_t whole = (size + TILE_HASHES - 1) / TILE_HASHES;
    const bool     is_sample =
        r->result->extent == RECONCILE_SAMPLE && whole > RECONCILE_SAMPLE_BUNDLES;
    const uint64_t n = is_sample ? RECONCILE_SAMPLE_BUNDLES : whole;
    for (uint64_t i = 0; i < n; i++) {
        if (reconcile_is_over(r)) return GZ_BUSY;
        const uint64_t bundle = is_sample ? reconcile_draw(r, i, n, whole) : i;
        TRY(look(ctx, bundle, width_of(size, bundle)));
        if (r->listener->progress != NULL) r->listener->progress(r->listener->ctx, i + 1, n);
    }
    return GZ_OK;
}

/* --- the log's entries in our name, each in the store ----------------------------------------- */

struct entry_search {
    uint64_t index;
    bool     found;
};

static enum gz_err note_match(void *ctx, const struct record *head)
{
    struct entry_search *s = ctx;
    /* Without an index yet: the log's answer is about to be noted, or was just now. */
    s->found |= !head->has_index || head->index == s->index;
    return GZ_OK;
}

/* What the store says of this place, if anything. */
struct place {
    bool          is_known;
    struct record head;
};
static enum gz_err note_place(void *ctx, const struct record *head)
{
    struct place *p = ctx;
    p->is_known = true;
    p->head = *head;
    return GZ_OK;
}

struct entry_bundle {
    struct reconciliation *r;
    uint64_t               first;
};

static enum gz_err foresee_entry(void *ctx, size_t i)
{
    const struct entry_bundle *b = ctx;
    return search_by_index(b->r->db, b->first + i, note_place, &(struct place){0});
}

static enum gz_err check_entry(void *ctx, size_t i)
{
    const struct entry_bundle *b = ctx;
    struct reconciliation     *r = b->r;
    const uint64_t             index = b->first + i;
    struct chain_entry         e;
    struct entry_search        s = {.index = index};
    struct place               place = {0};
    bool                       is_lost = false, is_carried = false;
    TRY(chain_entry(r->chain, index, &e));
    r->result->entries++;
    if (!bytes_eq(e.org, r->bank->organisation)) return GZ_OK;
    TRY(search_by_index(r->db, index, note_place, &place));
    if (place.is_known && hash_eq(place.head.fingerprint, e.fingerprint)) return GZ_OK;
    TRY(search_by_fingerprint(r->db, e.fingerprint, 0, note_match, &s));
    if (s.found) return GZ_OK;
    if (!place.is_known) TRY(outbox_is_imported(r->db, e.submission_seq, &is_lost));
    r->result->lost += is_lost;
    if (!place.is_known && !is_lost) TRY(outbox_is_carried(r->db, e.submission_seq, &is_carried));
    if (is_lost || is_carried) return GZ_OK;
    const struct found_difference d = {
        .what = place.is_known ? DIFFERENCE_LOG_OTHER : DIFFERENCE_STORE_MISSING,
        .where = "",
        .uuid = place.is_known ? place.head.uuid : "",
        .index = index,
        .has_values = true,
        .expected = place.is_known ? place.head.fingerprint : (struct hash){{0}},
        .found = e.fingerprint};
    reconcile_say(r, &d);
    return GZ_OK;
}

static enum gz_err check_entries(void *ctx, uint64_t bundle, unsigned width)
{
    struct entry_bundle b = {.r = ctx, .first = bundle * TILE_HASHES};
    return db_read_many(b.r->db, width, foresee_entry, check_entry, &b);
}

/* --- all together ----------------------------------------------------------------------------- */

static enum gz_err check_overdue(struct reconciliation *r)
{
    uint64_t n;
    int64_t  oldest_ms;
    TRY(lag_overdue(r->db, r->result->at_ms - r->bank->publish_within_s * 1000, &n, &oldest_ms));
    const struct found_difference d = {
        .what = DIFFERENCE_OVERDUE, .where = "", .uuid = "", .index = n};
    if (n > 0) reconcile_say(r, &d);
    return GZ_OK;
}

/* They are published later: that is no difference. */
static enum gz_err count_waiting(struct reconciliation *r)
{
    struct record_counts c;
    TRY(record_count(r->db, r->result->log_size, &c));
    r->result->waiting = c.total - c.published;
    return GZ_OK;
}

/* A sample comes every few minutes: of a day with millions of records it does not read all. */
static enum gz_err measure_lags(struct reconciliation *r)
{
    const int64_t to = r->result->at_ms;
    int64_t       from = to - DAY_MS, newest = 0;
    if (r->result->extent == RECONCILE_SAMPLE)
        TRY(lag_newest(r->db, RECONCILE_SAMPLE_LAGS, &newest));
    if (newest > from) from = newest;
    TRY(lag_get(r->db, LAG_SEQUENCED, from, to, &r->result->sequenced));
    return lag_get(r->db, LAG_PUBLISHED, from, to, &r->result->published);
}

static enum gz_err check_own(struct reconciliation *r)
{
    TRY(reconcile_store(r));
    TRY(reconcile_each_bundle(r, r->result->log_size, r, check_entries));
    TRY(check_overdue(r));
    TRY(count_waiting(r));
    return measure_lags(r);
}

static enum gz_err check_all(struct reconciliation *r)
{
    TRY(check_own(r));
    for (size_t i = 0; i < policy_count_witnesses(r->policy); i++) TRY(reconcile_mirror(r, i));
    return reconcile_is_over(r) ? GZ_BUSY : GZ_OK;
}

enum gz_err reconcile(const struct bank *bank, struct db *db, enum reconcile_extent extent,
                      uint64_t seed, const struct reconcile_listener *listener,
                      struct reconcile_result *out)
{
    const struct time       now = clock_now();
    struct reconcile_result result = {.extent = extent, .at_ms = now.s * 1000 + now.ns / 1000000};
    struct reconciliation   r = {.bank = bank,
                                 .db = db,
                                 .chain = log_service_chain(bank->log),
                                 .policy = log_service_policy(bank->log),
                                 .listener = listener,
                                 .result = &result,
                                 .seed = seed};
    struct log_status       log;
    log_service_status(bank->log, &log);
    result.log_size = log.published_size;
    r.taken = log.size;
    TRY(chain_root(r.chain, result.log_size, &result.root));
    db_read_until(db, listener->is_over);
    const enum gz_err e = check_all(&r);
    db_read_until(db, NULL);
    if (e == GZ_OK) *out = result;
    return e;
}
