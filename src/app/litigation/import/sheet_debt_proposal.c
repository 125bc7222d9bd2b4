#include "app/litigation/import/sheet_debt_proposal.h"

/* Every combination of so many columns is tried. */
enum { VARIED_MAX = 14 };

struct varied_columns {
    size_t all[VARIED_MAX], n;
};
/* Of two proposals the better one mends more rows, then changes less, then has more parts, because
 * a complaint states each kind of interest that the books do. */
struct merit {
    size_t mended, changes, parts;
};

static bool is_better(struct merit a, struct merit b)
{
    if (a.mended != b.mended) return a.mended > b.mended;
    return a.changes != b.changes ? a.changes < b.changes : a.parts > b.parts;
}

static bool has_amount_in(const struct debt_rows *rows, size_t column)
{
    POOL_EACH(row, *rows)
        if (row->amounts[column] > 0) return true;
    return false;
}

/* The first part is the principal, and always stays. */
static struct varied_columns list_varied_columns(const struct sheet_debt *d)
{
    struct varied_columns varied = {0};
    for (size_t i = 1; i < d->columns.n && varied.n < VARIED_MAX; i++)
        if (&d->columns.all[i] != d->total && has_amount_in(&d->differing, i))
            varied.all[varied.n++] = i;
    return varied;
}

/* Each bit of `changed` takes a varied column in, or leaves it out. */
static struct merit change_parts(const struct sheet_debt *d, const struct varied_columns *varied,
                                 unsigned changed, bool *is_part)
{
    struct merit merit = {0};
    for (size_t i = 0; i < d->columns.n; i++) is_part[i] = d->columns.all[i].is_part;
    for (size_t i = 0; i < varied->n; i++) {
        const bool is_changed = (changed >> i & 1) != 0;
        is_part[varied->all[i]] ^= is_changed;
        merit.changes += is_changed;
        merit.parts += is_part[varied->all[i]];
    }
    return merit;
}

/* Returns 0 unless all rows that fit still do, and at least half of the others. */
static size_t count_mended_rows(const struct sheet_debt *d, const bool *is_part)
{
    size_t left = 0;
    POOL_EACH(row, d->fitting)
        if (!sheet_debt_adds_up(d, row, is_part)) return 0;
    POOL_EACH(row, d->differing)
        if (!sheet_debt_adds_up(d, row, is_part) && 2 * ++left > d->differing.n) return 0;
    return d->differing.n - left;
}

bool sheet_debt_proposal_find(const struct sheet_debt *d, bool is_part[IMPORT_COLUMNS_MAX])
{
    const struct varied_columns varied = list_varied_columns(d);
    struct merit                most = {0};
    unsigned                    best = 0;
    for (unsigned changed = 1; changed < 1U << varied.n; changed++) {
        struct merit merit = change_parts(d, &varied, changed, is_part);
        merit.mended = count_mended_rows(d, is_part);
        if (merit.mended == 0 || !is_better(merit, most)) continue;
        most = merit;
        best = changed;
    }
    (void)change_parts(d, &varied, best, is_part);
    return best != 0;
}
