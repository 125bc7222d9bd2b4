/* Parses the header row of a spreadsheet file, and finds the unit of the file's amounts, such as
 * 10,000 yuan. The unit may follow a column's name, or be stated above the table or in the sheet's
 * name. */
#pragma once
#include "intake/batch_head.h"
#include "intake/batch_file_rejection_errors.h"
#include "intake/sheet_currency_unit.h"

enum {
    /* The number of rows at the top and at the bottom of a table that are searched for a note such
     * as "unit: 10,000 yuan". */
    SAVED_EDGE_ROWS = 20
};

struct saved_head {
    struct arena        arena; /* Holds the text of the column headers. */
    struct batch_header header;
    unsigned            line;        /* The line number at which the header row starts. */
    size_t              above, rows; /* The number of rows above the header, and in it. */
    /* The column headers that are shown with rejected rows, with the table's unit of amounts
     * appended. */
    struct bytes        names[BATCH_CELLS_MAX];
    /* The currency unit, if any, in each column's header. */
    struct sheet_unit   units[BATCH_CELLS_MAX];
    /* The currency unit that the file states for the whole table. */
    struct sheet_unit   unit;
};
/* Parses the header row of a spreadsheet file, at the position `location`. `m` must already have
 * the file's format and delimiter, as batch_head_find_header_row detected them. */
enum gz_err spreadsheet_header_parse(const struct mapping *m, struct bytes rows,
                                     const struct batch_header_location *location,
                                     struct saved_head                 **out);
void        spreadsheet_header_free(struct saved_head **h); /* Frees *h and sets it to NULL. */
/* Finds the currency units that the file states, such as 10,000 yuan, and makes the amount columns
 * in `columns` scale their values accordingly. Returns GZ_MALFORMED if the units conflict, are
 * unclear, or name a foreign currency. */
enum gz_err spreadsheet_header_apply_currency_units(const struct mapping *m, struct bytes rows,
                                                    struct bytes sheet_name, struct saved_head *h,
                                                    struct mapping_column *columns,
                                                    struct batch_refusal  *why);
