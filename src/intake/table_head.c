#include "intake/table_head.h"

#include <stdlib.h>

#include "base/wiped_buf.h"
#include "base/words.h"
#include "intake/cell_split.h"
#include "intake/charset.h"
#include "intake/field_value.h"
#include "intake/header_text.h"
#include "intake/row_reader.h"
#include "intake/table_row.h"

enum { TOP_ROWS = BATCH_HEAD_ROWS + 1, KNOWN_MIN = 2 };

struct top_row {
    unsigned     line;
    size_t       n, filled, values, known; /* all cells, and those of each sort */
    struct bytes cells[BATCH_CELLS_MAX];
};
struct table_top {
    size_t         n, widest;
    struct top_row rows[TOP_ROWS];
};

static void table_top_free(struct table_top **t)
{
    free(*t);
}

static bool is_filled(const struct top_row *row, size_t i)
{
    return i < row->n && !field_is_blank_text(row->cells[i]);
}

static void count_sorts_of_cells(struct top_row *row, struct known_headings known)
{
    for (size_t i = 0; i < row->n; i++) {
        if (!is_filled(row, i)) continue;
        row->filled++;
        if (table_cell_is_value(row->cells[i])) row->values++;
        else row->known += known.has(known.ctx, row->cells[i]);
    }
}

/* A row that cannot be split has no cells. */
static enum gz_err read_top_rows(const struct mapping *m, struct bytes rest,
                                 struct known_headings known, struct buf *memory,
                                 struct table_top *out)
{
    DEFER(charset_close) struct charset_decoder *decoder = NULL;
    struct arena                                 arena = {.p = memory->p, .cap = memory->cap};
    struct bytes                                 text;
    unsigned                                     line = 1, lines;
    TRY(charset_open(m->charset, &decoder));
    out->n = out->widest = 0;
    for (; out->n < TOP_ROWS && cell_take_row(m, ROW_SIZE_MAX, &rest, &text, &lines);
         line += lines) {
        struct top_row *row = &out->rows[out->n++];
        size_t          n = 0;
        *row = (struct top_row){.line = line};
        if (text.n > ROW_SIZE_MAX || charset_decode(decoder, text, &arena, &text) != GZ_OK ||
            cell_split(m, text, &arena, row->cells, BATCH_CELLS_MAX, &n) != GZ_OK)
            continue;
        row->n = n < BATCH_CELLS_MAX ? n : BATCH_CELLS_MAX;
        count_sorts_of_cells(row, known);
        if (row->filled > out->widest) out->widest = row->filled;
    }
    return GZ_OK;
}

static size_t find_main_row(const struct table_top *t)
{
    const size_t n = t->n < BATCH_HEAD_ROWS ? t->n : BATCH_HEAD_ROWS;
    size_t       best = 0;
    for (size_t i = 0; i < n; i++)
        if (t->rows[i].known > t->rows[best].known) best = i;
    if (t->rows[best].known >= KNOWN_MIN) return best;
    for (size_t i = 0; i < n; i++) {
        const struct top_row *row = &t->rows[i];
        if (4 * row->values < row->filled && 2 * row->filled >= t->widest) return i;
    }
    for (best = 0; best + 1 < n && t->rows[best].filled < t->widest;) best++;
    return best;
}

/* Whether `row` names a column that `other` leaves blank, among the first `end`. */
static bool fills_gap(const struct top_row *row, const struct top_row *other, size_t end)
{
    for (size_t i = 0; i < end; i++)
        if (is_filled(row, i) && !is_filled(other, i)) return true;
    return false;
}

static size_t end_of_filled_cells(const struct top_row *row)
{
    size_t end = row->n;
    while (end > 0 && !is_filled(row, end - 1)) end--;
    return end;
}

/* A row of data has a day, an amount or a number, so it is never taken for headings. */
static bool continues_headings(const struct top_row *upper, const struct top_row *lower)
{
    if (lower->values > 0) return lower->known >= KNOWN_MIN && lower->known > lower->values;
    if (2 * lower->known > lower->filled) return true;
    return lower->filled > 1 && fills_gap(lower, upper, lower->n);
}

