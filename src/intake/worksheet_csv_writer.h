/* Converts a worksheet's rows to CSV (RFC 4180, UTF-8), one line per row, and finds the header row
 * among them. The caller supplies each cell as its displayed text. */
#pragma once
#include "intake/workbook_sheets.h"

/* How much of the expected table a sheet contains: no header, only the row ID column's header, a
 * header row, or a header row and data. The first sheet with the highest value is imported. */
enum sheet_table_match_level { SHEET_NO_HEADER, SHEET_EVENT_HEADER, SHEET_HEADER, SHEET_ROWS };

struct worksheet_csv_writer {
    struct workbook_read_options options;
    struct buf                  *csv;
    enum sheet_table_match_level match;
    enum cell_defect defect; /* The error that rejects the workbook if this sheet is chosen. */
    /* The number of rows written, and the header's column count (0 until the header is found). */
    size_t           rows_written, columns;
    size_t           filled_rows; /* The rows written that are not empty. */
    size_t           header_line; /* The header's line number. */
    /* A title states a unit for the amounts, such as 万元 (10,000 yuan). */
    bool             has_unit;
    /* The index of the column that the caller wants omitted from the CSV; WORKBOOK_COLUMNS_MAX if
     * there is none. */
    size_t           omitted_column;
    enum number_to_text_mode
               conversions[WORKBOOK_COLUMNS_MAX]; /* How to convert each column's numbers. */
    size_t     cells_n;                           /* The cell count of the current row. */
    struct buf cells[WORKBOOK_COLUMNS_MAX];
};
/* Starts a new sheet, whose rows are appended to the caller's `csv`. The read options in `r` are
 * kept. */
void                     worksheet_csv_begin_sheet(struct worksheet_csv_writer *r, struct buf *csv);
/* Returns how to convert a number to text in the cell at `cell_reference`, a reference such as
 * "AB12". */
enum number_to_text_mode worksheet_csv_get_cell_number_mode(const struct worksheet_csv_writer *r,
                                                            const char *cell_reference);
/* Adds a cell at `cell_reference`, such as "AB12". An empty `cell_reference` means the next column.
 */
enum gz_err worksheet_csv_add_cell(struct worksheet_csv_writer *r, const char *cell_reference,
                                   struct bytes text);
/* Ends the current row. Returns GZ_LIMIT if the CSV exceeds WORKBOOK_CSV_MAX. */
enum gz_err worksheet_csv_end_row(struct worksheet_csv_writer *r);
/* Decodes a range such as "A5:B7". */
struct worksheet_merge worksheet_csv_read_range(const char *range);
/* Checks a range of merged cells, and marks the sheet for rejection if the range
 * spans data rows. Call it after all rows. */
void worksheet_csv_check_merged_cells(struct worksheet_csv_writer *r, struct worksheet_merge range);
void worksheet_csv_fini(struct worksheet_csv_writer *r); /* Wipes and frees the cells. */
