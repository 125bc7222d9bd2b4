/* One sheet of an uploaded file (import_file.h), as typed rows. Texts live in the file's pool. */
#pragma once
#include "app/litigation/import/sheet_kind.h"
#include "base/money.h"
#include "litigation/memory_pool.h"

/* A cell's values as records write them: 2026-03-05, 1200.00 in yuan, 6.525 in percent a year, or
 * a vocabulary's stored word. "" holds the place of a value that is not known. */
struct import_cell {
    const char **all;
    size_t       n;
    const char  *written;   /* the cell's text, or NULL if it is blank or absent */
    const char  *set_aside; /* why it lost its value and is only to be kept as text, or NULL */
    bool         is_wrong;
    bool         is_negative; /* of a COLUMN_SIGNED, whose value has no sign */
};
/* A filled cell of a column that is kept as text. Labels are unique within a sheet. */
struct import_text {
    const char *label, *text;
};
struct import_fault {
    const struct import_sheet *sheet;
    unsigned                   line;
    char                       letters[3]; /* of the cell's column, or "" */
    const char                *heading, *cause;
    bool                       blocks; /* it is no row's own, and makes the file is_blocked */
};
struct import_row {
    unsigned            line;
    unsigned            serial; /* unique in the file; in the first sheet that is read, the line */
    bool                is_wrong;
    bool                shares_amounts; /* They are merged with the row above, and count there. */
    struct import_cell *cells;          /* by the index of the kind's column */
    struct {
        struct import_text *all;
        size_t              n;
    } texts;
    struct {
        struct import_fault *all;
        size_t               n;
    } faults;
    struct import_row *origin; /* of a view (row_view.h), or NULL */
};
struct import_rows {
    struct import_row *all;
    size_t             n;
};

struct import_sheet {
    struct import_file      *file;
    struct memory_pool      *pool; /* the file's */
    const char              *name; /* unique; a CSV file's is the file's */
    const struct sheet_kind *kind; /* NULL: it is left out, and has no rows */
    struct import_rows       rows;
    struct import_rows       unreadable; /* wrong rows without cells, such as shifted ones */
    struct {
        unsigned *all;
        size_t    n;
    } passed_lines;              /* totals, signatures, repeated headings and the example */
    struct sheet_layout *layout; /* the reader's own */
    struct import_sheet *origin; /* of a view (row_view.h), or NULL */
};

/* In place of a column, for a fault of the whole row. */
enum { IMPORT_WHOLE_ROW = CATALOG_FIELDS_MAX };
/* Notes the first fault of a cell, and marks the cell and its row as wrong. */
__attribute__((format(printf, 4, 5))) void import_sheet_fault(struct import_sheet *s,
                                                              struct import_row *row, size_t column,
                                                              const char *format, ...);
/* Takes a cell's value away. `cause` must live as long as the file. */
void        import_sheet_set_aside(struct import_sheet *s, struct import_row *row, size_t column,
                                   const char *cause);
/* An answer for the whole sheet counts as a column. */
bool        import_sheet_has_column(const struct import_sheet *s, size_t column);
/* The file's own heading if it is another than the template's, and else the template's. */
const char *import_sheet_heading(const struct import_sheet *s, size_t column);
/* The template's, with a unit other than yuan, to label a cell's text: 起诉金额（万元）. */
const char *import_sheet_label(const struct import_sheet *s, size_t column);

/* Returns the cell's value for the i-th person or asset, or "". A lone value holds for all. */
static inline const char *import_row_value(const struct import_row *row, size_t column, size_t i)
{
    const struct import_cell *cell = &row->cells[column];
    return cell->n == 1 ? cell->all[0] : i < cell->n ? cell->all[i] : "";
}
static inline const char *import_row_text(const struct import_row *row, size_t column)
{
    return import_row_value(row, column, 0);
}
