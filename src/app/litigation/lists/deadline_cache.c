#include "app/litigation/lists/deadline_cache.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/lists/cached_loan.h"
#include "app/litigation/lists/memo_cache.h"
#include "app/litigation/lists/settlement_cache.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/loan_access_scope.h"
#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/parallel_work.h"
#include "store/db/db_bulk.h"
#include "store/evidence/identity.h"
#include "store/evidence/matter.h"
#include "store/litigation/loan_history_cache.h"
#include "store/litigation/loan_change_feed.h"

enum {
    BATCH_HISTORIES = 50,
    DEBTS_WAIT_MS = 100,
    UNTIL_DONE_MS = INT_MAX,
};

struct deadline_cache {
    const struct bank *bank;
    _Atomic uint64_t   arrivals; /* counts the callers that want current data */
    pthread_mutex_t    lock;     /* guards all fields below */
    struct db         *db;
    uint64_t           loaded_arrivals; /* So many had arrived when the last whole load began. */

    /* The last positions read in the database's three change logs: for loan histories, for loans,
     * and for records that may change a loan's branch. */
    int64_t history_log_position, loan_change_position, branch_record_position;

    /* Staff wait for the first complete refresh, so that one leaves tomorrow to the next. */
    bool has_served;

    uint64_t changes; /* counts changes to the cached loans */
    /* The state after the last complete refresh: the cache's change counter at that time, and the
     * range of days for which deadlines were calculated. */
    struct last_full_deadline_cache_refresh {
        uint64_t changes;
        int64_t  first_day;
        int      days;
    } last_refresh;

    size_t               n, cap;
    struct cached_loan **loans; /* sorted by id */

    struct memo_cache memos;

    /* Visitors hold only the read lock, because they take long. A refresh holds both locks. */
    pthread_rwlock_t        settlements_lock;
    struct settlement_cache settlements;
};

enum gz_err deadline_cache_new(const struct bank *bank, struct deadline_cache **out)
{
    DEFER(deadline_cache_free) struct deadline_cache *b = calloc(1, sizeof *b);
    if (b == NULL) return GZ_MEMORY;
    b->bank = bank;
    (void)pthread_mutex_init(&b->lock, NULL);
    (void)pthread_rwlock_init(&b->settlements_lock, NULL);
    TRY(db_session_open(bank->pool, &b->db));
    TRY(loan_change_feed_last_position(b->db, &b->loan_change_position));
    TRY(newest_contract_or_correction_id(b->db, &b->branch_record_position));
    *out = b;
    b = NULL;
    return GZ_OK;
}

void deadline_cache_free(struct deadline_cache **cache)
{
    struct deadline_cache *b = *cache;
    if (b == NULL) return;
    for (size_t i = 0; i < b->n; i++) cached_loan_free(&b->loans[i]);
    memo_cache_fini(&b->memos);
    settlement_cache_fini(&b->settlements);
    (void)pthread_mutex_destroy(&b->lock);
    (void)pthread_rwlock_destroy(&b->settlements_lock);
    db_close(&b->db);
    free((void *)b->loans);
    free(b);
    *cache = NULL;
}

static void unlock_deadline_cache(pthread_mutex_t **lock)
{
    pthread_mutex_unlock(*lock);
}

/* --- adding and removing cached loans --------------------------------------------------------- */

/* Returns the index of the loan in b->loans, or the index at which to insert it. */
static size_t index_of_loan(const struct deadline_cache *b, int64_t id)
{
    size_t at = 0;
    for (size_t end = b->n; at < end;) {
        const size_t middle = at + (end - at) / 2;
        if (b->loans[middle]->id < id) at = middle + 1;
        else end = middle;
    }
    return at;
}

static struct cached_loan *find_cached_loan(const struct deadline_cache *b, int64_t id)
{
    const size_t at = index_of_loan(b, id);
    return at < b->n && b->loans[at]->id == id ? b->loans[at] : NULL;
}

