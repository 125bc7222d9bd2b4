#include "app/litigation/import/sheet_export.h"

#include <stdio.h>

#include "app/litigation/import/sheet_layout.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "intake/cell_split.h"
#include "intake/charset.h"
#include "intake/table_row.h"

struct drafts {
    struct memory_pool     pool;
    size_t                 n;
    struct worksheet_draft all[IMPORT_SHEETS_MAX];
};

static void drafts_fini(struct drafts *d)
{
    for (size_t i = 0; i < d->n; i++) wiped_buf_fini(&d->all[i].xml);
    pool_fini(&d->pool);
}

/* --- templates -------------------------------------------------------------------------------- */

static enum gz_err write_template_sheet(const struct sheet_kind *k, struct buf *xml)
{
    TRY(workbook_begin_sheet(xml, k->columns_n));
    for (size_t i = 0; i < k->columns_n; i++)
        TRY(workbook_add_cell(xml, bytes_str(k->columns[i].heading), WORKBOOK_HEADER));
    TRY(workbook_end_row(xml));
    for (size_t i = 0; i < k->columns_n; i++) {
        const char *example = k->columns[i].example;
        TRY(workbook_add_cell(xml, bytes_str(example == NULL ? "" : example), WORKBOOK_PLAIN));
    }
    return workbook_end_row(xml);
}

enum gz_err sheet_export_template(const struct sheet_kind *const *kinds, struct buf *xlsx)
{
    DEFER(drafts_fini) struct drafts d = {0};
    for (; *kinds != NULL; kinds++) {
        struct worksheet_draft *draft = &d.all[d.n++];
        draft->name = (*kinds)->label;
        TRY(write_template_sheet(*kinds, &draft->xml));
    }
    return workbook_sheets_write(d.all, d.n, xlsx);
}

/* --- refused rows ----------------------------------------------------------------------------- */

/* Walks through a sheet's text once more. */
struct sheet_copy {
    const struct import_sheet *sheet;
    struct buf                *xml;
    struct charset_decoder    *decoder;
    struct buf                 memory;
    size_t                     causes_cell;
    size_t                     n; /* of the current row's cells */
    struct bytes               cells[BATCH_CELLS_MAX];
    struct buf                 above[BATCH_CELLS_MAX]; /* what 同上 stands for */
};

static void sheet_copy_fini(struct sheet_copy *c)
{
    charset_close(&c->decoder);
    wiped_buf_fini(&c->memory);
    for (size_t i = 0; i < COUNT_OF(c->above); i++) wiped_buf_fini(&c->above[i]);
}

/* A row that cannot be split is handed back as one cell, and one in another charset as none. */
static void split_row(struct sheet_copy *c, struct bytes text)
{
    struct arena arena = {.p = c->memory.p, .cap = c->memory.cap};
    c->n = 0;
    if (text.n > ROW_SIZE_MAX || charset_decode(c->decoder, text, &arena, &text) != GZ_OK) return;
    if (cell_split(&c->sheet->layout->text.mapping, text, &arena, c->cells, COUNT_OF(c->cells),
                   &c->n) == GZ_OK &&
        c->n <= COUNT_OF(c->cells))
        return;
    c->n = 1;
    c->cells[0] = text;
}

/* The row above may not come back, so 同上 is replaced by what it meant. */
static enum gz_err resolve_dittos(struct sheet_copy *c, bool is_data)
{
    for (size_t i = 0; i < c->causes_cell || i < c->n; i++) {
        const bool is_ditto = is_data && i < c->n && table_cell_is_ditto(c->cells[i]);
        if (is_ditto && c->above[i].n > 0) c->cells[i] = buf_bytes(&c->above[i]);
        if (is_ditto) continue;
        c->above[i].n = 0;
        if (is_data && i < c->n) TRY(buf_add(&c->above[i], c->cells[i]));
    }
    return GZ_OK;
}

static bool is_wrong_cell(const struct import_row *row, size_t cell)
{
    char letters[3];
    sheet_layout_letters(cell, letters);
    POOL_EACH(fault, row->faults)
        if (letters[0] != 0 && strcmp(fault->letters, letters) == 0) return true;
    return false;
}

static enum gz_err write_cell(struct buf *xml, struct bytes text, enum workbook_cell_style style)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    if (bytes_find(text, '\r') < text.n) text = bytes_str(sheet_layout_copy_text(&pool, text));
    TRY(pool_check_for_failed_allocation(&pool));
    return workbook_add_cell(xml, text, style);
}

