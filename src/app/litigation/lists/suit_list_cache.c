#include "app/litigation/lists/suit_list_cache.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/lists/draft_review_queue.h"
#include "app/litigation/lists/filed_case_list_row.h"
#include "app/litigation/lists/lacking_cache.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/loan/loan_access_scope.h"
#include "host/host.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "store/db/db_bulk.h"
#include "store/evidence/identity.h"
#include "store/evidence/matter.h"
#include "store/litigation/bank_sync_state_with_court.h"
#include "store/litigation/filing.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/loan_change_feed.h"
#include "store/litigation/motion_row.h"
#include "host/json_type_conversions.h"

enum loan_screening_verdict {
    VERDICT_NONE,
    VERDICT_READY,
    VERDICT_ATTENTION,
    VERDICT_BLOCKED,
    VERDICTS_N
};
static const char *const result_names[VERDICTS_N] = {"", "ready", "attention", "stop"};

/* The branch that a row belongs to, for access checks. */
struct owner_branch_of_list_row {
    bool               is_known; /* false: the loan was destroyed, or cannot be read */
    struct loan_branch lent_by;
};
struct loan_list_row {
    int64_t                     matter_id;
    uint64_t                    log_position;
    /* The loan's earliest limitation or guarantee deadline, in days since 1970; INT64_MAX:
     * unknown. */
    int64_t                     first_expiry_day;
    enum loan_screening_verdict verdict;
    bool         is_sued, is_stale; /* is_stale: the loan's branch has to be looked up again. */
    struct money total;
    char        *row_json; /* the row's JSON fields; NULL: nothing to list */
    char         id[ENTRY_MATTER_SIZE + 1];
    struct owner_branch_of_list_row owner;
};
struct suit_list_row {
    /* True if the cached suit has to be rebuilt, and its branch looked up again. */
    bool                            is_stale;
    struct cached_suit              cached;
    struct owner_branch_of_list_row owner;
};

struct suit_list_cache {
    const struct bank *bank;
    _Atomic size_t     screening_backlog;
    pthread_mutex_t    poll_lock; /* held by the one poll that refreshes the cache */
    _Atomic uint64_t   arrivals;  /* counts the callers that want current data */
    pthread_mutex_t    lock;      /* guards all fields below */
    struct db         *db;
    uint64_t           loaded_arrivals; /* So many had arrived when the last load began. */

    /* Whether the initial load from the database is done. */
    bool       is_loaded;
    uint64_t   overview_log_position; /* The position reached in the log of changed loan and suit
                                         summaries. */
    int64_t    loan_change_position, branch_record_position;
    struct buf rules_text; /* the courts' filing rules, unparsed */
    json_t    *rules;

    struct stage_facts_of_all_suits stage_inputs;
    struct lacking_cache            lacking;

    bool                   has_stale, is_unsorted;
    size_t                 loans_n, loans_cap;
    struct loan_list_row  *loans; /* sorted by the loans' database IDs (matter_id) */
    /* Pointers to all cached loans, sorted by their earliest limitation or guarantee deadline. */
    struct loan_list_row **by_first_expiry;
    size_t                 suits_n;
    struct suit_list_row **suits; /* indexed by suit id; NULL for an unused id */
    /* A counter that grows with each change to a listed suit. Clients use it to fetch only
     * changes. Polls read it without the lock. */
    _Atomic uint64_t       suit_change_count;
    uint64_t               load_count;
    /* Clients poll for changed suits by sending the change counter of their last fetch. A client
     * whose counter is below this value needs the full list. */
    uint64_t               full_reload_stamp;
};

enum gz_err suit_list_cache_new(const struct bank *bank, struct suit_list_cache **out)
{
    DEFER(suit_list_cache_free) struct suit_list_cache *b = calloc(1, sizeof *b);
    uint8_t                                             run[8];
    if (b == NULL) return GZ_MEMORY;
    b->bank = bank;
    (void)pthread_mutex_init(&b->poll_lock, NULL);
    (void)pthread_mutex_init(&b->lock, NULL);
    /* Start the change counter at a random value, so that a client's value from before a restart is
     * not mistaken for a current one. */
    random_bytes(run, sizeof run);
    b->suit_change_count = b->full_reload_stamp = (read_be64(run) >> 2) + 1;
    TRY(db_session_open(bank->pool, &b->db));
    *out = b;
    b = NULL;
    return GZ_OK;
}

