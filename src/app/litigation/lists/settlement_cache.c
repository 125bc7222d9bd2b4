#include "app/litigation/lists/settlement_cache.h"

#include <stdlib.h>

#include "host/host.h"
#include "store/db/db_bulk.h"
#include "store/evidence/identity.h"
#include "store/evidence/matter.h"
#include "store/litigation/loan_settlement_row.h"
#include "store/operation/table_change_counter.h"

enum { BATCH_SETTLEMENTS = 200 };

void settlement_cache_fini(struct settlement_cache *c)
{
    for (size_t i = 0; i < c->n; i++) {
        buf_fini(&c->all[i].encrypted_row);
        repayment_settlement_fini(&c->all[i].settlement);
    }
    free(c->all);
    *c = (struct settlement_cache){0};
}

/* Appends a settlement's encrypted database row to the cache, to be decrypted later. */
static enum gz_err add_encrypted_settlement_to_cache(void *cache, const struct settlement_row *row)
{
    struct settlement_cache *c = cache;
    if ((c->n & (c->n - 1)) == 0) {
        struct cached_settlement *all = reallocarray(c->all, c->n == 0 ? 1 : 2 * c->n, sizeof *all);
        if (all == NULL) return GZ_MEMORY;
        c->all = all;
    }
    c->all[c->n] = (struct cached_settlement){row->ended_day, .settlement.loan_id = row->loan_id};
    return buf_add(&c->all[c->n++].encrypted_row, row->encrypted_settlement);
}

static int compare_by_loan_id(const void *a, const void *b)
{
    const struct cached_settlement *x = a, *y = b;
    return (x->settlement.loan_id > y->settlement.loan_id) -
           (x->settlement.loan_id < y->settlement.loan_id);
}

struct cache_refresh {
    const struct bank        *bank;
    struct db                *db;
    struct settlement_cache  *old;
    struct cached_settlement *entries;
};

static struct cached_settlement *find_unchanged(const struct settlement_cache  *old,
                                                const struct cached_settlement *entry)
{
    struct cached_settlement *same =
        old->n == 0 ? NULL : bsearch(entry, old->all, old->n, sizeof *entry, compare_by_loan_id);
    if (same == NULL) return NULL;
    return bytes_eq(buf_bytes(&same->encrypted_row), buf_bytes(&entry->encrypted_row)) ? same
                                                                                       : NULL;
}

static enum gz_err foresee_settlement_keys(void *ctx, size_t i)
{
    const struct cache_refresh *r = ctx;
    const int64_t               id = r->entries[i].settlement.loan_id;
    if (find_unchanged(r->old, &r->entries[i]) != NULL) return GZ_OK;
    (void)!matter_get_id(r->db, id, &(struct matter){0});
    return identity_rehearse_key(r->db, id);
}

/* Decrypts an entry, or moves the decrypted settlement from the old cache if its row is
 * unchanged. */
static enum gz_err decrypt_or_reuse_settlement(void *ctx, size_t i)
{
    const struct cache_refresh *r = ctx;
    struct cached_settlement   *entry = &r->entries[i], *same = find_unchanged(r->old, entry);
    const int64_t               id = entry->settlement.loan_id;
    if (same != NULL) {
        entry->settlement = same->settlement;
        same->settlement = (struct repayment_settlement){.loan_id = id};
        return GZ_OK;
    }
    const enum gz_err e = repayment_settlement_decrypt(
        r->bank, r->db, buf_bytes(&entry->encrypted_row), &entry->settlement);
    if (e == GZ_CORRUPT)
        log_line(LOG_WARNING, "settlements", "a settlement does not open matter=%lld",
                 (long long)id);
    if (e != GZ_MISSING && e != GZ_ERASED && e != GZ_CORRUPT) return e;
    entry->ended_day = 0;
    entry->encrypted_row.n = 0;
    return GZ_OK;
}

enum gz_err settlement_cache_is_current(const struct settlement_cache *c, struct db *db,
                                        struct date today, bool *out)
{
    uint64_t changes;
    TRY(table_change_count_get(db, CHANGES_OF_TODOS, &changes));
    *out = date_to_days(today) == c->day && changes == c->changes;
    return GZ_OK;
}

enum gz_err settlement_cache_refresh(struct settlement_cache *c, const struct bank *bank,
                                     struct db *db, struct date today)
{
    DEFER(settlement_cache_fini) struct settlement_cache old = {0}, now = {0};
    now.day = date_to_days(today);
    TRY(table_change_count_get(db, CHANGES_OF_TODOS, &now.changes));
    old = *c;
    *c = (struct settlement_cache){0};
    TRY(settlement_rows_visit_not_ended_before(db, now.day - SETTLEMENT_LISTED_DAYS,
                                               add_encrypted_settlement_to_cache, &now));
    if (now.n > 0) qsort(now.all, now.n, sizeof *now.all, compare_by_loan_id);
    for (size_t i = 0; i < now.n; i += BATCH_SETTLEMENTS) {
        DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
        TRY(db_read_many(db, now.n - i < BATCH_SETTLEMENTS ? now.n - i : BATCH_SETTLEMENTS,
                         foresee_settlement_keys, decrypt_or_reuse_settlement,
                         &(struct cache_refresh){bank, db, &old, &now.all[i]}));
    }
    *c = now;
    now = (struct settlement_cache){0};
    return GZ_OK;
}