static void remove_cached_loan(struct deadline_cache *b, int64_t id)
{
    const size_t at = index_of_loan(b, id);
    if (at == b->n || b->loans[at]->id != id) return;
    b->changes++;
    cached_loan_free(&b->loans[at]);
    memmove((void *)&b->loans[at], (void *)&b->loans[at + 1], (--b->n - at) * sizeof(void *));
}

/* Adds *loan to the cache and takes ownership of it. It replaces any loan with the same id. */
static enum gz_err put_loan_in_cache(struct deadline_cache *b, struct cached_loan **loan)
{
    remove_cached_loan(b, (*loan)->id);
    if (b->n == b->cap) {
        const size_t         cap = b->cap == 0 ? 1024 : 2 * b->cap;
        struct cached_loan **loans = reallocarray((void *)b->loans, cap, sizeof(void *));
        if (loans == NULL) return GZ_MEMORY;
        b->loans = loans;
        b->cap = cap;
    }
    const size_t at = index_of_loan(b, (*loan)->id);
    memmove((void *)&b->loans[at + 1], (void *)&b->loans[at], (b->n++ - at) * sizeof(void *));
    b->loans[at] = *loan;
    b->changes++;
    *loan = NULL;
    return GZ_OK;
}

/* --- loading changes from the database -------------------------------------------------------- */

/* The stored histories of up to BATCH_HISTORIES loans, which are calculated on all cores. */
struct history_batch {
    struct deadline_cache *b;
    int64_t                today;
    int                    days;
    size_t                 n;
    struct loaded_history {
        int64_t             loan_id, change_number;
        struct buf          json;
        /* The cached loan if it is of this very history, or else `made`. NULL: the loan is gone. */
        struct cached_loan *loan, *made;
        enum gz_err         outcome;
    } all[BATCH_HISTORIES];
};

static void history_batch_fini(struct history_batch *x)
{
    for (size_t i = 0; i < x->n; i++) {
        wiped_buf_fini(&x->all[i].json);
        cached_loan_free(&x->all[i].made);
    }
}

/* Reads a loan's database row. A damaged row leaves *m empty instead of failing, so that one loan
 * cannot hide all others. */
static enum gz_err read_loan_row_or_empty_if_corrupt(struct db *db, int64_t id, struct matter *m)
{
    const enum gz_err e = matter_get_id(db, id, m);
    if (e == GZ_CORRUPT) *m = (struct matter){0};
    return e == GZ_CORRUPT ? GZ_OK : e;
}

/* Gives a loan whose history is unreadable an empty outline, which holds only the loan's random
 * identifier. */
static enum gz_err give_empty_outline(struct db *db, struct cached_loan *h)
{
    struct matter m;
    TRY(read_loan_row_or_empty_if_corrupt(db, h->id, &m));
    h->outline = loan_history_new_cached();
    if (h->outline == NULL) return GZ_MEMORY;
    h->outline->id = pool_copy_string(&h->outline->pool, bytes_str(m.handle));
    return loan_history_check_out_of_memory(h->outline);
}

static enum gz_err add_history_to_batch(void *batch, const struct cached_loan_history *stored)
{
    struct history_batch  *x = batch;
    struct loaded_history *one = &x->all[x->n++];
    *one = (struct loaded_history){stored->loan_id, .change_number = stored->change_number};
    enum gz_err e = stored->has_refresh_failed ? GZ_CORRUPT : GZ_ERASED;
    if (stored->encrypted_history.n > 0)
        e = loan_text_decrypt(x->b->bank, x->b->db, stored->loan_id, CACHED_HISTORY_ABOUT,
                              stored->encrypted_history, &one->json);
    if (e == GZ_CORRUPT) wiped_buf_fini(&one->json);
    else if (e != GZ_OK) return e == GZ_ERASED ? GZ_OK : e;
    one->loan = find_cached_loan(x->b, stored->loan_id);
    if (one->loan != NULL && one->loan->change_number == stored->change_number) return GZ_OK;
    one->loan = one->made = malloc(sizeof *one->made);
    if (one->made == NULL) return GZ_MEMORY;
    *one->made = (struct cached_loan){stored->loan_id, stored->change_number,
                                      .has_failed = stored->has_refresh_failed, .is_stale = true};
    return GZ_OK;
}