void suit_list_cache_free(struct suit_list_cache **cache)
{
    struct suit_list_cache *b = *cache;
    if (b == NULL) return;
    for (size_t i = 0; i < b->loans_n; i++) json_text_wipe_and_free(&b->loans[i].row_json);
    for (size_t i = 0; i < b->suits_n; i++) {
        if (b->suits[i] != NULL) cached_suit_fini(&b->suits[i]->cached);
        free(b->suits[i]);
    }
    (void)pthread_mutex_destroy(&b->poll_lock);
    (void)pthread_mutex_destroy(&b->lock);
    db_close(&b->db);
    buf_fini(&b->rules_text);
    buf_fini(&b->lacking.rows);
    buf_fini(&b->stage_inputs.all);
    json_decref(b->rules);
    free(b->loans);
    free((void *)b->by_first_expiry);
    free((void *)b->suits);
    free(b);
    *cache = NULL;
}

void suit_list_cache_set_unscreened_count(struct suit_list_cache *b, size_t loans_n)
{
    atomic_store(&b->screening_backlog, loans_n);
}

size_t suit_list_cache_unscreened_count(const struct suit_list_cache *b)
{
    return atomic_load(&b->screening_backlog);
}

static void unlock_list_cache(pthread_mutex_t **lock)
{
    pthread_mutex_unlock(*lock);
}

/* --- caching loans ---------------------------------------------------------------------------- */

/* Appends a loan's row to the cached list, or marks the loan as removed if `row` is NULL.
 * sort_and_deduplicate_loans later drops the loan's previous row. */
static enum gz_err append_listed_loan(struct suit_list_cache *b, const struct cached_list_entry *o,
                                      const json_t *row)
{
    if (b->loans_n == b->loans_cap) {
        const size_t          cap = b->loans_cap == 0 ? 1024 : 2 * b->loans_cap;
        struct loan_list_row *loans = reallocarray(b->loans, cap, sizeof *loans);
        if (loans == NULL) return GZ_MEMORY;
        b->loans = loans;
        b->loans_cap = cap;
    }
    b->is_unsorted = b->has_stale = true;
    const struct date    ends = json_member_date(json_object_get(row, "expiry"), "on");
    struct loan_list_row l = {.matter_id = o->matter_id,
                              .log_position = o->change_number,
                              .first_expiry_day = ends.year == 0 ? INT64_MAX : date_to_days(ends),
                              .is_stale = true,
                              .row_json = row == NULL ? NULL : json_dump_without_braces(row)};
    if (row != NULL && l.row_json == NULL) return GZ_MEMORY;
    (void)snprintf(l.id, sizeof l.id, "%s", json_member_str(row, "id"));
    for (int i = VERDICT_READY; i < VERDICTS_N; i++)
        if (strcmp(json_member_str(row, "result"), result_names[i]) == 0) l.verdict = i;
    (void)(money_decode(json_member_bytes(row, "total"), &l.total) == GZ_OK);
    b->loans[b->loans_n++] = l;
    return GZ_OK;
}

static int compare_loans_by_matter_id(const void *a, const void *b)
{
    const struct loan_list_row *x = a, *y = b;
    return x->matter_id < y->matter_id ? -1 : x->matter_id > y->matter_id;
}

static int compare_by_matter_and_log_position(const void *a, const void *b)
{
    const struct loan_list_row *x = a, *y = b;
    const int                   order = compare_loans_by_matter_id(x, y);
    return order != 0                          ? order
           : x->log_position < y->log_position ? -1
                                               : x->log_position > y->log_position;
}

static int compare_loans_by_first_expiry(const void *a, const void *b)
{
    const struct loan_list_row *x = *(struct loan_list_row *const *)a;
    const struct loan_list_row *y = *(struct loan_list_row *const *)b;
    return x->first_expiry_day != y->first_expiry_day
               ? (x->first_expiry_day < y->first_expiry_day ? -1 : 1)
               : compare_loans_by_matter_id(x, y);
}

/* Sorts the cached loans by id, keeping only the newest row of each, and rebuilds the index by
 * expiry date. */
