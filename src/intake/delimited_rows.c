/* Rows of text with a header row before them: delimited and CSV. */
#include <stdlib.h>

#include "base/wiped_buf.h"
#include "intake/batch_head.h"
#include "intake/cell_split.h"
#include "intake/charset.h"
#include "intake/header_text.h"
#include "intake/row_reader.h"
#include "intake/saved_head.h"
#include "intake/table_row.h"

/* What 同上 stood for in a column, in that row. */
struct above {
    uint64_t   row;
    struct buf text;
};
struct delimited_reader {
    struct row_reader       base;
    struct bytes            rest;     /* rows not yet read */
    bool                    ends_cut; /* the last one has no end of line */
    unsigned                line;     /* the next row's */
    struct charset_decoder *decoder;
    struct batch_header     header;
    struct bytes            cells[BATCH_CELLS_MAX];
    /* of a file that people saved */
    size_t                  unit_column;
    int                     power;  /* of the unit of its amounts */
    enum cell_defect        lost;   /* why no row can be read any more */
    uint64_t                row;    /* this one's number, */
    struct bytes            before; /* and the one above it; empty: it was no data */
    struct above            above[CATALOG_COLUMNS_MAX];
};

static void close(struct row_reader *base)
{
    struct delimited_reader *r = (struct delimited_reader *)base;
    for (size_t i = 0; i < COUNT_OF(r->above); i++) wiped_buf_fini(&r->above[i].text);
    charset_close(&r->decoder);
    free(r);
}

static void delimited_reader_free(struct delimited_reader **r)
{
    if (*r != NULL) close(&(*r)->base);
    *r = NULL;
}

/* One in its amounts is 10^power yuan. */
static int find_power(const struct mapping *m)
{
    for (size_t i = 0; i < m->columns_n; i++) {
        const struct conversion *c = &m->columns[i].conversion;
        if (mapping_field(m, i)->type == FIELD_MONEY) return c->fen ? -2 : c->power;
    }
    return 0;
}

/* A column that is passed over and says for each row in which currency or unit its amounts are;
 * BATCH_CELLS_MAX: none. */
static size_t find_unit_column(const struct mapping *m)
{
    static const char *const names[] = {"币种", "币别", "货币", "单位", "金额单位", "货币单位"};
    const struct saved_head *head = m->head;
    for (size_t i = 0; i < head->header.passed_n; i++)
        for (size_t j = 0; j < COUNT_OF(names); j++)
            if (header_text_is(header_text_read(head->names[head->header.passed[i]]).name,
                               bytes_str(names[j])))
                return head->header.passed[i];
    return BATCH_CELLS_MAX;
}

static enum gz_err read_header(struct delimited_reader *r, struct row_defect *why)
{
    const struct mapping      *m = r->base.m;
    struct batch_header_defect wrong = {.what = CELL_NONE};
    struct bytes               line = {0};
    unsigned                   lines = 1;
    r->line = 1;
    batch_head_skip(m, &r->rest, &r->line);
    if (m->head != NULL) {
        r->header = m->head->header;
        r->unit_column = find_unit_column(m);
        return GZ_OK;
    }
    (void)cell_take_row(m, ROW_SIZE_MAX, &r->rest, &line, &lines);
    r->line += lines;
    if (line.n > ROW_SIZE_MAX) wrong.what = CELL_HEADER_SIZE;
    else TRY(batch_header_read(m, line, &r->header, &wrong));
    if (wrong.what == CELL_NONE) return GZ_OK;
    *why = (struct row_defect){.what = wrong.what, .column = wrong.column};
    return GZ_MALFORMED;
}

/* The mapping says where the columns stand. A header row that is there all the same would become an
 * event. */