/* `note` goes into the column of causes. Cells that overflow into it move one further. */
static enum gz_err write_row(struct sheet_copy *c, const struct import_row *row, struct bytes note)
{
    const bool   is_new_column = c->causes_cell == c->sheet->layout->text.head->header.cells_n;
    const size_t n = c->n > c->causes_cell ? c->n : c->causes_cell + 1;
    for (size_t i = 0; i < n; i++) {
        enum workbook_cell_style style = row == NULL ? WORKBOOK_HEADER : WORKBOOK_PLAIN;
        if (i == c->causes_cell) TRY(write_cell(c->xml, note, row == NULL ? style : WORKBOOK_NOTE));
        if (i == c->causes_cell && (!is_new_column || i >= c->n)) continue;
        if (row != NULL && is_wrong_cell(row, i)) style = WORKBOOK_INVALID;
        TRY(write_cell(c->xml, i < c->n ? c->cells[i] : BYTES_LIT(""), style));
    }
    return workbook_end_row(c->xml);
}

static enum gz_err write_refused_row(struct sheet_copy *c, const struct import_row *row)
{
    DEFER(wiped_buf_fini) struct buf causes = {0};
    POOL_EACH(fault, row->faults)
        TRY(buf_add_all(&causes, causes.n > 0 ? "\n" : "", fault->heading,
                        fault->heading[0] != 0 ? "：" : "", fault->cause));
    return write_row(c, row, buf_bytes(&causes));
}

static const struct import_row *take_row_at(const struct import_rows *rows, size_t *next,
                                            unsigned line)
{
    return *next < rows->n && rows->all[*next].line == line ? &rows->all[(*next)++] : NULL;
}

static enum gz_err copy_refused_rows(struct sheet_copy *c)
{
    const struct batch_text *t = &c->sheet->layout->text;
    struct bytes             rest = t->rows, text;
    size_t                   next_row = 0, next_unreadable = 0;
    unsigned                 line = 1, lines;
    for (size_t i = 0; cell_take_row(&t->mapping, ROW_SIZE_MAX, &rest, &text, &lines);
         i++, line += lines) {
        const struct import_row *row = take_row_at(&c->sheet->rows, &next_row, line);
        split_row(c, text);
        TRY(resolve_dittos(c, row != NULL));
        if (i < t->mapping.titles)
            TRY(write_row(c, NULL, bytes_str(i == t->head->above ? SHEET_CAUSES_HEADING : "")));
        if (row == NULL) row = take_row_at(&c->sheet->unreadable, &next_unreadable, line);
        if (row != NULL && row->is_wrong) TRY(write_refused_row(c, row));
    }
    return GZ_OK;
}

static enum gz_err write_refused_sheet(const struct import_sheet *s, struct buf *xml)
{
    const struct sheet_layout               *l = s->layout;
    DEFER(sheet_copy_fini) struct sheet_copy c = {s, xml,
                                                  .causes_cell = l->text.head->header.cells_n};
    POOL_EACH(column, l->columns)
        if (strcmp(column->name, SHEET_CAUSES_HEADING) == 0) c.causes_cell = column->cell;
    TRY(charset_open(l->text.mapping.charset, &c.decoder));
    TRY(buf_reserve(&c.memory, ROW_MEMORY));
    TRY(workbook_begin_sheet(xml, l->text.head->header.cells_n + 1));
    return copy_refused_rows(&c);
}

static bool has_wrong_row(const struct import_sheet *s)
{
    POOL_EACH(row, s->rows)
        if (row->is_wrong) return true;
    return s->unreadable.n > 0;
}

/* A sheet keeps its name, which may state its unit, unless Excel would refuse it. */
static const char *name_for_excel(struct drafts *d, const struct import_sheet *s)
{
    enum { CHARACTERS_MAX = 31 };
    const struct bytes name = bytes_str(s->name);
    size_t             characters = 0;
    for (size_t at = 0; at < name.n; characters++) (void)text_next_rune(name, &at);
    if (characters > 0 && characters <= CHARACTERS_MAX && strpbrk(s->name, "[]:*?/\\'") == NULL)
        return s->name;
    char numbered[WORKBOOK_NAME_MAX];
    (void)snprintf(numbered, sizeof numbered, "%s（待改 %zu）", s->kind->label, d->n);
    return pool_copy_string(&d->pool, bytes_str(numbered));
}

enum gz_err sheet_export_refused_rows(const struct import_file *f, struct buf *xlsx)
{
    DEFER(drafts_fini) struct drafts d = {0};
    POOL_EACH(s, f->sheets) {
        if (!has_wrong_row(s) || s->layout->text.head == NULL) continue;
        struct worksheet_draft *draft = &d.all[d.n++];
        draft->name = name_for_excel(&d, s);
        TRY(write_refused_sheet(s, &draft->xml));
    }
    TRY(pool_check_for_failed_allocation(&d.pool));
    return d.n == 0 ? GZ_MISSING : workbook_sheets_write(d.all, d.n, xlsx);
}
