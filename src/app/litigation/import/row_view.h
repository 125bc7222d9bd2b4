/* Shows a row of one kind of sheet as a row of loans or of cases. A view has only the row's
 * numbers, its borrower and its balance; any other cell becomes labelled text. A fault of a view is
 * noted in the row itself. */
#pragma once
#include "app/litigation/import/import_kind.h"

/* The view lives in the item's pool. Its row is NULL without memory. */
struct import_place row_view_make(struct import_item *item, struct import_place at,
                                  const struct sheet_kind *kind);
/* Adds another row's amounts to the view's, and its texts. */
void row_view_add(struct import_item *item, struct import_place view, struct import_place at);
/* Replaces each view among the item's rows by its row. */
void row_view_restore_rows(struct import_item *item);

/* Returns the cell that a sheet of balances would have in this column, or "". A sheet of cases has
 * a note's number among its texts. */
const char *row_view_text(struct import_place at, size_t balances_column);