static void calculate_loan_of_batch(void *batch, size_t, size_t i)
{
    struct history_batch  *x = batch;
    struct loaded_history *one = &x->all[i];
    if (one->loan != NULL)
        one->outcome = cached_loan_calculate(one->loan, buf_bytes(&one->json), x->today, x->days);
}

static enum gz_err calculate_and_cache_batch(struct history_batch *x)
{
    const struct parallel_work work = {x->n, x, .parallel_step = calculate_loan_of_batch};
    parallel_work_run(&work, x->n < BATCH_HISTORIES ? 1 : parallel_work_choose_thread_count(x->n));
    for (struct loaded_history *one = x->all; one < x->all + x->n; one++) {
        TRY(one->outcome);
        if (one->loan == NULL) remove_cached_loan(x->b, one->loan_id);
        if (one->made == NULL) continue;
        if (one->made->outline == NULL) TRY(give_empty_outline(x->b->db, one->made));
        TRY(put_loan_in_cache(x->b, &one->made));
    }
    return GZ_OK;
}

static enum gz_err foresee_history_keys(void *db, const struct cached_loan_history *stored)
{
    (void)!matter_get_id(db, stored->loan_id, &(struct matter){0});
    (void)!identity_rehearse_key(db, stored->loan_id);
    return GZ_OK;
}

static enum gz_err foresee_next_histories(void *ctx, size_t)
{
    const struct deadline_cache *b = ((struct history_batch *)ctx)->b;
    return cached_history_list_changed(b->db, b->history_log_position, BATCH_HISTORIES,
                                       foresee_history_keys, b->db);
}

static enum gz_err load_next_histories(void *ctx, size_t)
{
    const struct deadline_cache *b = ((struct history_batch *)ctx)->b;
    return cached_history_list_changed(b->db, b->history_log_position, BATCH_HISTORIES,
                                       add_history_to_batch, ctx);
}

/* Loads new and changed loan histories in batches. *has_more is set if until_ms passed before all
 * were loaded. */
static enum gz_err load_changed_loan_histories(struct deadline_cache *b, int64_t today,
                                               int64_t until_ms, bool *has_more)
{
    do {
        DEFER(key_gate_leave) struct key_gate         *gate = key_gate_enter(b->bank->gate);
        DEFER(history_batch_fini) struct history_batch x = {b, today,
                                                            .days = b->has_served ? DAYS_HELD : 1};
        TRY(db_read_many(b->db, 1, foresee_next_histories, load_next_histories, &x));
        TRY(calculate_and_cache_batch(&x));
        if (x.n > 0) b->history_log_position = x.all[x.n - 1].change_number;
        *has_more = x.n == BATCH_HISTORIES;
    } while (*has_more && clock_monotonic_ms() < until_ms);
    return GZ_OK;
}

static enum gz_err mark_cached_loan_stale(void *ctx, int64_t id)
{
    struct deadline_cache *b = ctx;
    struct cached_loan    *h = find_cached_loan(b, id);
    memo_cache_forget(&b->memos, id);
    if (h == NULL) return GZ_OK;
    h->is_stale = true;
    b->changes++;
    return GZ_OK;
}

/* Marks loans as stale if they may have been destroyed or moved to another branch, so that this
 * takes effect before their next screening. */
