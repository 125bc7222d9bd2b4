#include "intake/raw_batch_rows.h"

#include <stdlib.h>
#include <string.h>

#include "intake/cell_split.h"
#include "intake/charset.h"
#include "intake/row_reader.h"
#include "intake/saved_head.h"
#include "intake/table_row.h"

struct raw_batch_row_reader {
    const struct mapping   *m;
    struct bytes            rest;                /* The unread part of a delimited or CSV file. */
    bool                    lacks_final_newline; /* The last row has no line end. */
    unsigned                line;                /* The line number of the next unread row. */
    struct charset_decoder *decoder;
    struct bytes            content;
    /* Parses JSON Lines and XML, and resolves cells that say 同上 ("same as above"). */
    struct row_reader      *reader;
    struct row              row;
    struct arena         arena, header_arena; /* Memory for the current row, and for the headers. */
    struct raw_batch_row columns, found;
};

static bool is_delimited_format(const struct mapping *m)
{
    return m->format == ROWS_DELIMITED || m->format == ROWS_CSV;
}

void raw_batch_rows_close(struct raw_batch_row_reader **r)
{
    if (*r == NULL) return;
    if ((*r)->arena.n > 0) explicit_bzero((*r)->arena.p, (*r)->arena.n);
    free((*r)->arena.p);
    free((*r)->header_arena.p);
    row_reader_close(&(*r)->reader);
    charset_close(&(*r)->decoder);
    free(*r);
    *r = NULL;
}

/* --- finding a row by its line number --------------------------------------------------------- */

/* Takes the next row of a delimited or CSV file, and sets *line to its first line. */
static bool next_delimited_row(struct raw_batch_row_reader *r, struct bytes *row, unsigned *line)
{
    unsigned lines = 0;
    if (!cell_take_row(r->m, ROW_SIZE_MAX, &r->rest, row, &lines)) return false;
    *line = r->line;
    r->line += lines;
    return true;
}

/* Splits a row into cells. A row with invalid characters or unclosed quotes gets no cells. */
static enum gz_err split_row_into_cells(struct raw_batch_row_reader *r, struct bytes row,
                                        struct arena *arena, struct raw_batch_row *out)
{
    struct bytes text;
    out->n = 0;
    if (row.n > ROW_SIZE_MAX) return GZ_OK;
    enum gz_err e = charset_decode(r->decoder, row, arena, &text);
    if (e == GZ_OK) e = cell_split(r->m, text, arena, out->cells, COUNT_OF(out->cells), &out->n);
    if (e == GZ_MALFORMED || out->n > COUNT_OF(out->cells)) out->n = 0;
    return e == GZ_MALFORMED ? GZ_OK : e;
}

static bool current_row_has_ditto_cell(const struct raw_batch_row_reader *r)
{
    const struct saved_head *head = r->m->head;
    bool                     is_found = false;
    for (size_t i = 0; head != NULL && i < r->m->columns_n && !is_found; i++)
        is_found = head->header.cell[i] < r->found.n &&
                   table_cell_is_ditto(r->found.cells[head->header.cell[i]]);
    return is_found;
}

/* Replaces cells that say 同上 ("same as above") with the values that they stand for. This is
 * needed because rejected rows are shown to the user without the rows above them. */
static enum gz_err replace_ditto_cells_with_values(struct raw_batch_row_reader *r, unsigned line)
{
    struct row_defect none = {0};
    const size_t      used = r->arena.n;
    if (!current_row_has_ditto_cell(r)) return GZ_OK;
    if (r->reader == NULL) TRY(row_reader_open(r->m, r->content, &r->reader, &none));
    do {
        r->arena.n = used;
        TRY(row_reader_next(r->reader, &r->arena, &r->row));
    } while (r->row.line < line);
    for (size_t i = 0; i < r->m->columns_n && r->row.has_cells; i++)
        if (r->m->head->header.cell[i] != BATCH_NO_CELL)
            r->found.cells[r->m->head->header.cell[i]] = r->row.cells[i].text;
    return GZ_OK;
}