static enum gz_err sort_and_deduplicate_loans(struct suit_list_cache *b)
{
    size_t kept = 0;
    qsort(b->loans, b->loans_n, sizeof *b->loans, compare_by_matter_and_log_position);
    for (size_t i = 0; i < b->loans_n; i++) {
        struct loan_list_row *l = &b->loans[i];
        const bool            is_last = i + 1 == b->loans_n || l[1].matter_id != l->matter_id;
        if (is_last && l->row_json != NULL) b->loans[kept++] = *l;
        else json_text_wipe_and_free(&l->row_json);
    }
    b->loans_n = kept;
    struct loan_list_row **list =
        reallocarray((void *)b->by_first_expiry, kept + 1, sizeof(void *));
    if (list == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < kept; i++) list[i] = &b->loans[i];
    qsort((void *)list, kept, sizeof(void *), compare_loans_by_first_expiry);
    b->by_first_expiry = list;
    b->is_unsorted = false;
    return GZ_OK;
}

static struct loan_list_row *find_cached_loan_row(const struct suit_list_cache *b, int64_t loan_id)
{
    const struct loan_list_row key = {.matter_id = loan_id};
    return b->loans_n == 0
               ? NULL
               : bsearch(&key, b->loans, b->loans_n, sizeof key, compare_loans_by_matter_id);
}

/* --- caching suits ---------------------------------------------------------------------------- */

/* Returns the cached suit with this id, creating it if necessary, and marks it as stale. */
static enum gz_err mark_suit_stale(struct suit_list_cache *b, int64_t id, struct cached_suit **out)
{
    if (id <= 0) return GZ_CORRUPT;
    const size_t at = (size_t)id;
    if (at >= b->suits_n) {
        struct suit_list_row **suits = reallocarray((void *)b->suits, at + 1, sizeof(void *));
        if (suits == NULL) return GZ_MEMORY;
        while (b->suits_n <= at) suits[b->suits_n++] = NULL;
        b->suits = suits;
    }
    if (b->suits[at] == NULL) b->suits[at] = calloc(1, sizeof(struct suit_list_row));
    if (b->suits[at] == NULL) return GZ_MEMORY;
    b->suits[at]->is_stale = b->has_stale = true;
    *out = &b->suits[at]->cached;
    return GZ_OK;
}

static enum gz_err update_suit_metadata(void *ctx, const struct suit_metadata *metadata)
{
    struct cached_suit *s;
    TRY(mark_suit_stale(ctx, metadata->id, &s));
    return cached_suit_set_metadata(s, metadata);
}

/* --- loading changes from the database -------------------------------------------------------- */

static void drop_members_of_earlier_releases(json_t *summary)
{
    json_object_del(summary, "lender");
    json_object_del(summary, "sheet_days");
}

/* Caches a changed list summary of a loan or suit. If the summary cannot be decrypted, as for a
 * destroyed loan, its row is taken off the list. */
static enum gz_err load_list_summary_into_cache(void *ctx, const struct cached_list_entry *o)
{
    struct suit_list_cache *b = ctx;
    struct cached_suit     *s;
    json_t                 *opened = NULL;
    const enum gz_err       e = o->encrypted_entry.n == 0
                                    ? GZ_ERASED
                                    : list_summary_decrypt(b->bank, b->db, o, &opened, NULL);
    if (e != GZ_OK && e != GZ_ERASED && e != GZ_CORRUPT) return e;
    DEFER(json_unref) json_t *row = e == GZ_OK ? opened : NULL;
    drop_members_of_earlier_releases(row);
    if (o->suit_id == 0) TRY(append_listed_loan(b, o, row));
    else {
        TRY(mark_suit_stale(b, o->suit_id, &s));
        TRY(cached_suit_set_list_summary(s, row));
    }
    b->overview_log_position = o->change_number;
    return GZ_OK;
}

static enum gz_err foresee_summary_keys(void *db, const struct cached_list_entry *o)
{
    (void)!matter_get_id(db, o->matter_id, &(struct matter){0});
    (void)!identity_rehearse_key(db, o->matter_id);
    return GZ_OK;
}

static enum gz_err foresee_next_summaries(void *ctx, size_t)
{
    const struct suit_list_cache *b = ctx;
    return list_cache_visit_changed_entries(b->db, b->overview_log_position, foresee_summary_keys,
                                            b->db);
}

static enum gz_err load_next_summaries(void *ctx, size_t)
{
    struct suit_list_cache *b = ctx;
    return list_cache_visit_changed_entries(b->db, b->overview_log_position,
                                            load_list_summary_into_cache, b);
}

static enum gz_err load_changed_list_summaries(struct suit_list_cache *b)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(b->bank->gate);
    for (uint64_t before = UINT64_MAX; before != b->overview_log_position;) {
        before = b->overview_log_position;
        TRY(db_read_many(b->db, 1, foresee_next_summaries, load_next_summaries, b));
    }
    return b->is_unsorted ? sort_and_deduplicate_loans(b) : GZ_OK;
}

