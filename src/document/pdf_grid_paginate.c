/* Assigns the rows of a PDF table layout (grid) to pages. */
#include <string.h>

#include "document/pdf_grid_internal.h"

/* The position on the page for the next row, and the header row of the current table. */
struct pagination_cursor {
    struct grid *g;
    int          y, top, bottom;
    size_t       header_row; /* The index of the header row. */
};
/* Where a row may be split across pages. */
enum row_split_point { BETWEEN_PARAGRAPHS, BETWEEN_LINES };

int grid_lines_height(const struct grid *g, const struct grid_cell *c, size_t from, size_t to)
{
    int height = 0;
    for (size_t i = from; i < to; i++) {
        const struct text_line *line = text_lines_at(&g->text_lines, c->first_line + i);
        height += line->height + (i == from ? 0 : line->above);
    }
    return height;
}

static int row_padding(const struct grid_row *row)
{
    return row->style.framed ? 2 * GRID_PAD : 0;
}

static int row_slice_height(const struct grid *g, const struct grid_row *row, const size_t from[],
                            const size_t to[])
{
    int tallest = 0;
    for (size_t i = 0; i < row->cells_n; i++) {
        const int height = grid_lines_height(g, &row->cells[i], from[i], to[i]);
        if (height > tallest) tallest = height;
    }
    return tallest + row_padding(row);
}

/* Returns the height of the rest of a row, starting at line from[i] of each cell. */
static int remaining_row_height(const struct grid *g, const struct grid_row *row,
                                const size_t from[])
{
    size_t to[GRID_CELLS_MAX];
    for (size_t i = 0; i < row->cells_n; i++) to[i] = row->cells[i].lines_n;
    const int height = row_slice_height(g, row, from, to);
    return height > row->style.min_height ? height : row->style.min_height;
}

static const size_t all[GRID_CELLS_MAX] = {0};

static bool may_split_row(const struct pagination_cursor *c, const struct grid_row *row)
{
    return !row->style.avoid_split &&
           remaining_row_height(c->g, row, all) > (c->bottom - c->top) / 3;
}

/* Returns the next line after `from` at which the cell may be split, or its line count if there is
 * none. */
static size_t next_cell_split_line(const struct grid *g, const struct grid_cell *cell, size_t from,
                                   enum row_split_point by)
{
    size_t i = from + 1;
    while (i < cell->lines_n && by == BETWEEN_PARAGRAPHS &&
           !text_lines_at(&g->text_lines, cell->first_line + i)->may_part)
        i++;
    return i < cell->lines_n ? i : cell->lines_n;
}

/* Works out how many lines of each cell of a table row fit in `height`, and stores each cell's end
 * line in to[i]. Returns false if no lines are left, or if a cell with lines left can fit none of
 * them. */
static bool fit_row_lines_in_height(const struct grid *g, const struct grid_row *row,
                                    const size_t from[], int height, enum row_split_point split_at,
                                    size_t to[])
{
    bool has_any = false;
    for (size_t i = 0; i < row->cells_n; i++) {
        const struct grid_cell *cell = &row->cells[i];
        to[i] = from[i];
        while (to[i] < cell->lines_n) {
            const size_t next = next_cell_split_line(g, cell, to[i], split_at);
            if (grid_lines_height(g, cell, from[i], next) > height - row_padding(row)) break;
            to[i] = next;
        }
        if (to[i] == from[i] && from[i] < cell->lines_n) return false;
        has_any |= to[i] > from[i];
    }
    return has_any;
}

static int height_of_rows_kept_together(const struct pagination_cursor *c, size_t row_index);

/* Returns the height that a row needs on the page where it starts. For a row that may be split,
 * that is its first paragraph. Otherwise it is the whole row, plus the following rows that must
 * stay on its page. */
static int min_height_to_start_row(const struct pagination_cursor *c, size_t row_index)
{
    const struct grid_row *row = grid_row_at(c->g, row_index);
    size_t                 first[GRID_CELLS_MAX];
    if (!may_split_row(c, row))
        return remaining_row_height(c->g, row, all) + height_of_rows_kept_together(c, row_index);
    for (size_t i = 0; i < row->cells_n; i++)
        first[i] = next_cell_split_line(c->g, &row->cells[i], 0, BETWEEN_PARAGRAPHS);
    return row_slice_height(c->g, row, all, first);
}

/* Returns the height that the following rows need if they must start on the same page as this row,
 * or else 0. */
static int height_of_rows_kept_together(const struct pagination_cursor *c, size_t row_index)
{
    if (!grid_row_at(c->g, row_index)->style.keep_with_next || row_index + 1 == grid_rows_n(c->g))
        return 0;
    const struct grid_row *next = grid_row_at(c->g, row_index + 1);
    return next->starts_page ? 0
                             : next->style.space_above + min_height_to_start_row(c, row_index + 1);
}

/* --- Placing rows on pages -------------------------------------------------------------------- */

static enum gz_err add_row_slice_to_page(struct pagination_cursor *c, struct grid_row_slice *slice)
{
    slice->page = grid_pages_n(c->g) - 1;
    slice->y = c->y;
    c->y += slice->height;
    return buf_add(&c->g->slices, (struct bytes){(const uint8_t *)slice, sizeof *slice});
}