static bool is_title_row(const struct top_row *row)
{
    for (size_t i = 0; i < row->n; i++) {
        const struct bytes cell = row->cells[i];
        if (!is_filled(row, i)) continue;
        if (row->filled == 1) return i == 0 || words_any_in(cell, WORDS("台账", "表", "清单"));
        const bool has_own_unit = header_text_read(cell).unit.says != UNIT_UNSAID;
        if (row->known == 0 && !has_own_unit && words_any_in(cell, WORDS(":", "："))) return true;
    }
    return row->filled == 0;
}

/* Sorting can put rows of data above the headings. */
static bool is_data_row(const struct top_row *row)
{
    const size_t data = table_row_count_data(row->cells, row->n);
    return row->known == 0 && data > 0 && 4 * row->values >= row->filled;
}

/* A merged heading is stored in its first column, and reaches as far as lower headings follow. */
static void spread_groups(const struct top_row *upper, const struct top_row *lower,
                          struct table_head *out)
{
    struct bytes group = {0};
    for (size_t i = 0; i < lower->n; i++) {
        if (is_filled(upper, i)) group = upper->cells[i];
        if (!is_filled(lower, i) || header_text_is(lower->cells[i], group) ||
            sheet_unit_parse(group).says != UNIT_UNSAID)
            group = (struct bytes){0};
        out->groups[i] = group;
    }
}

static void take_headings(const struct table_top *t, struct table_head *out)
{
    const size_t          at = find_main_row(t);
    const struct top_row *upper = NULL, *lower = &t->rows[at], *first = lower;
    if (at + 1 < t->n && continues_headings(lower, lower + 1)) upper = lower++;
    else if (at > 0 && !is_title_row(lower - 1) && !is_data_row(lower - 1)) {
        upper = lower - 1;
        /* Otherwise the row above names only groups, and is searched for a unit as a title is. */
        if (upper->known > 0 || fills_gap(upper, lower, end_of_filled_cells(lower))) first = upper;
    }
    out->where.line = first->line;
    out->where.rows_above = (size_t)(first - t->rows);
    out->where.header_rows = first == lower ? 1 : 2;
    out->columns_n =
        batch_head_merge_two_rows(first->cells, first->n, lower->cells, lower->n, out->names);
    if (upper != NULL) spread_groups(upper, lower, out);
}

static struct mapping with_delimiter(const struct mapping *m, const char *delimiter)
{
    struct mapping csv = *m;
    csv.format = ROWS_CSV;
    csv.delimiter = (struct bytes){(const uint8_t *)delimiter, 1};
    return csv;
}

enum gz_err table_head_find(const struct mapping *m, struct bytes text, struct known_headings known,
                            struct table_head *out)
{
    DEFER(table_top_free) struct table_top *top = malloc(sizeof *top);
    const size_t   size = text.n < TOP_ROWS * ROW_SIZE_MAX ? text.n : TOP_ROWS * ROW_SIZE_MAX;
    struct mapping best = with_delimiter(m, batch_delimiters);
    size_t         most = 0;
    if (top == NULL) return GZ_MEMORY;
    TRY(buf_reserve(&out->memory, 9 * size + 4096));
    for (const char *mark = batch_delimiters; !m->is_sheet && *mark != 0; mark++) {
        const struct mapping tried = with_delimiter(m, mark);
        TRY(read_top_rows(&tried, text, known, &out->memory, top));
        if (top->widest == 0) continue;
        const struct top_row *row = &top->rows[find_main_row(top)];
        const size_t          fit = row->known * BATCH_CELLS_MAX + row->filled;
        if (fit <= most) continue;
        most = fit;
        best = tried;
    }
    TRY(read_top_rows(&best, text, known, &out->memory, top));
    out->where.format = best.format;
    out->where.delimiter = best.delimiter;
    if (top->widest > 0) take_headings(top, out);
    return GZ_OK;
}

void table_head_fini(struct table_head *h)
{
    wiped_buf_fini(&h->memory);
}
