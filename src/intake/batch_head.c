#include "intake/batch_head.h"

#include <stdlib.h>

#include "intake/cell_split.h"
#include "intake/charset.h"
#include "intake/field_value.h"
#include "intake/row_reader.h"

const char batch_delimiters[] = ",\t;|";

/* The cells of one row, with the arena that holds them. */
struct header_candidate_row {
    struct arena arena;
    size_t       cells_n;
    struct bytes cells[BATCH_CELLS_MAX];
};
/* The state of a search for the header in the first rows. */
struct header_search {
    const struct mapping       *m;
    struct charset_decoder     *decoder;
    /* The current and the previous row; the two slots swap roles after each row. */
    struct header_candidate_row rows[2];
    /* True once a candidate header row has named both the row ID column and another expected
     * column. */
    bool                        found_other_column;
};

static enum gz_err split_candidate_row_into_cells(const struct header_search *s, struct bytes row,
                                                  struct header_candidate_row *out)
{
    struct bytes text;
    size_t       n = 0;
    out->cells_n = out->arena.n = 0;
    if (row.n > ROW_SIZE_MAX) return GZ_OK;
    enum gz_err e = charset_decode(s->decoder, row, &out->arena, &text);
    if (e == GZ_OK) e = cell_split(s->m, text, &out->arena, out->cells, COUNT_OF(out->cells), &n);
    out->cells_n = e == GZ_OK ? n : 0;
    return e == GZ_MALFORMED ? GZ_OK : e;
}

static size_t count_cells_up_to_row_capacity(const struct header_candidate_row *row)
{
    return row->cells_n < COUNT_OF(row->cells) ? row->cells_n : COUNT_OF(row->cells);
}

size_t batch_head_merge_two_rows(const struct bytes *upper, size_t upper_n,
                                 const struct bytes *lower, size_t lower_n,
                                 struct bytes out[BATCH_CELLS_MAX])
{
    const size_t n = upper_n > lower_n ? upper_n : lower_n;
    for (size_t i = 0; i < n; i++)
        out[i] = i < lower_n && !field_is_blank_text(lower[i]) ? lower[i]
                 : i < upper_n                                 ? upper[i]
                                                               : (struct bytes){0};
    return n;
}

static void copy_column_header(struct bytes from, char out[MAPPING_HEADER_MAX + 1])
{
    if (from.n > MAPPING_HEADER_MAX || field_has_hidden(from)) from.n = 0;
    if (from.n > 0) memcpy(out, from.p, from.n);
    out[from.n] = 0;
}

/* If exactly one expected column is missing from the header row, returns the first heading that the
 * mapping does not know, which is probably that column under another name. Otherwise returns
 * empty. */
static struct bytes find_unknown_column_header(const struct mapping              *m,
                                               const struct header_candidate_row *row,
                                               const struct batch_header         *h)
{
    size_t missing = 0;
    for (size_t i = 0; i < m->columns_n; i++)
        missing += h->cell[i] == BATCH_NO_CELL && !m->columns[i].is_optional;
    for (size_t i = 0; i < h->passed_n && missing == 1; i++)
        if (!batch_header_passes(m, row->cells[h->passed[i]])) return row->cells[h->passed[i]];
    return (struct bytes){0};
}

static void store_row_as_header_location(const struct header_search        *s,
                                         const struct header_candidate_row *row,
                                         struct batch_header_location       head,
                                         struct batch_header_location      *out)
{
    struct batch_header        header;
    struct batch_header_defect wrong = batch_header_match(s->m, row->cells, row->cells_n, &header);
    /* Among header rows with errors, the first is most likely the real header, so it is kept. */
    if (out->line > 0 && wrong.what != CELL_NONE) return;
    const bool is_cell = wrong.what == CELL_HEADER_OTHER || wrong.what == CELL_HEADER_TWICE;
    head.format = s->m->format;
    head.delimiter = s->m->delimiter;
    head.defect = wrong.what;
    head.error_cell = wrong.cell;
    *out = head;
    copy_column_header(is_cell ? row->cells[wrong.cell] : wrong.column, out->error_column);
    if (wrong.what == CELL_HEADER_MISSING)
        copy_column_header(find_unknown_column_header(s->m, row, &header), out->unknown_column);
}

/* Returns true if the two rows, merged, form a valid header. */
static bool is_two_line_header(const struct header_search        *s,
                               const struct header_candidate_row *upper,
                               const struct header_candidate_row *lower)
{
    struct bytes        cells[BATCH_CELLS_MAX];
    struct batch_header header;
    if (!s->m->spreadsheet || upper->cells_n == 0 || lower->cells_n == 0) return false;
    const size_t n =
        batch_head_merge_two_rows(upper->cells, count_cells_up_to_row_capacity(upper), lower->cells,
                                  count_cells_up_to_row_capacity(lower), cells);
    return batch_header_has_event(s->m, cells, n) &&
           batch_header_match(s->m, cells, n, &header).what == CELL_NONE;
}

