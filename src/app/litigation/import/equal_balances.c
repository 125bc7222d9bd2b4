#include "app/litigation/import/equal_balances.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/import/import_sheet.h"
#include "app/litigation/import/loan_column.h"

static int compare_cells(const struct import_row *a, const struct import_row *b, size_t column)
{
    return strcmp(import_row_text(a, column), import_row_text(b, column));
}

static bool repeats_balance(const struct import_row *a, const struct import_row *b)
{
    return compare_cells(a, b, LOANS_PRINCIPAL) == 0 && compare_cells(a, b, COLUMN_NOTE) != 0 &&
           strpbrk(import_row_text(a, LOANS_PRINCIPAL), "123456789") != NULL;
}

/* Rows of one principal, and among them those of one contract, become neighbours. */
static int compare_rows(const void *one, const void *other)
{
    const struct import_row *a = *(struct import_row *const *)one,
                            *b = *(struct import_row *const *)other;
    const int order = compare_cells(a, b, LOANS_PRINCIPAL);
    return order != 0 ? order : compare_cells(a, b, COLUMN_CONTRACT);
}

bool equal_balances_exist(const struct import_sheet *s)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct import_row **rows = pool_alloc(&pool, (s->rows.n + 1) * sizeof(struct import_row *));
    if (rows == NULL) return true;
    for (size_t i = 0; i < s->rows.n; i++) rows[i] = &s->rows.all[i];
    qsort((void *)rows, s->rows.n, sizeof(struct import_row *), compare_rows);
    for (size_t i = 1; i < s->rows.n; i++)
        if (compare_cells(rows[i - 1], rows[i], COLUMN_CONTRACT) == 0 &&
            repeats_balance(rows[i - 1], rows[i]))
            return true;
    return false;
}

/* The rows of loans come first among an item's rows. */
void equal_balances_refuse_unconfirmed(const struct import_item *item)
{
    POOL_EACH(at, item->rows) {
        if (at->sheet->kind != &loans_sheet_kind) return;
        if (import_row_text(at->row, LOANS_BALANCE_SCOPE)[0] != 0) continue;
        for (const struct import_place *other = item->rows.all; other < at; other++)
            if (repeats_balance(other->row, at->row))
                import_sheet_fault(
                    at->sheet, at->row, LOANS_PRINCIPAL,
                    "与同一合同的另一笔借据相同：填的是合同总余额的，请按借据分开填写；确实相同的，请回到“对应各列”选择“余额口径”");
    }
}
