/* Normalises values that people type, paste or save: grouped phone numbers, a lowercase x in
 * identity numbers, spaced-out names, invisible characters, and placeholders for "no value". Shared
 * by spreadsheet files, corrections and other manual input. Pure. */
#pragma once
#include "intake/catalog.h"

/* Adjusts the cell conversion `c` so that it tolerates hand-typed values of field `f`. */
void typed_cell_enable_lenient_parsing(const struct kind_field *f, struct conversion *c);
/* Returns true for a field that holds an OCR result (its name starts with "read."). Such a value is
 * recorded exactly as the document has it. */
bool typed_cell_is_reading(const struct kind_field *f);
/* Returns true for a field that holds a name, address or identifying number. In such a field,
 * "none" or a masked text is not a valid value. */
bool typed_cell_names(const struct kind_field *f);
/* Returns true for an identifier such as a contract or loan note number, which is compared in
 * normalised form (base/folded_number.h). */
bool typed_cell_field_holds_identifier(const struct kind_field *f);
/* Returns true for a short name with spaces between its characters, such as 周 梅. */
bool typed_cell_is_spread(struct bytes name);

/* Removes invisible characters and line breaks from a hand-typed cell. Sets *defect to
 * CELL_LINE_BREAK if the cell's lines may be separate values. A changed *text is allocated in the
 * arena (text->n bytes). Fails only with GZ_MEMORY. It is the first step for a cell, and is skipped
 * for SHEET_NONE. */
enum gz_err typed_cell_clean(enum sheet_cell form, struct bytes *text, struct arena *arena,
                             enum cell_defect *defect);
/* Returns true if a trimmed, hand-typed cell is a placeholder for "no value", such as N/A. Sets
 * *defect to CELL_MONEY_LINE if an amount is only a dash, which may mean zero. Call it after
 * typed_cell_clean. */
bool        typed_cell_is_empty(enum sheet_cell form, struct bytes text, enum cell_defect *defect);
/* The last step in normalising a hand-typed cell: fixes the digit grouping and letter case of
 * numbers, and removes the spaces in a name. */
enum gz_err typed_cell_read(enum sheet_cell form, struct bytes *text, struct arena *arena);
/* Returns the warning CELL_LINES_JOINED if an accepted cell is an address whose lines were joined
 * into one, and CELL_NONE otherwise. */
enum cell_defect typed_cell_notice(enum sheet_cell form, struct bytes cell);
