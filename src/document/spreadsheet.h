/* Writes one table as an Excel workbook. Rows pass through a nameless temporary file, so only the
 * compressed result is held in memory. No cell ever becomes a formula. All texts are UTF-8. */
#pragma once
#include "document/office_xml_text.h"

#define SPREADSHEET_MEDIA_TYPE OFFICE_MEDIA_TYPE "spreadsheetml.sheet"
enum { SPREADSHEET_COLUMNS_MAX = 256, SPREADSHEET_ROWS_MAX = 1000000 };

/* The type of a column's values. A cell that does not parse as that type, such as 合计 ("total"),
 * stays text. */
enum spreadsheet_column_type {
    SPREADSHEET_TEXT,
    SPREADSHEET_NUMBER, /* A plain number, such as -12.5. */
    SPREADSHEET_MONEY,  /* A number shown with separators and two decimals. */
    SPREADSHEET_DATE,   /* A date, such as 2026-03-05. */
    SPREADSHEET_TYPES
};
struct spreadsheet_heading {
    struct bytes title, subtitle; /* The first two rows, repeated on every printed page. */
    size_t       columns_n;
    struct {
        struct bytes                 name;
        enum spreadsheet_column_type type;
    } columns[SPREADSHEET_COLUMNS_MAX];
};

struct spreadsheet;
/* Starts a workbook. The caller must free *out even after an error. */
enum gz_err spreadsheet_begin(const struct spreadsheet_heading *head, struct spreadsheet **out);
/* Adds a row, given one cell for each column. Returns GZ_LIMIT if there are too many rows, or if a
 * text is too long for Excel. */
enum gz_err spreadsheet_add_row(struct spreadsheet *s, const struct bytes *cells);
/* Adds the totals row, after all other rows. It is set apart, so that sorting and filtering skip
 * it. */
enum gz_err spreadsheet_add_totals_row(struct spreadsheet *s, const struct bytes *cells);
/* Appends the finished file; call it only once. Returns GZ_IO if the temporary folder is full. */
enum gz_err spreadsheet_finish_to_buffer(struct spreadsheet *s, struct buf *out);
void        spreadsheet_free(struct spreadsheet **s); /* Frees the workbook. Use with DEFER. */
