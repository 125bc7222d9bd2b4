/* An uploaded file and its sheets as typed rows, which import_file.h reads. Texts live in the
 * file's pool. */
#pragma once
#include "app/litigation/import/sheet_choices.h"
#include "app/litigation/import/sheet_kind.h"
#include "base/money.h"
#include "base/time.h"
#include "litigation/memory_pool.h"

enum {
    IMPORT_FILE_MAX = 64 * 1024 * 1024, /* of all files of an upload */
    IMPORT_SHEETS_MAX = 64,
    IMPORT_COLUMNS_MAX = CATALOG_COLUMNS_MAX,
    IMPORT_ROWS_MAX = 200000,   /* of all sheets that are read */
    IMPORT_CELLS_MAX = 7000000, /* their rows times their columns */
};
#define IMPORT_FILE_TOO_LARGE "表格超过 64 MB：请拆分后分别导入"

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

struct import_upload {
    struct bytes name, content; /* the name may be empty */
};
struct sheet_source {
    const struct import_upload     *files; /* together they are read like one workbook */
    size_t                          files_n;
    const struct sheet_kind *const *kinds;      /* what a sheet may be; the list ends with NULL */
    const struct sheet_choices     *choices;    /* what they do not name is guessed */
    const struct sheet_choices     *remembered; /* of earlier files, or NULL */
    /* The text of a mapping file, or empty. It assigns the columns of one sheet of the first kind,
     * and nothing is guessed or remembered. */
    struct bytes                    mapping;
    struct time                     now;
};

struct import_file {
    struct memory_pool pool;
    struct {
        struct import_sheet *all;
        size_t               n;
    } sheets; /* every visible one that is not empty */
    struct {
        struct import_fault *all;
        size_t               n;
    } faults;
    struct {
        const char **all;
        size_t       n;
    } skipped; /* Sentences that name the data outside those sheets' tables. */
    /* A fault concerns more than its row, so no row may go ahead: a required column is missing, an
     * amount is not confirmed, or a total differs. */
    bool is_blocked;
    bool awaits_confirmation; /* of an amount, a rate or a debt's sum */
    bool awaits_typed_debt;   /* sheet_debt_question.h */
    bool differs_from_total;  /* a row does not add up to its total, or that is not found */
    /* All that was chosen, remembered or guessed. Store these with the
     * file, so that it reads the same again, and remember them for the next. */
    struct sheet_choices choices;
    struct file_reading *reading; /* the reader's own */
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
