/* Reads a batch file's rows as they are in the file, including cells that the mapping ignores, so
 * that staff can correct rejected rows. */
#pragma once
#include "intake/batch_header.h"

struct raw_batch_row {
    size_t       n; /* The cell count; 0 if the row cannot be split into cells. */
    struct bytes cells[BATCH_CELLS_MAX]; /* UTF-8 */
};
struct raw_batch_row_reader;
/* Opens a reader for a batch file's rows. `content` is borrowed, and must be text that
 * batch_file_open has accepted. *columns receives the column headers, which stay valid until
 * raw_batch_rows_close. */
enum gz_err raw_batch_rows_open(const struct mapping *m, struct bytes content,
                                struct raw_batch_row_reader **out,
                                const struct raw_batch_row  **columns);
/* Finds the row that starts on `line`, which must be later than in the previous call. The row is
 * valid until the next call. Returns GZ_MISSING if no row starts there. */
enum gz_err raw_batch_rows_find_by_line(struct raw_batch_row_reader *r, unsigned line,
                                        const struct raw_batch_row **out);
void        raw_batch_rows_close(
    struct raw_batch_row_reader **r); /* Wipes and frees the reader. Use with DEFER. */
