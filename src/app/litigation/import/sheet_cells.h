/* Turns the text of a sheet's cells into values. */
#pragma once
#include "app/litigation/import/sheet_layout.h"

struct row_reading {
    struct import_sheet *sheet;
    struct arena         arena;
    struct import_row    row;
};
/* Reads a cell of an assigned column into r->row, and notes its faults. */
enum gz_err sheet_cells_read(struct row_reading *r, const struct mapping_column *column,
                             struct bytes text);