static enum gz_err take_positions(struct delimited_reader *r, struct row_defect *why)
{
    const struct mapping      *m = r->base.m;
    struct batch_header_defect none = {.what = CELL_NONE};
    struct batch_header        unused;
    struct bytes               rest = r->rest, line = {0};
    unsigned                   lines = 1;
    r->line = 1;
    (void)batch_header_match(m, m->positions, m->positions_n, &r->header);
    if (!cell_take_row(m, ROW_SIZE_MAX, &rest, &line, &lines) || line.n > ROW_SIZE_MAX)
        return GZ_OK;
    TRY(batch_header_read(m, line, &unused, &none));
    if (none.what != CELL_NONE) return GZ_OK;
    *why = (struct row_defect){.what = CELL_HEADER_UNWANTED};
    return GZ_MALFORMED;
}

static enum gz_err open(const struct mapping *m, struct bytes content, struct row_reader **out,
                        struct row_defect *why)
{
    DEFER(delimited_reader_free) struct delimited_reader *r = calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    r->base = (struct row_reader){&delimited_rows, m};
    r->unit_column = BATCH_CELLS_MAX;
    if (m->spreadsheet) r->power = find_power(m);
    r->rest = content;
    r->ends_cut = content.n > 0 && content.p[content.n - 1] != '\n';
    TRY(m->positions_n > 0 ? take_positions(r, why) : read_header(r, why));
    TRY(charset_open(m->charset, &r->decoder));
    *out = &r->base;
    r = NULL;
    return GZ_OK;
}

/* --- what a row is ---------------------------------------------------------------------------- */

static bool is_last_cut(const struct delimited_reader *r)
{
    return r->rest.n == 0 && r->ends_cut;
}

static bool is_blank_cell(struct bytes text)
{
    size_t i = 0;
    while (i < text.n && (text.p[i] == ' ' || text.p[i] == '\t')) i++;
    return i == text.n;
}

/* Of a row with other cells than the header: why. In a workbook none can have moved. */
static enum cell_defect compare_size(const struct mapping *m, size_t n, size_t wanted)
{
    if (n == wanted) return CELL_NONE;
    if (m->positions_n > 0) return CELL_POSITIONS;
    if (n > wanted && m->is_sheet) return CELL_NO_HEADER;
    return n > wanted && bytes_eq(m->delimiter, BYTES_LIT(",")) ? CELL_COMMA : CELL_COLUMNS;
}

static bool is_in_other_unit(const struct delimited_reader *r, size_t n)
{
    if (r->unit_column >= n) return false;
    const struct sheet_unit unit = sheet_unit_labelled(r->cells[r->unit_column]);
    return unit.says > UNIT_UNCLEAR && (unit.says != UNIT_YUAN || unit.power != r->power);
}

/* Rows are also numbered in a first column without a name. */
static bool is_row_number(struct bytes text)
{
    enum { DIGITS_MAX = 6 };
    size_t i = 0;
    while (i < text.n && text.p[i] >= '0' && text.p[i] <= '9') i++;
    return i == text.n && text.n <= DIGITS_MAX;
}

/* What stands there is no row of data, whatever its cells. */
static enum cell_defect row_as_a_whole(const struct delimited_reader *r, size_t n)
{
    const struct mapping *m = r->base.m;
    const size_t          event = r->header.event, kept = n < COUNT_OF(r->cells) ? n : 0;
    size_t                filled = 0;
    for (size_t i = 0; i < n && i < COUNT_OF(r->cells); i++) filled += !is_blank_cell(r->cells[i]);
    if (filled == 0) return CELL_EMPTY_ROW;
    if (!m->spreadsheet &&
        (table_row_is_total(r->cells[0]) || (n > event && table_row_is_total(r->cells[event]))))
        return CELL_TOTAL;
    const enum cell_defect aside = m->spreadsheet ? table_row_is(r->cells, kept, event) : CELL_NONE;
    if (aside != CELL_NONE) return aside;
    const enum cell_defect size = compare_size(m, n, r->header.cells_n);
    if (size != CELL_NONE) return size;
    if (filled == 1 && r->header.cells_n > 2 && m->spreadsheet) return CELL_LONE;
    for (size_t i = 0; i < r->header.blank_n; i++) {
        const struct bytes cell = r->cells[r->header.blank[i]];
        const bool is_number = m->spreadsheet && r->header.blank[i] == 0 && is_row_number(cell);
        if (cell.n > 0 && !is_number) return CELL_NO_HEADER;
    }
    return is_in_other_unit(r, n) ? CELL_UNIT_OTHER : CELL_NONE;
}

