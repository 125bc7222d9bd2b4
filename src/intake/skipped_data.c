#include "intake/skipped_data.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "intake/batch_file.h"
#include "intake/cell_split.h"
#include "intake/charset.h"
#include "intake/field_value.h"
#include "intake/table_row.h"
#include "intake/workbook_sheets.h"

enum { PLACE_SIZE = WORKBOOK_NAME_MAX + 32 };

void skipped_data_fini(struct skipped_data *d)
{
    free(d->all);
    *d = (struct skipped_data){0};
}

size_t skipped_data_count_rows(const struct skipped_data *d)
{
    size_t rows = 0;
    for (size_t i = 0; i < d->n; i++) rows += d->all[i].rows;
    return rows;
}

static enum gz_err add_part_if_it_holds_data(const struct skipped_part *p, struct skipped_data *out)
{
    if (p->lines == 0 && !p->is_unreadable) return GZ_OK;
    struct skipped_part *all = reallocarray(out->all, out->n + 1, sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    all[out->n++] = *p;
    out->all = all;
    return GZ_OK;
}

/* --- Sentences -------------------------------------------------------------------------------- */

static const char *name_place(const struct skipped_part *p, char out[PLACE_SIZE])
{
    const struct bytes name = bytes_str(p->sheet);
    const char        *shown = text_is_utf8(name) && !field_has_hidden(name) ? p->sheet : "…";
    if (p->place == SKIPPED_ABOVE_HEADER && name.n == 0) return "列名行上方";
    (void)snprintf(out, PLACE_SIZE, "%s工作表“%s”%s",
                   p->place == SKIPPED_HIDDEN_SHEET ? "隐藏的" : "", shown,
                   p->place == SKIPPED_ABOVE_HEADER ? "的列名行上方" : "");
    return out;
}

static const char *remedy_of(const struct skipped_part *p)
{
    if (p->place == SKIPPED_ABOVE_HEADER) return "须提交的，请移到列名行下方";
    return p->place == SKIPPED_SHEET ? "须提交的，请连同列名行另存为一个文件"
                                     : "须提交的，请取消隐藏，连同列名行另存为一个文件";
}

const char *skipped_data_describe(const struct skipped_part *p, char out[SKIPPED_TEXT_SIZE])
{
    char place[PLACE_SIZE], what[96] = "已损坏或过大，未读取";
    if (!p->is_unreadable && p->first_line == p->last_line)
        (void)snprintf(what, sizeof what, "有 1 行数据未读取（第 %u 行）", p->first_line);
    else if (!p->is_unreadable)
        (void)snprintf(what, sizeof what, "有 %zu 行数据未读取（第 %u 至 %u 行）", p->lines,
                       p->first_line, p->last_line);
    (void)snprintf(out, SKIPPED_TEXT_SIZE, "%s%s：%s", name_place(p, place), what, remedy_of(p));
    return out;
}

/* --- Lines ------------------------------------------------------------------------------------ */

/* Walks over the lines of one part, side by side with a reader that takes them as rows. */
struct line_walk {
    const struct skipped_search *search;
    const struct mapping        *m;
    struct skipped_part         *part;
    struct charset_decoder      *decoder;
    struct buf                   memory;
    struct batch_file           *rows;
    struct intake_item           valid; /* The next valid row. Its line is 0 if none is left. */
    bool                         is_in_table; /* A line of several cells has gone before. */
};

static void line_walk_fini(struct line_walk *w)
{
    charset_close(&w->decoder);
    wiped_buf_fini(&w->memory);
    batch_file_close(&w->rows);
}

static enum gz_err find_next_valid_row(struct line_walk *w)
{
    enum gz_err e;
    do e = batch_file_next(w->rows, &w->valid);
    while (e == GZ_OK && w->valid.defects_n > 0);
    if (e != GZ_MISSING) return e;
    w->valid.line = 0;
    return GZ_OK;
}

static enum gz_err begin_trying_rows(struct line_walk *w, struct bytes text)
{
    const struct skipped_search *s = w->search;
    struct batch_refusal         unheard;
    if (s->folder == NULL) return GZ_OK;
    const enum gz_err e = batch_file_open(w->m, text, s->folder, s->now, &w->rows, &unheard);
    if (e == GZ_MALFORMED) return GZ_OK;
    TRY(e);
    return find_next_valid_row(w);
}

static enum gz_err refuse_valid_row(struct line_walk *w)
{
    char place[PLACE_SIZE], hint[SKIPPED_TEXT_SIZE];
    (void)snprintf(hint, sizeof hint, "本行在%s，未接收：%s；否则请删去",
                   name_place(w->part, place), remedy_of(w->part));
    const struct intake_defect d = {.line = w->valid.line,
                                    .code = "outside_table",
                                    .hint = hint,
                                    .event_number = w->valid.event_number};
    w->part->rows++;
    if (w->search->refuse != NULL) TRY(w->search->refuse(w->search->ctx, &d));
    return find_next_valid_row(w);
}

/* On another sheet, a table of mere words is data too, below its first line. */
static bool holds_data(struct line_walk *w, const struct bytes *cells, size_t n, size_t filled)
{
    const bool continues_table = w->is_in_table && filled > 1;
    w->is_in_table |= filled > 1 && w->part->place != SKIPPED_ABOVE_HEADER;
    if (w->m->event_header.n > 0 && batch_header_has_event(w->m, cells, n)) return false;
    return table_row_count_data(cells, n) > 0 ||
           (continues_table && table_row_is(cells, n, n) == CELL_NONE);
}

/* Returns the number of filled cells if the line holds data, and else 0. A line that cannot be
 * split may hold anything. */
static size_t measure_line(struct line_walk *w, struct bytes text)
{
    struct arena arena = {.p = w->memory.p, .cap = w->memory.n};
    struct bytes cells[WORKBOOK_COLUMNS_MAX];
    size_t       n = 0, filled = 0;
    if (text.n > ROW_SIZE_MAX || charset_decode(w->decoder, text, &arena, &text) != GZ_OK ||
        cell_split(w->m, text, &arena, cells, COUNT_OF(cells), &n) != GZ_OK || n > COUNT_OF(cells))
        return 1;
    for (size_t i = 0; i < n; i++) filled += !field_is_blank_text(cells[i]);
    return holds_data(w, cells, n, filled) ? filled : 0;
}

static enum gz_err count_lines(const struct skipped_search *s, struct mapping m, struct bytes text,
                               struct skipped_part *part)
{
    DEFER(line_walk_fini) struct line_walk w = {.search = s, .m = &m, .part = part};
    struct bytes                           row;
    m.titles = 0;
    TRY(charset_open(m.charset, &w.decoder));
    TRY(buf_reserve(&w.memory, ROW_MEMORY));
    w.memory.n = ROW_MEMORY;
    TRY(begin_trying_rows(&w, text));
    for (unsigned line = 1, lines; cell_take_row(&m, ROW_SIZE_MAX, &text, &row, &lines);
         line += lines) {
        const size_t width = measure_line(&w, row);
        if (line == w.valid.line) TRY(refuse_valid_row(&w));
        else if (width == 0) continue;
        if (part->lines++ == 0) part->first_line = line;
        part->last_line = line;
        if (width > part->widest) part->widest = width;
    }
    return GZ_OK;
}

/* --- Above the header row --------------------------------------------------------------------- */

static enum gz_err search_above_header(const struct skipped_search *s, struct skipped_data *out)
{
    const struct batch_text *t = s->text;
    struct skipped_part      part = {.place = SKIPPED_ABOVE_HEADER};
    struct mapping           m = t->mapping;
    struct bytes             rest = t->rows;
    unsigned                 line = 1;
    if (t->head == NULL || t->head->above == 0) return GZ_OK;
    memcpy(part.sheet, t->sheet.name, sizeof part.sheet);
    m.titles = t->head->above;
    batch_head_skip(&m, &rest, &line);
    TRY(count_lines(s, m, bytes_slice(t->rows, 0, t->rows.n - rest.n), &part));
    return add_part_if_it_holds_data(&part, out);
}

/* --- Other sheets ----------------------------------------------------------------------------- */

/* A sheet without a header row of its own may continue the table that is read. */
static enum gz_err count_lines_of_sheet(const struct skipped_search *s, struct mapping m,
                                        struct bytes csv, struct skipped_part *part)
{
    DEFER(spreadsheet_header_free) struct saved_head *own = NULL;
    struct batch_header_location                      where = {0};
    if (s->folder != NULL && m.head != NULL)
        TRY(batch_head_find_using_configured_delimiter(&m, csv, &where));
    if (where.line > 0 && where.defect == CELL_NONE) {
        const enum gz_err e = spreadsheet_header_parse(&m, csv, &where, &own);
        if (e != GZ_MALFORMED) TRY(e);
    }
    if (own != NULL) m.head = own;
    return count_lines(s, m, csv, part);
}

static enum gz_err search_sheet(const struct skipped_search *s, struct workbook_reader *workbook,
                                size_t index, struct skipped_data *out)
{
    DEFER(wiped_buf_fini) struct buf csv = {0};
    const struct worksheet_request   all = {index, .rows_max = SIZE_MAX};
    struct worksheet_result          result;
    const enum gz_err                e = workbook_sheets_read(workbook, &all, &csv, &result);
    if (e != GZ_MALFORMED && e != GZ_LIMIT) TRY(e);
    struct skipped_part part = {
        .place = workbook_sheets_is_hidden(workbook, index) ? SKIPPED_HIDDEN_SHEET : SKIPPED_SHEET,
        .is_unreadable = e != GZ_OK || result.defect != CELL_NONE};
    memcpy(part.sheet, result.info.name, sizeof part.sheet);
    if (!part.is_unreadable) TRY(count_lines_of_sheet(s, s->text->mapping, buf_bytes(&csv), &part));
    return add_part_if_it_holds_data(&part, out);
}

enum gz_err skipped_data_find(const struct skipped_search *s, struct skipped_data *out)
{
    DEFER(workbook_sheets_close) struct workbook_reader *workbook = NULL;
    TRY(search_above_header(s, out));
    if (!s->text->sheet.has_others) return GZ_OK;
    TRY(workbook_sheets_open(s->content, &workbook));
    for (size_t i = 0; i < workbook_sheets_count(workbook); i++)
        if (i != s->text->sheet.index) TRY(search_sheet(s, workbook, i, out));
    return GZ_OK;
}

enum gz_err skipped_data_find_above_header(const struct batch_text *text, struct skipped_data *out)
{
    return search_above_header(&(struct skipped_search){.text = text}, out);
}

enum gz_err skipped_data_find_hidden(const struct mapping *m, struct bytes workbook,
                                     struct skipped_data *out)
{
    DEFER(workbook_sheets_close) struct workbook_reader *reader = NULL;
    struct batch_text                                    text = {.mapping = *m};
    text.mapping.charset = CHARSET_UTF8;
    TRY(workbook_sheets_open(workbook, &reader));
    for (size_t i = 0; i < workbook_sheets_count(reader); i++)
        if (workbook_sheets_is_hidden(reader, i))
            TRY(search_sheet(&(struct skipped_search){.text = &text}, reader, i, out));
    return GZ_OK;
}
