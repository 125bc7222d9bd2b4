/* Locates the header row of a batch file that was saved from a spreadsheet. The header may be below
 * a title, span two lines, or use another delimiter than the mapping's. */
#pragma once
#include "intake/batch_header.h"

/* The delimiters to try, one per character: those that spreadsheets and people use. */
extern const char batch_delimiters[];

struct batch_header_location {
    /* The header row's line number. It is 0 if the header of the column with the rows' unique IDs
     * was not found near the top of the file. */
    unsigned         line;
    size_t           rows_above; /* The number of rows above the header. */
    /* The header has 1 row, or 2 if merged group names are above the column names. */
    size_t           header_rows;
    /* The file's format: the configured one, or CSV if the header was found with another
     * delimiter. */
    enum row_format  format;
    struct bytes     delimiter;
    enum cell_defect defect;     /* The header's error; CELL_NONE if it is valid. */
    size_t           error_cell; /* The position of the header cell that has the error. */
    char             error_column[MAPPING_HEADER_MAX + 1]; /* The header that the error concerns. */
    /* If a required column is missing, the first unrecognised header, which may be that column
     * under another name. May be empty. */
    char             unknown_column[MAPPING_HEADER_MAX + 1];
};
enum gz_err batch_head_find_header_row(const struct mapping *m, struct bytes content,
                                       struct batch_header_location *out);
/* Finds the header row, trying only the delimiter that the mapping configures. */
enum gz_err batch_head_find_using_configured_delimiter(const struct mapping         *m,
                                                       struct bytes                  content,
                                                       struct batch_header_location *out);
/* Moves *rest past the title rows above the header row, and updates the line number *line. */
void        batch_head_skip(const struct mapping *m, struct bytes *rest, unsigned *line);
/* Merges a two-line header: each cell is the lower one, or the upper one if that is empty. Returns
 * the cell count. `out` may be the same array as `lower`. */
size_t      batch_head_merge_two_rows(const struct bytes *upper, size_t upper_n,
                                      const struct bytes *lower, size_t lower_n,
                                      struct bytes out[BATCH_CELLS_MAX]);
