/* Collects the rows, cells and text of a PDF table layout (grid), before pagination. */
#include <stdlib.h>

#include "document/pdf_grid_internal.h"

const struct grid_page_geometry grid_sheets[2] = {
    [GRID_PORTRAIT] = {.width = PAGE_WIDTH_PT * PT,
                       .height = PAGE_HEIGHT_PT * PT,
                       .left = MM_10(270),
                       .top = MM_10(220),
                       .right = MM_10(240),
                       .bottom = MM_10(200),
                       .page_number_offset = MM_10(100)},
    [GRID_LANDSCAPE] = {.width = PAGE_HEIGHT_PT * PT,
                        .height = PAGE_WIDTH_PT * PT,
                        .left = MM_10(220),
                        .top = MM_10(270),
                        .right = MM_10(200),
                        .bottom = MM_10(240),
                        .page_number_offset = MM_10(180)},
};

enum gz_err grid_new(const struct fonts *fonts, struct grid **out)
{
    struct grid *g = calloc(1, sizeof *g);
    if (g == NULL) return GZ_MEMORY;
    g->text_lines.glyphs = fonts_glyphs(fonts);
    *out = g;
    return GZ_OK;
}

void grid_free(struct grid **g)
{
    if (*g == NULL) return;
    text_lines_fini(&(*g)->text_lines);
    buf_fini(&(*g)->rows);
    buf_fini(&(*g)->slices);
    buf_fini(&(*g)->pages);
    free(*g);
    *g = NULL;
}

void grid_begin_document(struct grid *g, enum grid_orientation orientation)
{
    g->document_index++;
    grid_set_orientation(g, orientation);
}

void grid_set_orientation(struct grid *g, enum grid_orientation orientation)
{
    g->orientation = orientation;
    g->starts_page = true;
}

int grid_content_width(const struct grid *g)
{
    const struct grid_page_geometry *s = &grid_sheets[g->orientation];
    return s->width - s->left - s->right;
}

enum gz_err grid_add_row(struct grid *g, const struct grid_row_style *style)
{
    const struct grid_row row = {.style = *style,
                                 .document_index = g->document_index,
                                 .orientation = g->orientation,
                                 .starts_page = g->starts_page};
    g->starts_page = false;
    return buf_add(&g->rows, (struct bytes){(const uint8_t *)&row, sizeof row});
}

void grid_add_cell(struct grid *g, int width, enum grid_vertical_align vertical_align)
{
    assert(grid_rows_n(g) > 0);
    struct grid_row        *row = grid_row_at(g, grid_rows_n(g) - 1);
    const struct grid_cell *last = row->cells_n == 0 ? NULL : &row->cells[row->cells_n - 1];
    const int               x = last == NULL ? 0 : last->x + last->width;
    assert(row->cells_n < GRID_CELLS_MAX);
    row->cells[row->cells_n++] =
        (struct grid_cell){.first_line = text_lines_count(&g->text_lines),
                           .x = x,
                           .width = width == 0 ? grid_content_width(g) - x : width,
                           .vertical_align = vertical_align};
}

enum gz_err grid_add_text(struct grid *g, const struct paragraph *p)
{
    struct grid_row  *row = grid_row_at(g, grid_rows_n(g) - 1);
    struct grid_cell *cell = &row->cells[row->cells_n - 1];
    TRY(text_lines_add_paragraph(&g->text_lines, p, cell->width - 2 * row->style.pad));
    cell->lines_n = text_lines_count(&g->text_lines) - cell->first_line;
    return GZ_OK;
}