static enum gz_err mark_loan_and_suits_stale(void *ctx, int64_t matter_id)
{
    struct suit_list_cache *b = ctx;
    struct loan_list_row   *l = find_cached_loan_row(b, matter_id);
    if (l != NULL) l->is_stale = b->has_stale = true;
    return suit_list_metadata_of_loan(b->db, matter_id, update_suit_metadata, b);
}

/* Marks a cached loan for reloading if a new contract or correction may have moved it to another
 * sub-branch, so that access rights change at once. */
static enum gz_err mark_loans_stale_on_branch_change(struct suit_list_cache *b)
{
    struct branch_record branch_records[LOAN_BRANCH_BATCH];
    for (size_t n = LOAN_BRANCH_BATCH; n == LOAN_BRANCH_BATCH;) {
        TRY(list_contracts_and_corrections_after_id(b->db, b->branch_record_position,
                                                    branch_records, &n));
        for (size_t i = 0; i < n; i++) {
            TRY(mark_loan_and_suits_stale(b, branch_records[i].matter_id));
            b->branch_record_position = branch_records[i].id;
        }
    }
    return GZ_OK;
}

/* Fills the cache for the first time. The positions in the database's change logs are read before
 * the data, so that a concurrent change is loaded twice rather than missed. */
static enum gz_err fill_suit_list_cache_initially(struct suit_list_cache *b)
{
    TRY(loan_change_feed_last_position(b->db, &b->loan_change_position));
    TRY(newest_contract_or_correction_id(b->db, &b->branch_record_position));
    TRY(suit_list_metadata(b->db, update_suit_metadata, b));
    b->is_loaded = true;
    return GZ_OK;
}

/* Reloads the filing rules that the courts publish, if they have changed. All cached suits then
 * become stale, because their list rows show labels from those rules. */
static enum gz_err reload_court_rules(struct suit_list_cache *b)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    json_t                                              *rules = NULL;
    TRY(court_sync_state_get(b->db, &feed));
    if (b->rules != NULL && bytes_eq(buf_bytes(&feed.court_rules), buf_bytes(&b->rules_text)))
        return GZ_OK;
    TRY(court_filing_rules_read(b->db, &rules));
    json_decref(b->rules);
    b->rules = rules;
    for (size_t i = 0; i < b->suits_n; i++)
        if (b->suits[i] != NULL) b->suits[i]->is_stale = b->has_stale = true;
    b->rules_text.n = 0;
    return buf_add(&b->rules_text, buf_bytes(&feed.court_rules));
}

static enum gz_err find_owner_branch_of_list_row(const struct suit_list_cache *b, int64_t loan_id,
                                                 struct owner_branch_of_list_row *out)
{
    struct owner_branch_of_list_row owner = {0};
    const enum gz_err               e = loan_branch_of(b->bank, b->db, loan_id, &owner.lent_by);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    owner.is_known = e == GZ_OK;
    *out = owner;
    return GZ_OK;
}

static bool is_same_owner_branch(const struct owner_branch_of_list_row *a,
                                 const struct owner_branch_of_list_row *b)
{
    return a->is_known == b->is_known && strcmp(a->lent_by.lender, b->lent_by.lender) == 0 &&
           strcmp(a->lent_by.sub_branch, b->lent_by.sub_branch) == 0;
}

/* Updates the suit's stage from the facts last copied from the deadline cache, and returns whether
 * the stage has changed. */
static bool refresh_suit_stage(const struct suit_list_cache *b, struct cached_suit *s)
{
    const struct facts_determining_suit_stage *all = (const void *)b->stage_inputs.all.p;
    const size_t                               n = b->stage_inputs.all.n / sizeof *all;
    size_t                                     at = 0;
    for (size_t end = n; at < end;) {
        const size_t middle = at + (end - at) / 2;
        if (all[middle].loan_id < s->loan_id) at = middle + 1;
        else end = middle;
    }
    for (; at < n && all[at].loan_id == s->loan_id; at++)
        if (strcmp(all[at].reference, s->reference) == 0)
            return cached_suit_update_stage(s, &all[at].facts, b->stage_inputs.day);
    return cached_suit_update_stage(s, NULL, b->stage_inputs.day);
}

/* Rebuilds a stale cached suit. If the suit has moved to another branch, all clients are told to
 * reload the full list, because a removal notice would reveal the suit to users without access. */