/* Remembers a row as the possible header row if it contains the heading of the unique ID column.
 * Sets *is_found if the row also contains another expected heading, which confirms the guess. */
static void keep_row_if_header_candidate(struct header_search              *s,
                                         const struct header_candidate_row *row,
                                         struct batch_header_location       head,
                                         struct batch_header_location *out, bool *is_found)
{
    const size_t kept = count_cells_up_to_row_capacity(row);
    if (!batch_header_has_event(s->m, row->cells, kept)) return;
    *is_found = batch_header_has_column(s->m, row->cells, kept);
    if (*is_found && !s->found_other_column) out->line = 0;
    s->found_other_column |= *is_found;
    store_row_as_header_location(s, row, head, out);
}

static enum gz_err search_rows_for_header(struct header_search *s, struct bytes content,
                                          struct batch_header_location *out)
{
    struct bytes row;
    bool         is_found = false;
    unsigned     line = 1, line_before = 1, lines = 0;
    for (unsigned i = 0; i < BATCH_HEAD_ROWS; i++, line_before = line, line += lines) {
        struct header_candidate_row       *now = &s->rows[i % 2];
        const struct header_candidate_row *before = &s->rows[(i + 1) % 2];
        if (!cell_take_row(s->m, ROW_SIZE_MAX, &content, &row, &lines)) return GZ_OK;
        TRY(split_candidate_row_into_cells(s, row, now));
        const bool was_found = is_found;
        is_found = false;
        if (!was_found)
            keep_row_if_header_candidate(
                s, now,
                (struct batch_header_location){.line = line, .rows_above = i, .header_rows = 1},
                out, &is_found);
        /* Where unknown columns are ignored, a valid row may be only the header's upper half. */
        if (is_found && out->defect == CELL_NONE && s->m->ignores_unknown) continue;
        if (is_found && out->defect == CELL_NONE) return GZ_OK;
        if (was_found && out->defect == CELL_NONE &&
            !batch_header_has_column(s->m, now->cells, count_cells_up_to_row_capacity(now)))
            return GZ_OK;
        if (i > 0 && is_two_line_header(s, before, now)) {
            *out = (struct batch_header_location){.line = line_before,
                                                  .rows_above = i - 1,
                                                  .header_rows = 2,
                                                  .format = s->m->format,
                                                  .delimiter = s->m->delimiter};
            return GZ_OK;
        }
        if (was_found) return GZ_OK;
    }
    return GZ_OK;
}

static void header_search_free(struct header_search **s)
{
    if (*s != NULL) free((*s)->rows[0].arena.p);
    free(*s);
}

/* Searches for the header row, first with the delimiter that the mapping configures and then with
 * each character of `extra_delimiters` as the delimiter. */
static enum gz_err find_header_trying_delimiters(const struct mapping *m, struct bytes content,
                                                 const char                   *extra_delimiters,
                                                 struct batch_header_location *out)
{
    DEFER(charset_close) struct charset_decoder    *decoder = NULL;
    DEFER(header_search_free) struct header_search *s = calloc(1, sizeof *s);
    struct mapping                                  saved = *m;
    *out = (struct batch_header_location){.line = 0};
    TRY(charset_open(m->charset, &decoder));
    uint8_t *room = malloc(ROW_MEMORY);
    if (s == NULL || room == NULL) {
        free(room);
        return GZ_MEMORY;
    }
    s->m = &saved;
    s->decoder = decoder;
    s->rows[0].arena = (struct arena){.p = room, .cap = ROW_MEMORY / 2};
    s->rows[1].arena = (struct arena){.p = room + ROW_MEMORY / 2, .cap = ROW_MEMORY / 2};
    TRY(search_rows_for_header(s, content, out));
    for (size_t i = 0; extra_delimiters[i] != 0 && (out->line == 0 || out->defect != CELL_NONE);
         i++) {
        saved.format = ROWS_CSV;
        saved.delimiter = (struct bytes){(const uint8_t *)&extra_delimiters[i], 1};
        TRY(search_rows_for_header(s, content, out));
    }
    return GZ_OK;
}

enum gz_err batch_head_find_header_row(const struct mapping *m, struct bytes content,
                                       struct batch_header_location *out)
{
    return find_header_trying_delimiters(m, content, batch_delimiters, out);
}

enum gz_err batch_head_find_using_configured_delimiter(const struct mapping         *m,
                                                       struct bytes                  content,
                                                       struct batch_header_location *out)
{
    return find_header_trying_delimiters(m, content, "", out);
}

void batch_head_skip(const struct mapping *m, struct bytes *rest, unsigned *line)
{
    struct bytes row;
    unsigned     lines;
    for (size_t i = 0; i < m->titles; i++, *line += lines)
        if (!cell_take_row(m, ROW_SIZE_MAX, rest, &row, &lines)) return;
}