static enum gz_err begin_page(struct pagination_cursor *c, size_t row_index)
{
    const struct grid_row           *row = grid_row_at(c->g, row_index);
    const struct grid_page_geometry *sheet = &grid_sheets[row->orientation];
    const int                        n = grid_pages_n(c->g);
    const bool is_same = n > 0 && grid_page_at(c->g, n - 1)->document_index == row->document_index;
    const struct grid_page page = {.orientation = row->orientation,
                                   .document_index = row->document_index,
                                   .number = is_same ? grid_page_at(c->g, n - 1)->number + 1 : 1};
    if (n == GRID_PAGES_MAX) return GZ_LIMIT;
    TRY(buf_add(&c->g->pages, (struct bytes){(const uint8_t *)&page, sizeof page}));
    c->y = c->top = sheet->top;
    c->bottom = sheet->height - sheet->bottom;
    if (!row->style.has_header_above) return GZ_OK;
    const struct grid_row *head = grid_row_at(c->g, c->header_row);
    struct grid_row_slice  slice = {.row = c->header_row,
                                    .height = remaining_row_height(c->g, head, all)};
    for (size_t i = 0; i < head->cells_n; i++) slice.to[i] = head->cells[i].lines_n;
    TRY(add_row_slice_to_page(c, &slice));
    c->top = c->y;
    return GZ_OK;
}

/* Chooses the part of a row that goes on this page. A row that is long, or taller than a page, is
 * split after a paragraph. A paragraph taller than a page is split after a line. Returns false if
 * the row cannot be split here. */
static bool fit_row_slice_on_page(const struct pagination_cursor *c, const struct grid_row *row,
                                  struct grid_row_slice *slice)
{
    const int  room = c->bottom - c->y, rest = remaining_row_height(c->g, row, slice->from);
    const bool is_too_long = c->y == c->top && rest > room;
    /* The row must be split even if all of it would fit. In that case, allow slightly less height
     * than it needs, so that its last part moves to the next page. */
    const int  part = rest <= room ? rest - 1 : room;
    if ((may_split_row(c, row) || is_too_long) &&
        fit_row_lines_in_height(c->g, row, slice->from, part, BETWEEN_PARAGRAPHS, slice->to))
        return true;
    return is_too_long &&
           fit_row_lines_in_height(c->g, row, slice->from, part, BETWEEN_LINES, slice->to);
}

/* Places the rest of a table row on the current page, or the first part of it if it must be split.
 * Sets *is_placed to false if nothing can be placed before a new page is started. */
static enum gz_err place_row_slice(struct pagination_cursor *c, size_t row_index,
                                   struct grid_row_slice *slice, bool *is_placed)
{
    const struct grid_row *row = grid_row_at(c->g, row_index);
    const bool             is_top = c->y == c->top;
    const int  room = c->bottom - c->y, rest = remaining_row_height(c->g, row, slice->from);
    const bool is_part = rest + height_of_rows_kept_together(c, row_index) > room &&
                         fit_row_slice_on_page(c, row, slice);
    *is_placed = is_part || rest + height_of_rows_kept_together(c, row_index) <= room ||
                 (is_top && rest <= room);
    if (!*is_placed) return is_top ? GZ_LIMIT : GZ_OK;
    for (size_t i = 0; i < row->cells_n && !is_part; i++) slice->to[i] = row->cells[i].lines_n;
    slice->height = is_part ? row_slice_height(c->g, row, slice->from, slice->to) : rest;
    return add_row_slice_to_page(c, slice);
}

static bool is_last_slice_of_row(const struct grid_row *row, const struct grid_row_slice *slice)
{
    for (size_t i = 0; i < row->cells_n; i++)
        if (slice->to[i] < row->cells[i].lines_n) return false;
    return true;
}

static enum gz_err place_row_on_pages(struct pagination_cursor *c, size_t row_index)
{
    const struct grid_row *row = grid_row_at(c->g, row_index);
    struct grid_row_slice  slice = {.row = row_index};
    bool                   is_placed = false;
    if (row->style.is_header) c->header_row = row_index;
    if (row->starts_page || grid_pages_n(c->g) == 0) TRY(begin_page(c, row_index));
    if (c->y > c->top) c->y += row->style.space_above;
    TRY(place_row_slice(c, row_index, &slice, &is_placed));
    while (!is_placed || !is_last_slice_of_row(row, &slice)) {
        if (is_placed) memcpy(slice.from, slice.to, sizeof slice.from);
        TRY(begin_page(c, row_index));
        TRY(place_row_slice(c, row_index, &slice, &is_placed));
    }
    return GZ_OK;
}

enum gz_err grid_assign_rows_to_pages(struct grid *g)
{
    struct pagination_cursor c = {.g = g, .header_row = 0};
    g->slices.n = g->pages.n = 0;
    for (size_t i = 0; i < grid_rows_n(g); i++) TRY(place_row_on_pages(&c, i));
    return GZ_OK;
}
