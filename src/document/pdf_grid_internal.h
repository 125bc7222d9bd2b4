/* The cells, rows and pages of a PDF table layout (grid). Only the pdf_grid_*.c files use these
 * structures. */
#pragma once
#include "document/pdf_grid_layout.h"
#include "document/page.h"

struct grid_cell {
    size_t first_line, lines_n; /* The cell's first line and line count in grid.text. */
    int    x, width;            /* Offset from the left margin, and width including padding. */
    enum grid_vertical_align vertical_align;
};
struct grid_row {
    struct grid_row_style style;
    size_t                cells_n, document_index;
    struct grid_cell      cells[GRID_CELLS_MAX];
    enum grid_orientation orientation;
    bool                  starts_page; /* The row starts a new page. */
};
/* The part of a row that is on one page: lines from[i] up to to[i] of each cell i. */
struct grid_row_slice {
    size_t row;
    int    page, y, height;
    size_t from[GRID_CELLS_MAX], to[GRID_CELLS_MAX];
};
struct grid_page {
    enum grid_orientation orientation;
    size_t                document_index;
    int                   number; /* Page number within its document. */
};
struct grid {
    struct text_lines     text_lines;
    /* Arrays of struct grid_row, struct grid_row_slice and struct grid_page. */
    struct buf            rows, slices, pages;
    size_t                document_index;
    enum grid_orientation orientation;
    bool                  starts_page;
};
/* Page size and margins. The margins hold only the page number. Pages are bound at the left edge
 * (the top edge in landscape). The opposite edge needs 15 mm for the cross-page seal (骑缝章). */
struct grid_page_geometry {
    /* `page_number_offset` is the page number's distance from the bottom edge. */
    int width, height, left, top, right, bottom, page_number_offset;
};
extern const struct grid_page_geometry grid_sheets[2];

enum { GRID_PAD = MM_10(11) }; /* Padding above and below the text of a framed cell. */

static inline size_t grid_rows_n(const struct grid *g)
{
    return g->rows.n / sizeof(struct grid_row);
}
static inline struct grid_row *grid_row_at(const struct grid *g, size_t i)
{
    return (struct grid_row *)(void *)g->rows.p + i;
}
static inline size_t grid_slices_n(const struct grid *g)
{
    return g->slices.n / sizeof(struct grid_row_slice);
}
static inline struct grid_row_slice *grid_slice_at(const struct grid *g, size_t i)
{
    return (struct grid_row_slice *)(void *)g->slices.p + i;
}
static inline int grid_pages_n(const struct grid *g)
{
    return (int)(g->pages.n / sizeof(struct grid_page));
}
static inline struct grid_page *grid_page_at(const struct grid *g, int i)
{
    return (struct grid_page *)(void *)g->pages.p + i;
}
/* Returns the height of a cell's lines `from` up to `to`, without the space above the first
 * line. */
int grid_lines_height(const struct grid *g, const struct grid_cell *c, size_t from, size_t to);
enum gz_err grid_assign_rows_to_pages(struct grid *g);
