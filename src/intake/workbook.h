/* Reads and writes .xlsx workbooks for Excel and WPS (ECMA-376 part 1). Every cell is written as
 * text, so none can run as a formula or lose digits. */
#pragma once
#include "base/buf.h"
#include "base/err.h"
#include "intake/cell_defect.h"
#include "intake/mapping.h"

enum {
    WORKBOOK_COLUMNS_MAX = 1024,
    WORKBOOK_ROWS_MAX = 1048576, /* Excel's own limit. */
    WORKBOOK_SHEETS_MAX = 256,
    /* A cell's size limit in bytes, enough for Excel's 32,767 characters. */
    WORKBOOK_CELL_MAX = 128 * 1024,
    WORKBOOK_UNPACKED_MAX = 256 * 1024 * 1024, /* Decompressed bytes of all parts that are read. */
    /* The size limit of the CSV that a sheet is converted to, in bytes. */
    WORKBOOK_CSV_MAX = 64 * 1024 * 1024,
};

/* Cell styles. WORKBOOK_INVALID highlights a cell that needs correcting. */
enum workbook_cell_style { WORKBOOK_PLAIN, WORKBOOK_HEADER, WORKBOOK_INVALID, WORKBOOK_NOTE };

/* To write a sheet, call workbook_begin_sheet, then workbook_add_cell and workbook_end_row for each
 * row, and finally workbook_write_xlsx. */
enum gz_err workbook_begin_sheet(struct buf *sheet, size_t columns);
enum gz_err workbook_add_cell(struct buf *sheet, struct bytes text, enum workbook_cell_style style);
enum gz_err workbook_end_row(struct buf *sheet);
/* The options for finishing a written workbook. `sheet_name` is the sheet's name. If
 * `dropdown_choices` is not NULL, Excel offers these comma-separated words in the column with the
 * letter `dropdown_column`. Neither text may need XML escaping. */
struct workbook_write_options {
    const char *sheet_name, *dropdown_choices;
    char        dropdown_column;
};
enum gz_err workbook_write_xlsx(struct buf *sheet, struct workbook_write_options options,
                                struct buf *out);

/* The length of an escape such as _x000D_, which workbooks use for characters that XML forbids.
 * workbook_has_char_escape_prefix tests whether a text starts with one. */
enum { WORKBOOK_ESCAPE_SIZE = 7 };
bool workbook_has_char_escape_prefix(struct bytes text);

bool workbook_is_one(struct bytes content);
enum { WORKBOOK_NAME_MAX = 31 * 4 }; /* bytes for a sheet name of 31 characters */
/* Describes the sheet that workbook_read chose. */
struct workbook_sheet_info {
    char   name[WORKBOOK_NAME_MAX + 1];
    bool   has_scaled_format; /* Some cell's format scales its number, showing 230000 as 23.0. */
    size_t index;             /* among all sheets, hidden ones included */
    bool   has_others;        /* The workbook has sheets that were not read (skipped_data.h). */
};
/* Options for workbook_read. Headers are matched ignoring spaces and line ends. */
struct workbook_read_options {
    /* The column mapping. The sheet that has its column headers is the one to read. */
    const struct mapping *mapping;
    struct bytes          omitted_column;     /* The header of a column to omit; empty for none. */
    struct workbook_sheet_info *chosen_sheet; /* Receives the chosen sheet; may be NULL. */
};
/* Converts one visible sheet to CSV (RFC 4180, UTF-8), with row N on line N. It prefers a sheet
 * with the expected header row and data, then one with only that header row, then the first sheet.
 * Numbers are converted by sheet_number_formatting.h, and a formula gives its stored result. Hidden
 * rows and columns are included, as when Excel saves CSV. Short rows are padded to the header's
 * length.
 * On GZ_MALFORMED or GZ_LIMIT, *defect gives the reason. The declared sizes of the ZIP members are
 * checked against WORKBOOK_UNPACKED_MAX before decompression. */
enum gz_err workbook_read(struct bytes content, const struct workbook_read_options *options,
                          struct buf *csv, enum cell_defect *defect);