static enum gz_err mark_changed_loans_stale(struct deadline_cache *b)
{
    struct branch_record branch_records[LOAN_BRANCH_BATCH];
    TRY(loan_change_feed_visit_after(b->db, &b->loan_change_position, mark_cached_loan_stale, b));
    for (size_t n = LOAN_BRANCH_BATCH; n == LOAN_BRANCH_BATCH;) {
        TRY(list_contracts_and_corrections_after_id(b->db, b->branch_record_position,
                                                    branch_records, &n));
        for (size_t i = 0; i < n; i++) {
            TRY(mark_cached_loan_stale(b, branch_records[i].matter_id));
            b->branch_record_position = branch_records[i].id;
        }
    }
    return GZ_OK;
}

/* Reloads which bank branch the loan belongs to, since that decides who may see it; without a
 * branch, everyone may. If the contract is unreadable, the last known branch is kept. GZ_ERASED:
 * the loan was destroyed. */
static enum gz_err refresh_loan_branch(const struct deadline_cache *b, struct cached_loan *h)
{
    struct matter m;
    TRY(read_loan_row_or_empty_if_corrupt(b->db, h->id, &m));
    if (matter_is_erased(&m)) return GZ_ERASED;
    const enum gz_err e = loan_branch_of(b->bank, b->db, h->id, &h->lent_by);
    if (e != GZ_MISSING && e != GZ_CORRUPT) TRY(e);
    h->is_stale = false;
    return GZ_OK;
}

struct feed_reading {
    struct deadline_cache *b;
    int64_t                today, until_ms;
    bool                   has_more;
};

/* Every poll waits for the feeds under the lock, so they are asked together. */
static enum gz_err foresee_feeds(void *ctx, size_t)
{
    struct deadline_cache *b = ((struct feed_reading *)ctx)->b;
    struct branch_record   records[LOAN_BRANCH_BATCH];
    (void)!foresee_next_histories(&(struct history_batch){.b = b}, 0);
    (void)!mark_changed_loans_stale(b);
    (void)!list_contracts_and_corrections_after_id(b->db, b->branch_record_position, records,
                                                   &(size_t){0});
    return GZ_OK;
}

static enum gz_err read_feeds(void *ctx, size_t)
{
    struct feed_reading *r = ctx;
    TRY(load_changed_loan_histories(r->b, r->today, r->until_ms, &r->has_more));
    return mark_changed_loans_stale(r->b);
}

/* A load that began after the caller's arrival serves him too, so a queue of callers shares one
 * round trip to the database. */
static enum gz_err load_changes_unless_shared(struct feed_reading *r, uint64_t arrival)
{
    struct deadline_cache *b = r->b;
    const uint64_t         arrivals = b->arrivals;
    if (arrival <= b->loaded_arrivals) return GZ_OK;
    b->loaded_arrivals = 0; /* A failed or unfinished load serves nobody. */
    TRY(db_read_many(b->db, 1, foresee_feeds, read_feeds, r));
    if (!r->has_more) b->loaded_arrivals = arrivals;
    return GZ_OK;
}

struct outdated_loans {
    struct history_batch histories;
    size_t               n;
    struct cached_loan  *all[BATCH_HISTORIES];
};

static void outdated_loans_fini(struct outdated_loans *x)
{
    history_batch_fini(&x->histories);
}

static bool lacks_days(const struct cached_loan *h, const struct history_batch *x)
{
    return !cached_loan_has_day(h, x->today) || !cached_loan_has_day(h, x->today + x->days - 1);
}

static enum gz_err foresee_outdated_loan(void *ctx, size_t i)
{
    const struct outdated_loans *x = ctx;
    const struct cached_loan    *h = x->all[i];
    struct db                   *db = x->histories.b->db;
    if (lacks_days(h, &x->histories))
        (void)!cached_history_visit(db, h->id, foresee_history_keys, db);
    if (!h->is_stale) return GZ_OK;
    loan_branch_foresee(db, h->id);
    return matter_get_id(db, h->id, &(struct matter){0});
}