/* --- joined tables ---------------------------------------------------------------------------- */

/* The header row of another table: its columns must be the first one's, in their order and unit. */
static enum cell_defect compare_header(const struct delimited_reader *r, size_t n)
{
    const struct mapping    *m = r->base.m;
    const struct saved_head *first = m->head;
    struct batch_header      again;
    if (batch_header_match(m, r->cells, n, &again).what != CELL_NONE ||
        again.event != r->header.event ||
        memcmp(again.cell, r->header.cell, m->columns_n * sizeof again.cell[0]) != 0)
        return CELL_HEADER_CHANGED;
    for (size_t i = 0; i < m->columns_n; i++) {
        if (again.cell[i] == BATCH_NO_CELL) continue;
        const struct sheet_unit unit = header_text_read(r->cells[again.cell[i]]).unit;
        if (unit.power != first->units[again.cell[i]].power) return CELL_UNIT_CHANGED;
    }
    return CELL_NONE;
}

static bool is_header(const struct delimited_reader *r, size_t n)
{
    const struct bytes event = r->cells[r->header.event],
                       name = r->base.m->head->names[r->header.event];
    if (event.n > 0 && event.p[0] < 0x80 && !bytes_eq(event, name)) return false;
    return batch_header_has_event(r->base.m, r->cells, n) &&
           batch_header_has_column(r->base.m, r->cells, n);
}

/* A title between two tables that names another unit than the first one's. */
static bool changes_unit(const struct delimited_reader *r, size_t n)
{
    struct sheet_unit now = {0};
    for (size_t i = 0; i < n; i++) now = sheet_unit_join(now, sheet_unit_stated(r->cells[i]));
    return now.says > UNIT_UNCLEAR && (now.says != UNIT_YUAN || now.power != r->power);
}

/* Whether what follows a row that is no data belongs to the same table. */
static enum cell_defect look_behind(struct delimited_reader *r, size_t n, enum cell_defect what)
{
    const struct mapping *m = r->base.m;
    if (!m->spreadsheet || n > COUNT_OF(r->cells) || what == CELL_EMPTY_ROW) return what;
    if (m->head != NULL && n > r->header.event && is_header(r, n)) {
        if (r->lost == CELL_NONE) r->lost = compare_header(r, n);
        return CELL_HEADER_AGAIN;
    }
    const bool is_aside =
        what == CELL_LONE || what == CELL_SIGNATURE || what == CELL_TOTAL || what == CELL_NO_HEADER;
    if (is_aside && r->lost == CELL_NONE && changes_unit(r, n)) r->lost = CELL_UNIT_CHANGED;
    return what;
}

/* --- 同上 ---------------------------------------------------------------------------------------
 */

/* The cell above, which may say the same of the one above itself. */
static enum gz_err read_above(struct delimited_reader *r, size_t column, struct arena *arena,
                              struct bytes *out)
{
    struct above *above = &r->above[column];
    struct bytes  text, cells[BATCH_CELLS_MAX];
    size_t        n = 0;
    if (r->before.n == 0) return GZ_OK;
    if (above->row + 1 != r->row) {
        TRY(charset_decode(r->decoder, r->before, arena, &text));
        TRY(cell_split(r->base.m, text, arena, cells, COUNT_OF(cells), &n));
        above->text.n = 0;
        if (r->header.cell[column] < n) TRY(buf_add(&above->text, cells[r->header.cell[column]]));
    }
    above->row = r->row;
    *out = buf_bytes(&above->text);
    return GZ_OK;
}

static enum gz_err take_dittos(struct delimited_reader *r, struct arena *arena, struct row *out)
{
    for (size_t i = 0; i < r->base.m->columns_n; i++)
        if (table_cell_is_ditto(out->cells[i].text))
            TRY(read_above(r, i, arena, &out->cells[i].text));
    return GZ_OK;
}

