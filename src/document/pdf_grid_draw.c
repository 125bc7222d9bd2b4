/* Draws each page of a grid: backgrounds, text, frames and the page number. */
#include <cairo-pdf.h>
#include <stdio.h>

#include "document/pdf_grid_internal.h"
#include "document/pdf_surface.h"

#define POINTS(length) ((length) / (1.0 * PT))
#define GROUND         0.95 /* The background of tinted rows: 5% grey. */

static int row_width(const struct grid_row *row)
{
    const struct grid_cell *last = &row->cells[row->cells_n - 1];
    return last->x + last->width;
}

static void draw_row_background(cairo_t *cr, const struct grid_row *row,
                                const struct grid_row_slice *slice, int left)
{
    cairo_set_source_rgb(cr, GROUND, GROUND, GROUND);
    cairo_rectangle(cr, POINTS(left), POINTS(slice->y), POINTS(row_width(row)),
                    POINTS(slice->height));
    cairo_fill(cr);
    cairo_set_source_rgb(cr, 0, 0, 0);
}

static void add_line_to_path(cairo_t *cr, int x, int y, int to_x, int to_y)
{
    cairo_move_to(cr, POINTS(x), POINTS(y));
    cairo_line_to(cr, POINTS(to_x), POINTS(to_y));
}

/* Adds a row's frame. Only the first of consecutive framed rows needs a top line; the others share
 * the bottom line of the row above. */
static void add_row_frame_to_path(cairo_t *cr, const struct grid_row *row,
                                  const struct grid_row_slice *slice, int left, bool is_first)
{
    const int right = left + row_width(row), bottom = slice->y + slice->height;
    if (is_first) add_line_to_path(cr, left, slice->y, right, slice->y);
    for (size_t i = 0; i < row->cells_n; i++)
        add_line_to_path(cr, left + row->cells[i].x, slice->y, left + row->cells[i].x, bottom);
    add_line_to_path(cr, right, slice->y, right, bottom);
    add_line_to_path(cr, left, bottom, right, bottom);
}

static void draw_cell(cairo_t *cr, const struct grid *g, const struct grid_row_slice *slice,
                      size_t cell_index, int left)
{
    const struct grid_row  *row = grid_row_at(g, slice->row);
    const struct grid_cell *cell = &row->cells[cell_index];
    const bool is_whole = slice->from[cell_index] == 0 && slice->to[cell_index] == cell->lines_n;
    const int  height = grid_lines_height(g, cell, slice->from[cell_index], slice->to[cell_index]);
    int        y = slice->y + (row->style.framed ? GRID_PAD : 0);
    if (is_whole && cell->vertical_align == GRID_MIDDLE)
        y = slice->y + (slice->height - height) / 2;
    for (size_t k = slice->from[cell_index]; k < slice->to[cell_index]; k++) {
        const struct text_line *line = text_lines_at(&g->text_lines, cell->first_line + k);
        if (k > slice->from[cell_index]) y += line->above;
        text_lines_draw(&g->text_lines, cell->first_line + k, cr, left + cell->x + row->style.pad,
                        y);
        y += line->height;
    }
}

static enum gz_err draw_page_number(cairo_t *cr, struct grid *g, const struct grid_page *page,
                                    int page_count)
{
    char                             text[64];
    const struct grid_page_geometry *sheet = &grid_sheets[page->orientation];
    const int n = snprintf(text, sizeof text, "第%d页，共%d页", page->number, page_count);
    const struct paragraph p = {
        .text = {(const uint8_t *)text, (size_t)n}, .style = LINE_PAGE, .align = LINE_CENTER};
    TRY(text_lines_add_paragraph(&g->text_lines, &p, sheet->width - sheet->left - sheet->right));
    const size_t line = text_lines_count(&g->text_lines) - 1;
    text_lines_draw(&g->text_lines, line, cr, sheet->left,
                    sheet->height - sheet->page_number_offset -
                        text_lines_at(&g->text_lines, line)->height / 2);
    return GZ_OK;
}

/* Returns the page count of the document that contains page `page_index`. */
static int page_count_of_document(const struct grid *g, int page_index)
{
    const size_t paper = grid_page_at(g, page_index)->document_index;
    while (page_index + 1 < grid_pages_n(g) &&
           grid_page_at(g, page_index + 1)->document_index == paper)
        page_index++;
    return grid_page_at(g, page_index)->number;
}

static enum gz_err draw_page(cairo_t *cr, struct grid *g, int page_index, size_t *next_slice)
{
    const size_t first = *next_slice;
    const int    left = grid_sheets[grid_page_at(g, page_index)->orientation].left;
    for (; *next_slice < grid_slices_n(g) && grid_slice_at(g, *next_slice)->page == page_index;
         ++*next_slice) {
        const struct grid_row_slice *slice = grid_slice_at(g, *next_slice);
        const struct grid_row       *row = grid_row_at(g, slice->row);
        if (row->style.tinted) draw_row_background(cr, row, slice, left);
        for (size_t i = 0; i < row->cells_n; i++) draw_cell(cr, g, slice, i, left);
    }
    bool is_framed = false;
    for (size_t i = first; i < *next_slice; i++) {
        const struct grid_row_slice *slice = grid_slice_at(g, i);
        const struct grid_row       *row = grid_row_at(g, slice->row);
        if (row->style.framed) add_row_frame_to_path(cr, row, slice, left, !is_framed);
        is_framed = row->style.framed;
    }
    cairo_stroke(cr);
    return draw_page_number(cr, g, grid_page_at(g, page_index),
                            page_count_of_document(g, page_index));
}

static enum gz_err draw_pages(struct grid *g, cairo_surface_t *surface)
{
    enum gz_err e = GZ_OK;
    size_t      slice = 0;
    cairo_t    *cr = cairo_create(surface);
    cairo_set_line_width(cr, 0.5);
    cairo_set_line_cap(cr, CAIRO_LINE_CAP_SQUARE); /* Square caps close the frames' corners. */
    for (int n = 0; n < grid_pages_n(g) && e == GZ_OK; n++) {
        const struct grid_page_geometry *sheet = &grid_sheets[grid_page_at(g, n)->orientation];
        cairo_pdf_surface_set_size(surface, POINTS(sheet->width), POINTS(sheet->height));
        e = draw_page(cr, g, n, &slice);
        cairo_show_page(cr);
    }
    if (e == GZ_OK && cairo_status(cr) != CAIRO_STATUS_SUCCESS) e = GZ_MEMORY;
    cairo_destroy(cr);
    return e;
}

enum gz_err grid_render_pdf(struct grid *g, struct buf *out)
{
    DEFER(buf_fini) struct buf pdf = {0};
    TRY(grid_assign_rows_to_pages(g));
    cairo_surface_t *surface = pdf_surface_new(&pdf, PAGE_WIDTH_PT, PAGE_HEIGHT_PT);
    TRY(pdf_surface_end(surface, draw_pages(g, surface)));
    return buf_add(out, buf_bytes(&pdf));
}