static enum gz_err rebuild_listed_suit(struct suit_list_cache *b, struct suit_list_row *s)
{
    struct owner_branch_of_list_row owner;
    const bool                      was_listed = s->cached.last_change_count != 0;
    bool                            differs = false;
    TRY(find_owner_branch_of_list_row(b, s->cached.metadata.matter_id, &owner));
    TRY(cached_suit_rebuild(&s->cached, b->db, b->rules, &differs));
    differs |= refresh_suit_stage(b, &s->cached) && s->cached.filings_row_json != NULL;
    if (differs) s->cached.last_change_count = ++b->suit_change_count;
    if (was_listed && !is_same_owner_branch(&owner, &s->owner))
        b->full_reload_stamp = ++b->suit_change_count;
    s->owner = owner;
    s->cached.lent_by = &s->owner.lent_by;
    s->is_stale = false;
    return GZ_OK;
}

static bool is_drafted_and_not_dropped(const struct cached_suit *s)
{
    return s->metadata.state != SUIT_DRAFTING && s->metadata.state != SUIT_DROPPED;
}

/* Some neighbouring suits, whose stale rows are rebuilt together. */
struct suit_range {
    struct suit_list_cache *cache;
    struct suit_list_row  **rows;
};

static enum gz_err foresee_filing_todos(void *db, const struct filing *f)
{
    (void)!filing_todo_list(db, f->id, NULL, NULL);
    return GZ_OK;
}

static enum gz_err foresee_stale_suit(void *ctx, size_t i)
{
    const struct suit_range *r = ctx;
    if (r->rows[i] == NULL || !r->rows[i]->is_stale) return GZ_OK;
    const struct suit_metadata *s = &r->rows[i]->cached.metadata;
    DEFER(buf_fini) struct buf  motions = {0};
    (void)!motion_heads_of_suit(r->cache->db, s->id, &motions);
    loan_branch_foresee(r->cache->db, s->matter_id);
    return filing_list_of_suit(r->cache->db, s->id, foresee_filing_todos, r->cache->db);
}

static enum gz_err rebuild_suit_if_stale(void *ctx, size_t i)
{
    const struct suit_range *r = ctx;
    return r->rows[i] != NULL && r->rows[i]->is_stale ? rebuild_listed_suit(r->cache, r->rows[i])
                                                      : GZ_OK;
}

struct loan_range {
    struct suit_list_cache *cache;
    struct loan_list_row   *rows;
};

static enum gz_err foresee_stale_loan(void *ctx, size_t i)
{
    const struct loan_range *r = ctx;
    if (r->rows[i].is_stale) loan_branch_foresee(r->cache->db, r->rows[i].matter_id);
    return GZ_OK;
}

static enum gz_err rebuild_loan_if_stale(void *ctx, size_t i)
{
    const struct loan_range *r = ctx;
    struct loan_list_row    *l = &r->rows[i];
    if (l->is_stale) TRY(find_owner_branch_of_list_row(r->cache, l->matter_id, &l->owner));
    l->is_stale = false;
    return GZ_OK;
}

/* The mark depends on other loans, so no stored summary has it. */
static void mark_suit_if_lacking(const struct suit_list_cache *b, struct cached_suit *s)
{
    const struct sheet_presence *p = lacking_cache_find(&b->lacking, s->loan_id);
    const bool                   is_lacking = p != NULL && p->undecided_suit_id == s->metadata.id;
    s->derived.task_facts.lacking_since = is_lacking ? date_of_days(p->file_day) : (struct date){0};
    s->review.review_reasons &= ~(unsigned)REVIEW_LEFT_OUT;
    if (is_lacking) s->review.review_reasons |= REVIEW_LEFT_OUT;
}

static enum gz_err rebuild_stale_rows(struct suit_list_cache *b)
{
    enum { TOGETHER = 200 };
    for (size_t i = 0; i < b->loans_n; i++) {
        if (b->loans[i].is_stale)
            TRY(db_read_many(b->db, b->loans_n - i < TOGETHER ? b->loans_n - i : TOGETHER,
                             foresee_stale_loan, rebuild_loan_if_stale,
                             &(struct loan_range){b, &b->loans[i]}));
        b->loans[i].is_sued = false;
    }
    for (size_t i = 0; i < b->suits_n; i++) {
        struct suit_list_row *s = b->suits[i];
        if (s == NULL) continue;
        if (s->is_stale)
            TRY(db_read_many(b->db, b->suits_n - i < TOGETHER ? b->suits_n - i : TOGETHER,
                             foresee_stale_suit, rebuild_suit_if_stale,
                             &(struct suit_range){b, &b->suits[i]}));
        struct loan_list_row *l = find_cached_loan_row(b, s->cached.metadata.matter_id);
        if (l != NULL && is_drafted_and_not_dropped(&s->cached)) l->is_sued = true;
        mark_suit_if_lacking(b, &s->cached);
    }
    b->has_stale = false;
    b->load_count++;
    return GZ_OK;
}

