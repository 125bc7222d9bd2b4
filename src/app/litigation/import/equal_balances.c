#include "app/litigation/import/equal_balances.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/import/balance_column.h"
#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/row_view.h"

static int compare_cells(struct import_place a, struct import_place b, size_t column)
{
    return strcmp(row_view_text(a, column), row_view_text(b, column));
}

static bool repeats_balance(struct import_place a, struct import_place b)
{
    return compare_cells(a, b, BALANCES_PRINCIPAL) == 0 && compare_cells(a, b, COLUMN_NOTE) != 0 &&
           strpbrk(row_view_text(a, BALANCES_PRINCIPAL), "123456789") != NULL;
}

/* Rows of one principal, and among them those of one contract, become neighbours. */
static int compare_rows(const void *one, const void *other)
{
    const struct import_place *a = one, *b = other;
    const int                  order = compare_cells(*a, *b, BALANCES_PRINCIPAL);
    return order != 0 ? order : compare_cells(*a, *b, COLUMN_CONTRACT);
}

bool equal_balances_exist(const struct import_sheet *s)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct import_sheet                 sheet = *s;
    struct import_place                *rows = pool_alloc(&pool, (s->rows.n + 1) * sizeof *rows);
    if (rows == NULL) return true;
    for (size_t i = 0; i < s->rows.n; i++) rows[i] = (struct import_place){&sheet, &s->rows.all[i]};
    qsort(rows, s->rows.n, sizeof *rows, compare_rows);
    for (size_t i = 1; i < s->rows.n; i++)
        if (compare_cells(rows[i - 1], rows[i], COLUMN_CONTRACT) == 0 &&
            repeats_balance(rows[i - 1], rows[i]))
            return true;
    return false;
}

/* The rows with balances come first among an item's rows. */
void equal_balances_refuse_unconfirmed(const struct import_item *item)
{
    POOL_EACH(at, item->rows) {
        const bool is_of_loans = at->sheet->kind == &loans_sheet_kind;
        if (!is_of_loans && at->sheet->kind != &balances_sheet_kind) return;
        if (row_view_text(*at, BALANCES_SCOPE)[0] != 0) continue;
        for (const struct import_place *other = item->rows.all; other < at; other++)
            if (repeats_balance(*other, *at))
                import_sheet_fault(
                    at->sheet, at->row, is_of_loans ? LOANS_PRINCIPAL : BALANCES_PRINCIPAL,
                    "与同一合同的另一笔借据相同：填的是合同总余额的，请按借据分开填写；确实相同的，请回到“对应各列”选择“余额口径”");
    }
}
