/* Finds the data that a spreadsheet file holds outside the table that is read: above the header
 * row, and on its other sheets. A workbook with 3 repayments on one sheet and 200 on the next,
 * which lacks a header row, would otherwise count as wholly read after 3 rows. */
#pragma once
#include "intake/batch_text.h"
#include "intake/intake_item.h"

enum { SKIPPED_TEXT_SIZE = 512 };

enum skipped_place { SKIPPED_ABOVE_HEADER, SKIPPED_SHEET, SKIPPED_HIDDEN_SHEET };
struct skipped_part {
    enum skipped_place place;
    char               sheet[WORKBOOK_NAME_MAX + 1]; /* It is "" for a text file. */
    bool               is_unreadable; /* The sheet is damaged or too large, so it may hold data. */
    unsigned           first_line, last_line;
    size_t             lines;  /* The lines with data. Titles and totals do not count. */
    size_t             rows;   /* Those of them that would be valid rows of the table. */
    size_t             widest; /* The most filled cells in one of them. */
};
/* Starts as {0}. */
struct skipped_data {
    struct skipped_part *all;
    size_t               n;
};
void skipped_data_fini(struct skipped_data *d);

struct skipped_search {
    const struct batch_text *text;
    struct bytes             content; /* The file that `text` was opened from. */
    /* The folder of the originals. If it is NULL, no line is tried as a row. */
    const char              *folder;
    struct time              now;
    /* If it is set, it is told of each line that would be a valid row. */
    enum gz_err (*refuse)(void *ctx, const struct intake_defect *d);
    void *ctx;
};
/* Appends a part for the lines above the header row and for each other sheet, if they hold data. */
enum gz_err skipped_data_find(const struct skipped_search *s, struct skipped_data *out);
/* These two serve a reader that takes all visible sheets. They try no line as a row. */
enum gz_err skipped_data_find_above_header(const struct batch_text *text, struct skipped_data *out);
enum gz_err skipped_data_find_hidden(const struct mapping *m, struct bytes workbook,
                                     struct skipped_data *out);

size_t      skipped_data_count_rows(const struct skipped_data *d);
/* Writes a Chinese sentence that names the part and the remedy, and returns `out`. */
const char *skipped_data_describe(const struct skipped_part *p, char out[SKIPPED_TEXT_SIZE]);