/* Loads all changes from the database into the cache. Each suit's summary is read before the suit
 * itself, so that no summary is cached without its suit. After an error, the next call resumes
 * where this call stopped. */
static enum gz_err read_changes(void *ctx, size_t)
{
    struct suit_list_cache *b = ctx;
    const uint64_t          before = b->overview_log_position;
    TRY(load_changed_list_summaries(b));
    /* The last summaries may be newer than the prefetched changes of their suits. */
    if (before != b->overview_log_position) db_discard_prefetched(b->db);
    if (!b->is_loaded) TRY(fill_suit_list_cache_initially(b));
    TRY(loan_change_feed_visit_after(b->db, &b->loan_change_position, mark_loan_and_suits_stale,
                                     b));
    TRY(mark_loans_stale_on_branch_change(b));
    TRY(reload_court_rules(b));
    TRY(lacking_cache_refresh(&b->lacking, b->db, b->screening_backlog, &b->has_stale));
    return b->has_stale ? rebuild_stale_rows(b) : GZ_OK;
}

/* Every poll waits for this under the lock, so the feeds are asked together. In the dry run, each
 * call ends at its first query. */
static enum gz_err foresee_changes(void *ctx, size_t)
{
    struct suit_list_cache *b = ctx;
    (void)!load_next_summaries(b, 0);
    (void)!loan_change_feed_visit_after(b->db, &b->loan_change_position, mark_loan_and_suits_stale,
                                        b);
    (void)!mark_loans_stale_on_branch_change(b);
    (void)!reload_court_rules(b);
    (void)!sheet_presence_version(b->db, &(uint64_t){0});
    return GZ_OK;
}

/* Takes the lock, also on failure, and loads the changes. A load that began after the caller's
 * arrival serves him too, so a queue of callers shares one round trip to the database. */
static enum gz_err lock_and_load_changes(struct suit_list_cache *b)
{
    const uint64_t arrival = ++b->arrivals;
    pthread_mutex_lock(&b->lock);
    if (arrival <= b->loaded_arrivals) return GZ_OK;
    const uint64_t arrivals = b->arrivals;
    b->loaded_arrivals = 0; /* A failed load leaves the rows half updated, and serves nobody. */
    TRY(db_read_many(b->db, 1, foresee_changes, read_changes, b));
    b->loaded_arrivals = arrivals;
    return GZ_OK;
}

enum gz_err suit_list_cache_refresh(struct suit_list_cache *b)
{
    DEFER(unlock_list_cache) pthread_mutex_t *held = &b->lock;
    return lock_and_load_changes(b);
}

static uint64_t change_counter_of_cached_stage_facts(struct suit_list_cache *b, struct date today)
{
    DEFER(unlock_list_cache) pthread_mutex_t *held = &b->lock;
    pthread_mutex_lock(held);
    return memcmp(&b->stage_inputs.day, &today, sizeof today) == 0 ? b->stage_inputs.version : 0;
}

/* The suits' stages are calculated without holding the cache's lock. If two threads race, outdated
 * stages may be stored, and the next call corrects them. */
enum gz_err suit_list_cache_update_suit_stages(struct suit_list_cache *b,
                                               struct deadline_cache *deadlines, struct date today)
{
    struct stage_facts_of_all_suits made = {0};
    const enum gz_err               e = deadline_cache_copy_suit_stage_facts(
        deadlines, today, change_counter_of_cached_stage_facts(b, today), &made);
    if (e != GZ_OK) buf_fini(&made.all);
    if (e != GZ_OK || made.day.year == 0) return e;
    DEFER(unlock_list_cache) pthread_mutex_t *held = &b->lock;
    pthread_mutex_lock(held);
    buf_fini(&b->stage_inputs.all);
    b->stage_inputs = made;
    for (size_t i = 0; i < b->suits_n; i++) {
        struct suit_list_row *s = b->suits[i];
        if (s != NULL && !s->is_stale && refresh_suit_stage(b, &s->cached) &&
            s->cached.filings_row_json != NULL)
            s->cached.last_change_count = ++b->suit_change_count;
    }
    return GZ_OK;
}