static enum gz_err read_outdated_loan(void *ctx, size_t i)
{
    struct outdated_loans *x = ctx;
    struct deadline_cache *b = x->histories.b;
    struct cached_loan    *h = x->all[i];
    enum gz_err            e = h->is_stale ? refresh_loan_branch(b, h) : GZ_OK;
    if (e == GZ_OK && lacks_days(h, &x->histories))
        e = cached_history_visit(b->db, h->id, add_history_to_batch, &x->histories);
    if (e != GZ_ERASED && e != GZ_MISSING) return e;
    remove_cached_loan(b, h->id);
    return GZ_OK;
}

/* Refreshes the next outdated loans before the index *end, and moves that index back. A loan whose
 * history has changed meanwhile is replaced, and then still lacks its branch. */
static enum gz_err refresh_next_outdated_loans(struct deadline_cache *b, int64_t today, int days,
                                               size_t *end)
{
    DEFER(outdated_loans_fini) struct outdated_loans x = {.histories = {b, today, .days = days}};
    while (*end > 0 && x.n < COUNT_OF(x.all)) {
        struct cached_loan *h = b->loans[--*end];
        if (h->is_stale || lacks_days(h, &x.histories)) x.all[x.n++] = h;
    }
    if (x.n == 0) return GZ_OK;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(b->bank->gate);
    TRY(db_read_many(b->db, x.n, foresee_outdated_loan, read_outdated_loan, &x));
    const uint64_t changes = b->changes;
    TRY(calculate_and_cache_batch(&x.histories));
    if (b->changes != changes) *end = b->n;
    return GZ_OK;
}

/* Takes the lock, also on failure. Loads changed loans from the database, then calculates each
 * loan's deadlines for `days` days from today. Stops after `ms`, and after an error; the next call
 * resumes there. */
static enum gz_err lock_and_refresh(struct deadline_cache *b, int64_t today, int days, int ms,
                                    bool *has_more)
{
    const uint64_t arrival = ++b->arrivals;
    pthread_mutex_lock(&b->lock);
    const int64_t       until_ms = clock_monotonic_ms() + ms;
    struct feed_reading reading = {b, today, until_ms, false};
    TRY(load_changes_unless_shared(&reading, arrival));
    *has_more = reading.has_more;
    if (!b->has_served) days = 1;
    if (b->last_refresh.changes == b->changes && b->last_refresh.first_day == today &&
        b->last_refresh.days >= days)
        return GZ_OK;
    b->last_refresh.days = 0;
    for (size_t end = b->n; end > 0;) {
        TRY(refresh_next_outdated_loans(b, today, days, &end));
        if (end == 0 || clock_monotonic_ms() < until_ms) continue;
        *has_more = true;
        return GZ_OK;
    }
    b->last_refresh = (struct last_full_deadline_cache_refresh){b->changes, today, days};
    b->has_served |= !*has_more;
    return GZ_OK;
}

enum gz_err deadline_cache_refresh(struct deadline_cache *b, struct date today, int ms,
                                   bool *has_more)
{
    DEFER(unlock_deadline_cache) pthread_mutex_t *held = &b->lock;
    TRY(lock_and_refresh(b, date_to_days(today), DAYS_HELD, ms, has_more));
    if (*has_more || b->last_refresh.days < DAYS_HELD) return GZ_OK;
    return memo_cache_refresh(&b->memos, b->bank, b->db, clock_monotonic_ms() + ms, has_more);
}

enum gz_err deadline_cache_version(struct deadline_cache *b, struct date today, uint64_t *out)
{
    DEFER(unlock_deadline_cache) pthread_mutex_t *held = &b->lock;
    bool                                          has_more;
    TRY(lock_and_refresh(b, date_to_days(today), 1, UNTIL_DONE_MS, &has_more));
    *out = b->changes;
    return GZ_OK;
}