static enum gz_err find_delimited_row_at_line(struct raw_batch_row_reader *r, unsigned line)
{
    struct bytes row;
    unsigned     at;
    do {
        if (!next_delimited_row(r, &row, &at)) return GZ_MISSING;
    } while (at < line);
    if (at != line) return GZ_MISSING;
    TRY(split_row_into_cells(r, row, &r->arena, &r->found));
    if (r->rest.n > 0 || !r->lacks_final_newline)
        cell_fill_row(r->m, r->columns.n, r->found.cells, &r->found.n);
    return replace_ditto_cells_with_values(r, line);
}

static enum gz_err find_json_or_xml_row_at_line(struct raw_batch_row_reader *r, unsigned line)
{
    do {
        r->arena.n = 0;
        TRY(row_reader_next(r->reader, &r->arena, &r->row));
    } while (r->row.line < line);
    if (r->row.line != line) return GZ_MISSING;
    r->found.n = 0;
    if (!r->row.has_cells) return GZ_OK;
    if (r->m->key.parts_n == 0) r->found.cells[r->found.n++] = r->row.event.text;
    for (size_t i = 0; i < r->m->columns_n; i++)
        r->found.cells[r->found.n++] = r->row.cells[i].text;
    return GZ_OK;
}

enum gz_err raw_batch_rows_find_by_line(struct raw_batch_row_reader *r, unsigned line,
                                        const struct raw_batch_row **out)
{
    r->arena.n = 0;
    TRY(is_delimited_format(r->m) ? find_delimited_row_at_line(r, line)
                                  : find_json_or_xml_row_at_line(r, line));
    *out = &r->found;
    return GZ_OK;
}

/* --- opening the file and reading its headers ------------------------------------------------- */

static enum gz_err read_column_headers(struct raw_batch_row_reader *r)
{
    const struct mapping *m = r->m;
    struct bytes          row;
    unsigned              line;
    if (is_delimited_format(m) && m->positions_n == 0) {
        batch_head_skip(m, &r->rest, &r->line);
        if (m->head != NULL) {
            r->columns.n = m->head->header.cells_n;
            memcpy(r->columns.cells, m->head->names, r->columns.n * sizeof r->columns.cells[0]);
            return GZ_OK;
        }
        if (!next_delimited_row(r, &row, &line)) return GZ_MALFORMED;
        return split_row_into_cells(r, row, &r->header_arena, &r->columns);
    }
    for (size_t i = 0; i < m->positions_n; i++) r->columns.cells[r->columns.n++] = m->positions[i];
    if (is_delimited_format(m)) return GZ_OK;
    if (m->key.parts_n == 0) r->columns.cells[r->columns.n++] = m->event_header;
    for (size_t i = 0; i < m->columns_n; i++)
        r->columns.cells[r->columns.n++] = m->columns[i].header;
    return GZ_OK;
}

enum gz_err raw_batch_rows_open(const struct mapping *m, struct bytes content,
                                struct raw_batch_row_reader **out,
                                const struct raw_batch_row  **columns)
{
    struct row_defect                                        none = {0};
    DEFER(raw_batch_rows_close) struct raw_batch_row_reader *r = calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    r->m = m;
    r->line = 1;
    r->rest = r->content = content;
    r->lacks_final_newline = content.n > 0 && content.p[content.n - 1] != '\n';
    r->arena = (struct arena){.p = malloc(ROW_MEMORY), .cap = ROW_MEMORY};
    r->header_arena = (struct arena){.p = malloc(ROW_MEMORY), .cap = ROW_MEMORY};
    if (r->arena.p == NULL || r->header_arena.p == NULL) return GZ_MEMORY;
    TRY(charset_open(m->charset, &r->decoder));
    if (!is_delimited_format(m)) TRY(row_reader_open(m, content, &r->reader, &none));
    TRY(read_column_headers(r));
    *columns = &r->columns;
    *out = r;
    r = NULL;
    return GZ_OK;
}