enum gz_err suit_list_cache_version(struct suit_list_cache           *b,
                                    struct suit_list_change_counters *out)
{
    DEFER(unlock_list_cache) pthread_mutex_t *held = &b->lock;
    TRY(lock_and_load_changes(b));
    *out = (struct suit_list_change_counters){b->load_count, b->suit_change_count};
    return GZ_OK;
}

enum gz_err suit_list_cache_poll(struct suit_list_cache *b, struct deadline_cache *deadlines,
                                 struct date today, uint64_t *suit_change_count)
{
    if (pthread_mutex_trylock(&b->poll_lock) == 0) {
        DEFER(unlock_list_cache) pthread_mutex_t *held = &b->poll_lock;
        TRY(suit_list_cache_update_suit_stages(b, deadlines, today));
        TRY(suit_list_cache_refresh(b));
    }
    *suit_change_count = b->suit_change_count;
    return GZ_OK;
}

/* --- reading lists of loans and suits from the cache ------------------------------------------ */

static bool is_row_in_access_scope(const struct permission_request       *who,
                                   const struct owner_branch_of_list_row *owner)
{
    return owner->is_known && loan_branch_is_in_user_scope(who, &owner->lent_by);
}

static enum gz_err visit_suits_in_scope(const struct suit_list_cache    *b,
                                        const struct permission_request *who,
                                        cached_suit_visitor visit, void *ctx)
{
    for (size_t i = b->suits_n; i-- > 0;) {
        const struct suit_list_row *s = b->suits[i];
        if (s != NULL && is_row_in_access_scope(who, &s->owner)) TRY(visit(ctx, &s->cached));
    }
    return GZ_OK;
}

enum gz_err suit_list_cache_for_each_suit(struct suit_list_cache          *b,
                                          const struct permission_request *who,
                                          struct list_cache_cursor        *cursor,
                                          cached_suit_visitor visit, void *ctx)
{
    DEFER(unlock_list_cache) pthread_mutex_t *held = &b->lock;
    TRY(lock_and_load_changes(b));
    if (cursor->last_seen_change < b->full_reload_stamp ||
        cursor->last_seen_change > b->suit_change_count)
        cursor->last_seen_change = 0;
    cursor->current_change = b->suit_change_count;
    return visit_suits_in_scope(b, who, visit, ctx);
}

static const char *comma_and_brace_before_json_row(const struct buf *out)
{
    return out->p[out->n - 1] == '[' ? "{" : ",{";
}

struct suit_list_json_writer {
    const json_t *debts;
    struct buf   *out;
};

/* Appends the members of the cached object with the debt, which closes the row's JSON object. A
 * suit that no court has received yet shows the debt of the whole loan. */
static enum gz_err append_debt_and_end_json_row(const struct suit_list_json_writer *x,
                                                int64_t loan_id, const char *suit)
{
    char id[24];
    (void)snprintf(id, sizeof id, "%lld", (long long)loan_id);
    const json_t *debts = json_object_get(x->debts, id);
    const char   *owed = json_member_str(debts, json_object_get(debts, suit) != NULL ? suit : "");
    return owed[0] == 0 ? buf_add_byte(x->out, '}') : buf_add_all(x->out, ",", owed + 1);
}

static enum gz_err write_suit_row_json(void *ctx, const struct cached_suit *s)
{
    const struct suit_list_json_writer *x = ctx;
    if (s->overview_json == NULL || s->metadata.state == SUIT_DRAFTING) return GZ_OK;
    TRY(buf_add_str(x->out, comma_and_brace_before_json_row(x->out)));
    TRY(cached_suit_write_members(s, x->out));
    TRY(buf_add_str(x->out, s->progress));
    const enum motion_state application =
        motion_state_if_not_yet_filed(&s->derived.motions, MOTION_ENFORCEMENT);
    if (application != 0)
        TRY(buf_add_all(x->out, ",\"application\":\"", motion_state_name(application), "\""));
    const enum motion_state statement =
        motion_state_if_not_yet_filed(&s->derived.motions, MOTION_STATEMENT);
    if (statement != 0)
        TRY(buf_add_all(x->out, ",\"statement\":\"", motion_state_name(statement), "\""));
    return append_debt_and_end_json_row(x, s->loan_id, s->reference);
}