static enum gz_err visit_cached_day(const struct cached_loan *h, const struct loan_history *history,
                                    int64_t day, listed_deadlines_visitor visit, void *ctx)
{
    const struct cached_deadlines_for_day *d = &h->days[day % DAYS_HELD];
    return visit(ctx, &(struct loan_deadlines_view){h->id, history, d->todo_rows, &h->lent_by,
                                                    d->calendar_rows, d->owed,
                                                    (const void *)d->figures.p});
}

enum gz_err deadline_cache_visit_history(int64_t loan_id, const struct loan_history *history,
                                         struct date today, listed_deadlines_visitor visit,
                                         void *ctx)
{
    DEFER(cached_loan_free) struct cached_loan *h = calloc(1, sizeof *h);
    if (h == NULL) return GZ_MEMORY;
    h->id = loan_id;
    TRY(cached_loan_calculate_day(h, history, date_to_days(today)));
    return visit_cached_day(h, history, date_to_days(today), visit, ctx);
}

enum gz_err deadline_cache_each_loan(struct deadline_cache *b, const struct permission_request *who,
                                     struct date today, listed_deadlines_visitor visit, void *ctx)
{
    DEFER(unlock_deadline_cache) pthread_mutex_t *held = &b->lock;
    const int64_t                                 day = date_to_days(today);
    bool                                          has_more;
    TRY(lock_and_refresh(b, day, 1, UNTIL_DONE_MS, &has_more));
    for (size_t i = 0; i < b->n; i++) {
        const struct cached_loan              *h = b->loans[i];
        const struct cached_deadlines_for_day *d = &h->days[day % DAYS_HELD];
        if (d->todo_rows.n + d->calendar_rows.n == 0 && !h->has_undated_task && !d->has_refund)
            continue;
        if (who == NULL || loan_branch_is_in_user_scope(who, &h->lent_by))
            TRY(visit_cached_day(h, h->outline, day, visit, ctx));
    }
    return GZ_OK;
}

const struct suit_figures *find_suit_figures_in_loan(const struct loan_deadlines_view *loan,
                                                     const char                       *suit)
{
    static const struct suit_figures none;
    for (size_t i = 0; loan->figures != NULL && i < loan->history->suits.n; i++)
        if (strcmp(loan->history->suits.all[i].reference, suit) == 0) return &loan->figures[i];
    return &none;
}

enum gz_err deadline_cache_visit_loan(struct deadline_cache *b, struct date today, int64_t loan_id,
                                      listed_deadlines_visitor visit, void *ctx)
{
    DEFER(unlock_deadline_cache) pthread_mutex_t *held = &b->lock;
    const int64_t                                 day = date_to_days(today);
    pthread_mutex_lock(held);
    const struct cached_loan *h = find_cached_loan(b, loan_id);
    if (h == NULL || !cached_loan_has_day(h, day)) return GZ_MISSING;
    return visit_cached_day(h, h->outline, day, visit, ctx);
}

static enum gz_err copy_debt(void *debt, const struct loan_deadlines_view *loan)
{
    *(struct optional_amount *)debt = loan->owed;
    return GZ_OK;
}

struct optional_amount deadline_cache_loan_debt(struct deadline_cache *b, struct date today,
                                                int64_t loan_id)
{
    struct optional_amount debt = {0};
    (void)!deadline_cache_visit_loan(b, today, loan_id, copy_debt, &debt);
    return debt;
}

