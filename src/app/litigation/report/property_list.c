#include "app/litigation/report/property_list.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/deadline/needless_freezes.h"

void property_list_fini(struct property_list *list)
{
    suit_report_snapshot_fini(&list->suits);
    pool_fini(&list->pool);
}

struct property_reading {
    struct date             today;
    enum property_selection selection;
    struct property_list   *list;
};

static bool is_selected(const struct property *p, struct date day, enum property_selection s)
{
    const enum freeze_state state = property_freeze_state(p, day);
    if (s == PROPERTY_FROZEN) return state == FREEZE_STANDS;
    if (s == PROPERTY_LAPSED) return state == FREEZE_LAPSED && !property_is_gone(p);
    if (s == PROPERTY_UNFROZEN) return state != FREEZE_STANDS && !property_is_gone(p);
    return s == PROPERTY_ALL || (p->auction != AUCTION_ABSENT && !property_is_gone(p));
}

/* Standing freezes come first, the soonest to end at the top. Of the lapsed ones that follow, the
 * newest is the likeliest to be made again. */
static int64_t rank_of(const struct property *p, struct date day)
{
    enum { UNDATED = 1 << 20, UNFROZEN = 2 << 20, GONE = 3 << 20 }; /* far beyond any day */
    const enum freeze_state state = property_freeze_state(p, day);
    const int64_t           until = days_since_1970_or_zero(p->freeze.until);
    if (state == FREEZE_STANDS) return until != 0 ? until : UNDATED;
    if (property_is_gone(p)) return GONE;
    return UNFROZEN - (state == FREEZE_LAPSED ? until : 0);
}

/* A thing is listed once: with the suit that froze it, or else with the loan's newest. */
static bool is_listed_with(const struct property                         *p,
                           const struct suit_report_figures_with_history *m)
{
    const struct loan_history    *h = m->history;
    const struct suit_in_history *own = loan_history_suit_by_reference(h, p->freeze.suit);
    return m->suit == (own->reference[0] != 0 ? own : &h->suits.all[h->suits.n - 1]);
}

static enum gz_err copy_row(const struct property_reading *x, const struct property *p,
                            const struct suit_report_figures_with_history *m)
{
    struct memory_pool     *pool = &x->list->pool;
    struct listed_property *row = pool_alloc(pool, sizeof *row);
    if (row == NULL) return GZ_MEMORY;
    *row = (struct listed_property){
        *p, needless_freezes_include_asset(m->calendar_rows, p->freeze.key),
        pool_copy_string(pool, bytes_str(m->suit->reference)), .rank = rank_of(p, x->today)};
    const char **const texts[] = {&row->thing.key, &row->thing.name, &row->thing.owners,
                                  &row->thing.freeze.word};
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        *texts[i] = pool_copy_string(pool, bytes_str(*texts[i]));
    row->thing.freeze.key = row->thing.freeze.suit = "";
    POOL_APPEND(pool, *x->list, &row);
    return pool_check_for_failed_allocation(pool);
}

static enum gz_err copy_rows_of_suit(void *ctx, const struct suit_report_figures_with_history *m)
{
    const struct property_reading *x = ctx;
    const struct properties        rows = case_property_rows(m->history);
    POOL_EACH(p, rows) {
        if (!is_listed_with(p, m)) continue;
        for (enum property_selection s = 0; s < PROPERTY_SELECTIONS; s++)
            x->list->counts[s] += is_selected(p, x->today, s);
        if (is_selected(p, x->today, x->selection)) TRY(copy_row(x, p, m));
    }
    return GZ_OK;
}

static int compare_by_rank(const void *a, const void *b)
{
    const struct listed_property *x = *(struct listed_property *const *)a,
                                 *y = *(struct listed_property *const *)b;
    if (x->rank != y->rank) return x->rank < y->rank ? -1 : 1;
    const int order = strcmp(x->reference, y->reference);
    return order != 0 ? order : strcmp(x->thing.key, y->thing.key);
}

/* --- the suits of one page -------------------------------------------------------------------- */

struct references {
    const char **all; /* sorted */
    size_t       n;
};

static int compare_references(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static bool is_on_page(const void *ctx, const char *reference)
{
    const struct references *page = ctx;
    return bsearch((const void *)&reference, (const void *)page->all, page->n, sizeof *page->all,
                   compare_references) != NULL;
}

static enum gz_err find_suits(struct suit_report_query from, struct property_list *list)
{
    struct references page = {0};
    for (size_t i = 0; i < list->n; i++) POOL_APPEND(&list->pool, page, &list->all[i]->reference);
    TRY(pool_check_for_failed_allocation(&list->pool));
    if (page.n == 0) return GZ_OK;
    qsort((void *)page.all, page.n, sizeof *page.all, compare_references);
    from.is_named = is_on_page;
    from.ctx = &page;
    TRY(suit_report_snapshot_read(&from, &list->suits));
    for (size_t i = 0; i < list->n; i++)
        list->all[i]->suit = suit_report_snapshot_find(&list->suits, list->all[i]->reference);
    return GZ_OK;
}

enum gz_err property_list_read(struct suit_report_query from, struct property_page page,
                               struct property_list *out)
{
    TRY(deadline_cache_each_suit(from.deadlines, from.who, from.today, copy_rows_of_suit,
                                 &(struct property_reading){from.today, page.selection, out}));
    if (out->n <= page.skipped_n) {
        out->n = 0;
        return GZ_OK;
    }
    qsort((void *)out->all, out->n, sizeof(void *), compare_by_rank);
    out->all += page.skipped_n;
    out->n -= page.skipped_n;
    if (out->n > page.rows_max) out->n = page.rows_max;
    return find_suits(from, out);
}
