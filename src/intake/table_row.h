/* Detects rows of a hand-kept table that are not data, such as totals, sign-off lines and remarks.
 * Also detects ditto cells (同上). Pure. */
#pragma once
#include "intake/cell_defect.h"
#include "intake/catalog.h"

/* Classifies a non-empty table row. `event` is the index of the cell with the row's ID. Returns
 * CELL_NONE if the row may be data, CELL_TOTAL for a totals row, CELL_SIGNATURE for a sign-off
 * line, and CELL_LONE for a row with only one filled cell. */
enum cell_defect table_row_is(const struct bytes *cells, size_t n, size_t event);
/* Counts the cells that hold data, in a line outside a table: amounts and numbers, but neither
 * dates nor what a label such as 机构 introduces. It returns 0 for titles and for totals. */
size_t           table_row_count_data(const struct bytes *cells, size_t n);
/* Returns true for the label of a totals row, such as 合计 ("total") or 小计： ("subtotal"). */
bool             table_row_is_total(struct bytes cell);
/* Returns true for a ditto mark, such as 同上 ("same as above") or 〃. */
bool             table_cell_is_ditto(struct bytes cell);
/* Returns true for a number, or a text with four digits in a row. Headers are hardly such. */
bool             table_cell_is_value(struct bytes cell);
