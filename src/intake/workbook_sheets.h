/* Reads and writes workbooks of several sheets. workbook.h has the rules for cells. */
#pragma once
#include "intake/sheet_number_formatting.h"
#include "intake/workbook.h"

/* What is unpacked from one workbook: its rows and cells, empty ones included, and its bytes. */
enum { WORKBOOK_ELEMENTS_MAX = 8000000, WORKBOOK_SHEETS_UNPACKED_MAX = 512 * 1024 * 1024 };

struct workbook_reader;
/* Borrows `content`. Returns GZ_MALFORMED or GZ_LIMIT. Call workbook_sheets_close even then. */
enum gz_err workbook_sheets_open(struct bytes content, struct workbook_reader **out);
void        workbook_sheets_close(struct workbook_reader **w);
size_t      workbook_sheets_count(const struct workbook_reader *w); /* hidden ones included */
bool        workbook_sheets_is_hidden(const struct workbook_reader *w, size_t index);

/* Lines count from 1, and cells from 0. */
struct worksheet_merge {
    size_t first_line, last_line, first_cell, last_cell;
};
struct worksheet_request {
    size_t                          index;
    /* Unpacking ends after so many rows that are not empty, and is_cut says if there were more. */
    size_t                          rows_max;
    /* The heading's last line, or 0 if it is not known yet. */
    size_t                          header_line;
    size_t                          columns_n;
    const enum number_to_text_mode *modes; /* of the first columns_n columns */
    /* If it is set, it receives a struct worksheet_merge for each range below the heading. */
    struct buf                     *merges;
};
struct worksheet_result {
    struct workbook_sheet_info info;
    bool                       is_cut;
    enum cell_defect           defect;      /* why the sheet cannot be used, or CELL_NONE */
    size_t                     hidden_rows; /* below the heading, and not empty */
};
/* Appends a sheet to `csv` as workbook_read does. Returns GZ_MALFORMED or GZ_LIMIT, and
 * fills *out even then. */
enum gz_err workbook_sheets_read(struct workbook_reader *w, const struct worksheet_request *request,
                                 struct buf *csv, struct worksheet_result *out);

/* A sheet that workbook_begin_sheet began. Its name must be one that Excel allows. */
struct worksheet_draft {
    const char *name;
    struct buf  xml;
};
enum gz_err workbook_sheets_write(struct worksheet_draft *sheets, size_t n, struct buf *out);
