/* A bank's sheet of existing cases (台账), read cell by cell with the reader of batch files. */
#pragma once
#include "app/evidence/batch_reading.h"
#include "app/litigation/import/case_column.h"
#include "intake/mapping_file.h"
#include "litigation/memory_pool.h"

enum { CASE_SHEET_MAX = 10 * 1024 * 1024, CASE_SHEET_ROWS_MAX = 20000 };
#define CASE_SHEET_TOO_LARGE "台账超过 10 MB 或 20,000 行：请拆分后分别导入"

/* A cell's values as records write them. "" holds the place of a value that is not known. */
struct case_cell {
    const char **all;
    size_t       n;
    bool         is_wrong;
};
/* Releases passed over the columns from COL_CLAIMED on, so nothing in them may refuse a sheet. Such
 * an extra cell that cannot be used is set aside: it loses its value, and is kept as a memo. */
enum { CASE_EXTRAS = CASE_COLUMNS - COL_CLAIMED };
struct case_extra {
    const char *label, *written; /* the heading with its unit, and the cell's text */
    const char *cause;           /* why it was set aside, or NULL */
};
struct case_row {
    unsigned          line;
    bool              is_wrong;
    struct case_cell  cells[CASE_COLUMNS];
    struct case_extra extras[CASE_EXTRAS];
};
struct case_sheet {
    struct memory_pool   pool;
    struct mapping_file  own_mapping;
    struct batch_text    text;
    struct batch_reading reading;
    struct {
        struct case_row *all;
        size_t           n;
    } rows;
    struct {
        struct case_total *all;
        size_t             n;
    } totals;
    json_t *faults, *passed_lines; /* for the preview */
};
/* `mapping` is the text of a mapping file, or empty for the template's headers. */
struct case_sheet_file {
    struct bytes content, mapping;
};

/* GZ_MALFORMED or GZ_LIMIT, with *why: the whole file is unreadable. A wrong cell is no error. The
 * sheet borrows the file. */
enum gz_err case_sheet_read(struct case_sheet_file file, struct time now, struct case_sheet *out,
                            struct buf *why);
void        case_sheet_fini(struct case_sheet *s);
/* Notes the first fault of a cell, or with CASE_COLUMNS a fault of the whole row. */
__attribute__((format(printf, 4, 5))) void case_sheet_fault(struct case_sheet *s,
                                                            struct case_row   *row,
                                                            enum case_column   column,
                                                            const char        *format, ...);
/* Sets aside a cell of an extra column. `cause` must live as long as the sheet. */
void case_sheet_set_aside(struct case_sheet *s, struct case_row *row, enum case_column column,
                          const char *cause);
const char *case_sheet_header(enum case_column column);
enum gz_err case_sheet_write_template(struct buf *xlsx);

/* Returns the cell's value for the i-th person or asset, or "". A lone value holds for all. */
static inline const char *case_sheet_value(const struct case_row *row, enum case_column column,
                                           size_t i)
{
    const struct case_cell *cell = &row->cells[column];
    return cell->n == 1 ? cell->all[0] : i < cell->n ? cell->all[i] : "";
}
static inline const char *case_sheet_text(const struct case_row *row, enum case_column column)
{
    return case_sheet_value(row, column, 0);
}