enum gz_err suit_list_cache_write_json(struct suit_list_cache          *b,
                                       const struct permission_request *who, const json_t *debts,
                                       struct buf *out)
{
    DEFER(unlock_list_cache) pthread_mutex_t *held = &b->lock;
    size_t                                    counts[VERDICTS_N] = {0};
    struct suit_list_json_writer              x = {debts, out};
    TRY(lock_and_load_changes(b));
    TRY(buf_add_str(out, "{\"suits\":["));
    TRY(visit_suits_in_scope(b, who, write_suit_row_json, &x));
    TRY(buf_add_str(out, "],\"loans\":["));
    for (size_t i = 0; i < b->loans_n; i++) {
        const struct loan_list_row *l = b->by_first_expiry[i];
        if (l->is_sued || !is_row_in_access_scope(who, &l->owner)) continue;
        counts[l->verdict]++;
        TRY(buf_add_all(out, comma_and_brace_before_json_row(out), l->row_json));
        if (lacking_cache_find(&b->lacking, l->matter_id) != NULL)
            TRY(buf_add_str(out, ",\"is_lacking\":true"));
        TRY(append_debt_and_end_json_row(&x, l->matter_id, ""));
    }
    return buf_addf(out,
                    "],\"total\":%zu,\"counts\":{\"ready\":%zu,\"attention\":%zu,\"stop\":%zu},"
                    "\"left\":%zu}",
                    counts[VERDICT_READY] + counts[VERDICT_ATTENTION] + counts[VERDICT_BLOCKED],
                    counts[VERDICT_READY], counts[VERDICT_ATTENTION], counts[VERDICT_BLOCKED],
                    suit_list_cache_unscreened_count(b));
}

enum gz_err suit_list_cache_unsued_loans(struct suit_list_cache          *b,
                                         const struct permission_request *who, struct buf *out)
{
    DEFER(unlock_list_cache) pthread_mutex_t *held = &b->lock;
    TRY(lock_and_load_changes(b));
    for (const struct loan_list_row *l = b->loans; l < b->loans + b->loans_n; l++) {
        if (l->is_sued || !is_row_in_access_scope(who, &l->owner)) continue;
        const struct date ends =
            l->first_expiry_day == INT64_MAX ? (struct date){0} : date_of_days(l->first_expiry_day);
        const struct unsued_loan one = {l->matter_id, l->total, l->verdict == VERDICT_READY,
                                        l->verdict == VERDICT_BLOCKED, ends};
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&one, sizeof one}));
    }
    return GZ_OK;
}

enum gz_err suit_list_cache_loan_row(struct suit_list_cache          *b,
                                     const struct permission_request *who, struct bytes id,
                                     json_t **out)
{
    DEFER(unlock_list_cache) pthread_mutex_t              *held = &b->lock;
    DEFER(cached_list_entry_fini) struct cached_list_entry o = {0};
    DEFER(json_unref) json_t                              *detail = NULL;
    TRY(lock_and_load_changes(b));
    const struct loan_list_row *l = NULL;
    for (size_t i = 0; i < b->loans_n && l == NULL; i++)
        if (bytes_eq(bytes_str(b->loans[i].id), id)) l = &b->loans[i];
    if (l == NULL || !is_row_in_access_scope(who, &l->owner)) return GZ_MISSING;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(b->bank->gate);
    TRY(list_cache_get(b->db, l->matter_id, 0, &o));
    if (o.encrypted_entry.n == 0) return GZ_MISSING;
    TRY(list_summary_decrypt(b->bank, b->db, &o, out, &detail));
    drop_members_of_earlier_releases(*out);
    return json_object_update(*out, detail) == 0 ? GZ_OK : GZ_MEMORY;
}

void copy_staff_entered_outcome_from_cache(struct suit_list_cache *b, int64_t suit_id, json_t *to)
{
    DEFER(unlock_list_cache) pthread_mutex_t *held = &b->lock;
    if (lock_and_load_changes(b) != GZ_OK || (size_t)suit_id >= b->suits_n) return;
    const struct suit_list_row *s = b->suits[suit_id];
    if (s == NULL) return;
    DEFER(json_unref) json_t *brief = cached_suit_list_summary(&s->cached);
    static const char *const  entered[] = {"entered_end", "fee_covered", "fee_sent", "court"};
    for (size_t i = 0; i < COUNT_OF(entered); i++)
        (void)json_object_set(to, entered[i], json_object_get(brief, entered[i]));
    if (s->cached.is_changed)
        (void)json_object_set(to, "borrower", json_object_get(brief, "borrower"));
}
