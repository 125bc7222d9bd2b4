#include "app/litigation/report/property_report.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/deadline/needless_freezes.h"

void property_report_fini(struct property_report *list)
{
    suit_report_snapshot_fini(&list->suits);
    pool_fini(&list->pool);
}

struct property_reading {
    struct date             today;
    enum property_selection selection;
    struct property_report *list;
};

static bool is_selected(const struct property *p, const struct property_freeze *f, struct date day,
                        enum property_selection s)
{
    const enum freeze_state state = property_freeze_state(f, day);
    if (s == PROPERTY_FROZEN) return state == FREEZE_STANDS;
    if (s == PROPERTY_LAPSED) return state == FREEZE_LAPSED && !property_is_gone(p);
    if (s == PROPERTY_UNFROZEN) return state != FREEZE_STANDS && !property_is_gone(p);
    return s == PROPERTY_ALL || (p->auction != AUCTION_ABSENT && !property_is_gone(p));
}

/* Standing freezes come first, the soonest to end at the top. Of the lapsed ones that follow, the
 * newest is the likeliest to be made again. */
static int64_t rank_of(const struct property *p, const struct property_freeze *f, struct date day)
{
    enum { UNDATED = 1 << 20, UNFROZEN = 2 << 20, GONE = 3 << 20 }; /* far beyond any day */
    const enum freeze_state state = property_freeze_state(f, day);
    const int64_t until = f == NULL || f->is_waiting ? 0 : days_since_1970_or_zero(f->until);
    if (state == FREEZE_STANDS) return until != 0 ? until : UNDATED;
    if (property_is_gone(p)) return GONE;
    return UNFROZEN - (state == FREEZE_LAPSED ? until : 0);
}

/* A thing is listed once, under the first loan of its case that names it: with the suit that froze
 * it, or else with the loan's newest. */
static bool is_listed_with(const struct property *p, const struct property_freeze *f,
                           const struct suit_report_figures_with_history *m)
{
    const struct loan_history    *h = m->history;
    const struct suit_in_history *own = loan_history_suit_by_reference(h, f == NULL ? "" : f->suit);
    return case_property_is_own(h, p->loan) &&
           m->suit == (own->reference[0] != 0 ? own : &h->suits.all[h->suits.n - 1]);
}

static enum gz_err copy_row(const struct property_reading *x, const struct property *p,
                            const struct suit_report_figures_with_history *m)
{
    struct memory_pool     *pool = &x->list->pool;
    struct listed_property *row = pool_alloc(pool, sizeof *row);
    if (row == NULL) return GZ_MEMORY;
    row->shown = property_shown(
        case_property_list(m->history), p, x->today,
        needless_freezes_include_thing(m->history, m->calendar_rows, p, x->today), pool);
    row->reference = pool_copy_string(pool, bytes_str(m->suit->reference));
    row->rank = rank_of(p, row->shown.freezes.all, x->today);
    POOL_APPEND(pool, *x->list, &row);
    return pool_check_for_failed_allocation(pool);
}

static enum gz_err copy_rows_of_suit(void *ctx, const struct suit_report_figures_with_history *m)
{
    const struct property_reading *x = ctx;
    const struct property_list    *list = case_property_list(m->history);
    POOL_EACH(p, list->rows) {
        const struct property_freeze *f = property_main_freeze(list, p, x->today);
        if (!is_listed_with(p, f, m)) continue;
        for (enum property_selection s = 0; s < PROPERTY_SELECTIONS; s++)
            x->list->counts[s] += is_selected(p, f, x->today, s);
        if (is_selected(p, f, x->today, x->selection)) TRY(copy_row(x, p, m));
    }
    return GZ_OK;
}

static int compare_by_rank(const void *a, const void *b)
{
    const struct listed_property *x = *(struct listed_property *const *)a,
                                 *y = *(struct listed_property *const *)b;
    if (x->rank != y->rank) return x->rank < y->rank ? -1 : 1;
    const int order = strcmp(x->reference, y->reference);
    const int by_name = strcmp(x->shown.thing.name, y->shown.thing.name);
    return order != 0     ? order
           : by_name != 0 ? by_name
                          : strcmp(x->shown.thing.id, y->shown.thing.id);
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

static enum gz_err find_suits(struct suit_report_query from, struct property_report *list)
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

enum gz_err property_report_read(struct suit_report_query from, struct property_page page,
                                 struct property_report *out)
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