/* --- rows ------------------------------------------------------------------------------------- */

/* Excel and WPS end the last row too. Where a file that people save breaks off in its last cell,
 * and no quote closes that, 50000.00 may have become 500. */
static void doubt_last_cell(const struct delimited_reader *r, struct row *out)
{
    const size_t last = r->header.cells_n - 1;
    if (r->header.event == last) out->event.notice = CELL_CUT_PERHAPS;
    for (size_t i = 0; i < r->base.m->columns_n; i++)
        if (r->header.cell[i] == last) out->cells[i].notice = CELL_CUT_PERHAPS;
}

static void take_cells(struct delimited_reader *r, size_t n, struct row *out)
{
    const struct bytes     whole_row = {0};
    const enum cell_defect lost = r->lost, what = look_behind(r, n, row_as_a_whole(r, n));
    if (n > r->header.event) out->event.text = r->cells[r->header.event];
    out->has_cells = what == CELL_NONE && lost == CELL_NONE;
    if (!out->has_cells) row_refuse(out, whole_row, what != CELL_NONE ? what : lost);
    /* A row of totals keeps its cells, for a reader that compares them. */
    if (!out->has_cells && what != CELL_TOTAL) return;
    for (size_t i = 0; i < r->base.m->columns_n; i++)
        if (r->header.cell[i] != BATCH_NO_CELL && r->header.cell[i] < n)
            out->cells[i].text = r->cells[r->header.cell[i]];
}

static enum gz_err read_row(struct delimited_reader *r, struct bytes line, struct arena *arena,
                            struct row *out)
{
    const struct bytes whole_row = {0};
    struct bytes       text;
    size_t             n = 0;
    if (line.n > ROW_SIZE_MAX) {
        row_refuse(out, whole_row, CELL_ROW_SIZE);
        return GZ_OK;
    }
    const enum gz_err e = charset_decode(r->decoder, line, arena, &text);
    if (e == GZ_MALFORMED) {
        row_refuse(out, whole_row, CELL_CHARSET);
        return GZ_OK;
    }
    TRY(e);
    const enum gz_err split = cell_split(r->base.m, text, arena, r->cells, COUNT_OF(r->cells), &n);
    if (split == GZ_OK) {
        if (!is_last_cut(r)) cell_fill_row(r->base.m, r->header.cells_n, r->cells, &n);
        take_cells(r, n, out);
        const bool is_open = is_last_cut(r) && line.n > 0 && line.p[line.n - 1] != '"';
        if (is_open && r->base.m->spreadsheet && out->has_cells) doubt_last_cell(r, out);
        if (r->base.m->head != NULL && out->has_cells) return take_dittos(r, arena, out);
        return GZ_OK;
    }
    if (n > 0 && r->header.event == 0) out->event.text = r->cells[0];
    row_refuse(out, whole_row, CELL_CSV_QUOTE);
    return split == GZ_MALFORMED ? GZ_OK : split;
}

/* People part rows by empty ones. From a program one may be a row that was lost. */
static bool is_passed_over(const struct mapping *m, const struct row *row)
{
    return m->spreadsheet && row->defects_n == 1 && row->defects[0].what == CELL_EMPTY_ROW;
}

static enum gz_err next(struct row_reader *base, struct arena *arena, struct row *out)
{
    struct delimited_reader *r = (struct delimited_reader *)base;
    const size_t             used = arena->n;
    struct bytes             line;
    unsigned                 lines;
    do {
        arena->n = used;
        if (!cell_take_row(base->m, ROW_SIZE_MAX, &r->rest, &line, &lines)) return GZ_MISSING;
        row_start(base->m, r->line, out);
        r->line += lines;
        r->row++;
        TRY(read_row(r, line, arena, out));
        r->before = out->has_cells ? line : (struct bytes){0};
    } while (is_passed_over(base->m, out));
    return GZ_OK;
}

const struct row_format_ops delimited_rows = {open, next, close};