enum gz_err deadline_cache_each_suit(struct deadline_cache *b, const struct permission_request *who,
                                     struct date today, suit_report_item_visitor visit, void *ctx)
{
    DEFER(unlock_deadline_cache) pthread_mutex_t *held = &b->lock;
    const int64_t                                 day = date_to_days(today);
    bool                                          has_more;
    TRY(lock_and_refresh(b, day, 1, UNTIL_DONE_MS, &has_more));
    for (size_t i = 0; i < b->n; i++) {
        const struct cached_loan  *h = b->loans[i];
        const struct buf          *kept = &h->days[day % DAYS_HELD].figures;
        const struct suit_figures *all = (const void *)kept->p;
        if (kept->n == 0 || (who != NULL && !loan_branch_is_in_user_scope(who, &h->lent_by)))
            continue;
        for (size_t k = 0; k < kept->n / sizeof *all; k++) {
            struct suit_report_figures_with_history m = {h->outline, &h->outline->suits.all[k],
                                                         &h->lent_by, .figures = &all[k]};
            m.enforcement_row_json = json_string_value(
                json_object_get(h->days[day % DAYS_HELD].enforcements, m.suit->reference));
            m.calendar_rows = &h->days[day % DAYS_HELD].calendar_rows;
            if (all[k].filed_day != 0) TRY(visit(ctx, &m));
        }
    }
    return GZ_OK;
}

enum gz_err deadline_cache_each_unsued(struct deadline_cache           *b,
                                       const struct permission_request *who, struct date today,
                                       suit_report_item_visitor visit, void *ctx)
{
    static const struct suit_figures              none;
    DEFER(unlock_deadline_cache) pthread_mutex_t *held = &b->lock;
    bool                                          has_more;
    TRY(lock_and_refresh(b, date_to_days(today), 1, UNTIL_DONE_MS, &has_more));
    for (size_t i = 0; i < b->n; i++) {
        const struct cached_loan *h = b->loans[i];
        bool has_cash = h->outline->unsued_receipts.n + h->outline->unsued_falls.n > 0;
        POOL_EACH(remark, h->outline->remarks)
            has_cash |= remark->kind == EVENT_PAID && remark->suit.n == 0;
        if (!has_cash || (who != NULL && !loan_branch_is_in_user_scope(who, &h->lent_by))) continue;
        const struct suit_in_history *empty = loan_history_suit_by_reference(h->outline, "");
        TRY(visit(ctx, &(struct suit_report_figures_with_history){h->outline, empty, &h->lent_by,
                                                                  .figures = &none}));
    }
    return GZ_OK;
}

/* Finds a loan's branch, from the database if necessary: a settlement may be offered on a loan that
 * is not in the cache yet. GZ_MISSING: the loan was destroyed. */
static enum gz_err find_loan_branch(const struct deadline_cache *b, int64_t id,
                                    struct loan_branch *out)
{
    const struct cached_loan *h = find_cached_loan(b, id);
    if (h == NULL || h->is_stale) return loan_branch_of(b->bank, b->db, id, out);
    *out = h->lent_by;
    return GZ_OK;
}

enum gz_err deadline_cache_each_memos(struct deadline_cache           *b,
                                      const struct permission_request *who,
                                      cached_memos_visitor visit, void *ctx)
{
    DEFER(unlock_deadline_cache) pthread_mutex_t *held = &b->lock;
    bool                                          has_more;
    pthread_mutex_lock(held);
    TRY(mark_changed_loans_stale(b));
    TRY(memo_cache_refresh(&b->memos, b->bank, b->db, INT64_MAX, &has_more));
    POOL_EACH(memos, b->memos) {
        struct loan_branch lent_by;
        if (memos->text == NULL) continue;
        const enum gz_err e = find_loan_branch(b, memos->loan_id, &lent_by);
        if (e == GZ_MISSING || e == GZ_ERASED || e == GZ_CORRUPT) continue;
        TRY(e);
        if (loan_branch_is_in_user_scope(who, &lent_by)) TRY(visit(ctx, memos));
    }
    return GZ_OK;
}

static void unlock_settlements(pthread_rwlock_t **lock)
{
    pthread_rwlock_unlock(*lock);
}

static enum gz_err refresh_settlements(struct deadline_cache *b)
{
    const struct date today = date_in_beijing(clock_now());
    bool              is_current;
    TRY(settlement_cache_is_current(&b->settlements, b->db, today, &is_current));
    if (is_current) return GZ_OK;
    DEFER(unlock_settlements) pthread_rwlock_t *held = &b->settlements_lock;
    pthread_rwlock_wrlock(held);
    return settlement_cache_refresh(&b->settlements, b->bank, b->db, today);
}

