/* Turns the text of a sheet's cells into values. */
#pragma once
#include "app/litigation/import/sheet_layout.h"

struct row_reading {
    struct import_sheet *sheet;
    struct arena         arena;
    struct import_row    row;
};
/* Reads a cell of the mapping's column `index` into a field of r->row, and notes its faults. An
 * amount is added to what the field already has. */
enum gz_err sheet_cells_read(struct row_reading *r, size_t index, size_t field, struct bytes text);
/* The same for a value that a mapping gives every row, or a person does. */
enum gz_err sheet_cells_read_constant(struct row_reading *r, size_t field, struct bytes text);
enum gz_err sheet_cells_read_answer(struct row_reading *r, size_t field, struct bytes text);
/* Reads an amount in 10^power yuan for no field. *fen stays as it is if the text is none. */
enum gz_err sheet_cells_read_amount(struct bytes text, int power, int64_t *fen);
/* Whether two texts are one day or number, saved in two ways, as 5000 and 5,000.00 are. */
bool        sheet_cells_are_alike(const char *a, const char *b);
