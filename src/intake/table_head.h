/* Finds the headings of a table for which there is no mapping. */
#pragma once
#include "intake/batch_head.h"

struct table_head {
    struct batch_header_location where; /* its line is 0 if the table has no row */
    /* The lower heading of each column, or its only one, and the merged heading above that. */
    size_t                       columns_n;
    struct bytes                 names[BATCH_CELLS_MAX], groups[BATCH_CELLS_MAX];
    struct buf                   memory;
};
struct known_headings {
    bool (*has)(const void *ctx, struct bytes cell);
    const void *ctx;
};
/* Takes the row with the most known headings, or else the first wide row of names. `m` gives the
 * charset, and the delimiter only if the rows come from a workbook. *out borrows `text`, starts as
 * {0} and needs fini even after an error. */
enum gz_err table_head_find(const struct mapping *m, struct bytes text, struct known_headings known,
                            struct table_head *out);
void        table_head_fini(struct table_head *h);