struct chosen_settlement {
    const struct repayment_settlement *settlement;
    struct loan_branch                 lent_by;
};

/* Fills *out with struct chosen_settlement. On success, the caller holds the read lock. */
static enum gz_err choose_and_lock_settlements(struct deadline_cache           *b,
                                               const struct permission_request *who, int64_t since,
                                               struct buf *out)
{
    DEFER(unlock_deadline_cache) pthread_mutex_t *held = &b->lock;
    pthread_mutex_lock(held);
    TRY(mark_changed_loans_stale(b));
    TRY(refresh_settlements(b));
    POOL_EACH(one, b->settlements) {
        struct chosen_settlement chosen = {.settlement = &one->settlement};
        if (one->ended_day < since) continue;
        const enum gz_err e = find_loan_branch(b, one->settlement.loan_id, &chosen.lent_by);
        if (e == GZ_MISSING || e == GZ_ERASED || e == GZ_CORRUPT) continue;
        TRY(e);
        if (loan_branch_is_in_user_scope(who, &chosen.lent_by))
            TRY(buf_add(out, (struct bytes){(const uint8_t *)&chosen, sizeof chosen}));
    }
    pthread_rwlock_rdlock(&b->settlements_lock);
    return GZ_OK;
}

enum gz_err deadline_cache_each_settlement(struct deadline_cache           *b,
                                           const struct permission_request *who, int64_t since,
                                           listed_settlement_visitor visit, void *ctx)
{
    DEFER(buf_fini) struct buf chosen = {0};
    TRY(choose_and_lock_settlements(b, who, since, &chosen));
    DEFER(unlock_settlements) pthread_rwlock_t *held = &b->settlements_lock;
    const struct chosen_settlement             *all = (const void *)chosen.p;
    for (size_t i = 0; i < chosen.n / sizeof *all; i++)
        TRY(visit(ctx, all[i].settlement, &all[i].lent_by));
    return GZ_OK;
}

enum gz_err deadline_cache_debts_json(struct deadline_cache *b, struct date today, json_t **out)
{
    DEFER(unlock_deadline_cache) pthread_mutex_t *held = &b->lock;
    DEFER(json_unref) json_t                     *all = json_object();
    const int64_t                                 day = date_to_days(today);
    bool                                          has_more;
    TRY(lock_and_refresh(b, day, 1, DEBTS_WAIT_MS, &has_more));
    for (size_t i = 0; i < b->n; i++) {
        json_t *debts = b->loans[i]->days[day % DAYS_HELD].debts;
        char    id[24];
        if (debts == NULL || !cached_loan_has_day(b->loans[i], day)) continue;
        (void)snprintf(id, sizeof id, "%lld", (long long)b->loans[i]->id);
        if (json_object_set_nocheck(all, id, debts) != 0) return GZ_MEMORY;
    }
    *out = json_incref(all);
    return all == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err deadline_cache_copy_suit_stage_facts(struct deadline_cache *b, struct date today,
                                                 uint64_t                         version,
                                                 struct stage_facts_of_all_suits *out)
{
    DEFER(unlock_deadline_cache) pthread_mutex_t *held = &b->lock;
    const int64_t                                 day = date_to_days(today);
    bool                                          has_more;
    TRY(lock_and_refresh(b, day, 1, DEBTS_WAIT_MS, &has_more));
    if (!has_more && version == b->changes + 1) return GZ_OK;
    for (size_t i = 0; i < b->n; i++)
        if (cached_loan_has_day(b->loans[i], day))
            TRY(buf_add(&out->all, buf_bytes(&b->loans[i]->days[day % DAYS_HELD].stage_inputs)));
    out->version = has_more ? 0 : b->changes + 1;
    out->day = today;
    return GZ_OK;
}
