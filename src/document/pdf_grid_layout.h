/* Lays out framed table rows on portrait or landscape A4 pages, in the style of court forms. Only
 * long rows are split across pages. They split between paragraphs, and the frame is closed on both
 * pages. Layout finishes before drawing starts, because each page shows the total page count.
 * Lengths are in 1/1024 of a point (paragraph_layout.h). */
#pragma once
#include "document/font.h"
#include "document/paragraph_layout.h"

enum {
    GRID_CELLS_MAX = 10, /* The maximum number of cells in one table row. */
    GRID_PAGES_MAX = 3000,
};

struct grid_row_style {
    int  space_above; /* Space above the row; omitted at the top of a page. */
    int  min_height;
    int  pad;    /* Padding left and right of each cell's text. */
    bool framed; /* Draw lines around the row and between its cells. */
    bool tinted;
    bool keep_with_next; /* Keep the row on the page where the next row begins. */
    bool avoid_split;    /* Do not split even a long row, unless it exceeds a page. */
    bool is_header; /* The row is a table header, repeated on each page that continues its table. */
    bool has_header_above;
};
enum grid_orientation { GRID_PORTRAIT, GRID_LANDSCAPE };
enum grid_vertical_align { GRID_TOP, GRID_MIDDLE };

struct grid;

enum gz_err grid_new(const struct fonts *fonts, struct grid **out);
void        grid_free(struct grid **g); /* Frees the table layout. Use with DEFER. */
/* grid_begin_document and grid_set_orientation make the next row start a new page.
 * grid_begin_document also starts a new document with its own page numbers; grid_set_orientation
 * continues the current document. */
void        grid_begin_document(struct grid *g, enum grid_orientation orientation);
void        grid_set_orientation(struct grid *g, enum grid_orientation orientation);
/* Returns the page's width between the margins. */
int         grid_content_width(const struct grid *g);
/* grid_add_row starts a row. grid_add_cell adds a cell at the right end of that row; width 0 takes
 * the remaining width. grid_add_text adds a paragraph to the last cell. */
enum gz_err grid_add_row(struct grid *g, const struct grid_row_style *style);
void        grid_add_cell(struct grid *g, int width, enum grid_vertical_align vertical_align);
enum gz_err grid_add_text(struct grid *g, const struct paragraph *p);
/* Lays out the pages and appends the PDF, as Cairo writes it, to `out`. Returns GZ_LIMIT above
 * GRID_PAGES_MAX pages. */
enum gz_err grid_render_pdf(struct grid *g, struct buf *out);
