#include "intake/saved_head.h"

#include <stdio.h>
#include <stdlib.h>

#include "intake/cell_split.h"
#include "intake/charset.h"
#include "intake/field_value.h"
#include "intake/header_text.h"
#include "intake/row_reader.h"
#include "intake/table_row.h"

enum { FEN_POWER = -2 };

void spreadsheet_header_free(struct saved_head **h)
{
    if (*h != NULL) free((*h)->arena.p);
    free(*h);
    *h = NULL;
}

/* --- parsing the one or two rows of column headers -------------------------------------------- */

/* Reads rows near the start or end of a spreadsheet file, where headers and units are found.
 * Callers reset the reader's arena between rows that they do not keep. */
struct spreadsheet_row_reader {
    const struct mapping   *m;
    struct charset_decoder *decoder;
    struct arena           *arena;
    size_t                  n;
    struct bytes            cells[BATCH_CELLS_MAX];
};

/* Reads the next row; returns false at the end. An unreadable row has no cells. */
static bool read_next_spreadsheet_row(struct spreadsheet_row_reader *r, struct bytes *rest)
{
    struct bytes row, text;
    unsigned     lines;
    size_t       n = 0;
    r->n = 0;
    if (!cell_take_row(r->m, ROW_SIZE_MAX, rest, &row, &lines)) return false;
    if (row.n <= ROW_SIZE_MAX && charset_decode(r->decoder, row, r->arena, &text) == GZ_OK &&
        cell_split(r->m, text, r->arena, r->cells, COUNT_OF(r->cells), &n) == GZ_OK)
        r->n = n < COUNT_OF(r->cells) ? n : COUNT_OF(r->cells);
    return true;
}

/* Reads each column's currency unit from its header. In a two-line header, a unit in the upper line
 * applies to all columns that are grouped below it. */
static void read_currency_units_of_headers(const struct bytes *upper_row, size_t upper_n,
                                           const struct bytes *lower_row, size_t n,
                                           struct saved_head *h)
{
    struct sheet_unit group = {0};
    for (size_t i = 0; i < n; i++) {
        const bool is_below = lower_row != NULL && !field_is_blank_text(lower_row[i]);
        if (!is_below) group = (struct sheet_unit){0};
        else if (i < upper_n && !field_is_blank_text(upper_row[i]))
            group = header_text_read(upper_row[i]).unit;
        h->units[i] = header_text_read(h->names[i]).unit;
        if (is_below) h->units[i] = sheet_unit_join(h->units[i], group);
    }
}

/* Returns true if a row under the header holds only units, such as 元 (yuan), 万元 (10,000 yuan), %
 * or a dash. */
static bool row_has_only_currency_units(const struct spreadsheet_row_reader *r)
{
    bool has_unit = false;
    for (size_t i = 0; i < r->n; i++) {
        const struct bytes cell = header_text_read(r->cells[i]).name;
        const bool         is_unit = sheet_unit_parse(cell).says != UNIT_UNSAID;
        if (cell.n > 0 && !is_unit && !bytes_eq(cell, BYTES_LIT("-")) &&
            !bytes_eq(cell, BYTES_LIT("%")))
            return false;
        has_unit |= is_unit;
    }
    return has_unit;
}

static void read_currency_units_from_row_below_header(const struct spreadsheet_row_reader *r,
                                                      size_t columns_n, struct saved_head *h)
{
    if (!row_has_only_currency_units(r)) return;
    for (size_t i = 0; i < columns_n && i < r->n; i++)
        h->units[i] = sheet_unit_join(h->units[i], sheet_unit_parse(r->cells[i]));
    h->rows++;
}

static enum gz_err parse_header_rows(struct spreadsheet_row_reader *r, struct bytes rest,
                                     const struct batch_header_location *where,
                                     struct saved_head                  *h)
{
    struct bytes upper[BATCH_CELLS_MAX] = {0}, lower[BATCH_CELLS_MAX] = {0};
    size_t       upper_n, n;
    for (size_t i = 0; i <= where->rows_above; i++) {
        r->arena->n = 0;
        if (!read_next_spreadsheet_row(r, &rest)) return GZ_MALFORMED;
    }
    n = upper_n = r->n;
    memcpy(upper, r->cells, n * sizeof *upper);
    memcpy(h->names, r->cells, n * sizeof *upper);
    if (where->header_rows > 1) {
        if (!read_next_spreadsheet_row(r, &rest)) return GZ_MALFORMED;
        memcpy(lower, r->cells, r->n * sizeof *lower);
        n = batch_head_merge_two_rows(upper, upper_n, lower, r->n, h->names);
    }
    read_currency_units_of_headers(upper, upper_n, where->header_rows > 1 ? lower : NULL, n, h);
    if (read_next_spreadsheet_row(r, &rest)) read_currency_units_from_row_below_header(r, n, h);
    return batch_header_match(r->m, h->names, n, &h->header).what == CELL_NONE ? GZ_OK
                                                                               : GZ_MALFORMED;
}

enum gz_err spreadsheet_header_parse(const struct mapping *m, struct bytes rows,
                                     const struct batch_header_location *location,
                                     struct saved_head                 **out)
{
    DEFER(charset_close) struct charset_decoder      *decoder = NULL;
    DEFER(spreadsheet_header_free) struct saved_head *h = calloc(1, sizeof *h);
    if (h == NULL) return GZ_MEMORY;
    h->line = location->line;
    h->above = location->rows_above;
    h->rows = location->header_rows;
    h->arena = (struct arena){.p = malloc(ROW_MEMORY), .cap = ROW_MEMORY};
    if (h->arena.p == NULL) return GZ_MEMORY;
    TRY(charset_open(m->charset, &decoder));
    struct spreadsheet_row_reader r = {.m = m, .decoder = decoder, .arena = &h->arena};
    TRY(parse_header_rows(&r, rows, location, h));
    *out = h;
    h = NULL;
    return GZ_OK;
}

/* --- finding and applying the currency unit of the amounts ------------------------------------ */

/* The unit that a file states for its amounts, such as 万元 (10,000 yuan). Only the row's number is
 * kept for error messages, because the row's text may contain names. */
struct stated_currency_unit {
    struct sheet_unit unit;
    /* The first row that states the currency unit; 0 if the sheet's name does. */
    unsigned          row;
    /* If the unit is UNIT_UNKNOWN, the text that was not understood. */
    char              unknown_text[48];
};

static void combine_with_units_found_so_far(struct stated_currency_unit *stated,
                                            struct sheet_unit unit, struct bytes text, unsigned row)
{
    const struct sheet_unit both = sheet_unit_join(stated->unit, unit);
    if (both.says == stated->unit.says && both.power == stated->unit.power) return;
    *stated = (struct stated_currency_unit){.unit = both, .row = row};
    const struct bytes unknown_text = sheet_unit_find_unrecognised(text);
    if (unknown_text.n > 0 && unknown_text.n < sizeof stated->unknown_text)
        memcpy(stated->unknown_text, unknown_text.p, unknown_text.n);
}

static void find_currency_unit_in_text(struct stated_currency_unit *stated, struct bytes text,
                                       enum currency_unit_parse_status min_kind, unsigned row)
{
    const struct sheet_unit one = sheet_unit_stated(text);
    if (one.says >= min_kind) combine_with_units_found_so_far(stated, one, text, row);
}

/* Finds a currency unit in a table's title, such as "March repayments (10,000 yuan)". A title is a
 * cell that is alone in its row. A cell with an amount beside it is a label, whose unit applies
 * only to that amount. */
static void find_currency_unit_in_title(struct stated_currency_unit *combined, struct bytes text,
                                        unsigned row)
{
    const struct sheet_unit unit = header_text_read(text).unit;
    struct sheet_unit       stated = sheet_unit_stated(text);
    if (stated.says == UNIT_UNCLEAR && unit.says > UNIT_UNCLEAR) stated = unit;
    combine_with_units_found_so_far(combined, stated, text, row);
}

static size_t count_filled_row_cells(const struct spreadsheet_row_reader *r)
{
    size_t n = 0;
    for (size_t i = 0; i < r->n; i++) n += !field_is_blank_text(r->cells[i]);
    return n;
}

/* Finds currency units that are written above the table, or in the headers of columns that the
 * mapping ignores. */
static void find_currency_units_above_table(struct spreadsheet_row_reader *r, struct bytes rows,
                                            const struct saved_head     *h,
                                            struct stated_currency_unit *stated)
{
    const size_t used = r->arena->n;
    for (size_t i = 0; i < h->above && read_next_spreadsheet_row(r, &rows); i++, r->arena->n = used)
        for (size_t j = 0; j < r->n; j++)
            if (count_filled_row_cells(r) == 1)
                find_currency_unit_in_title(stated, r->cells[j], (unsigned)i + 1);
            else find_currency_unit_in_text(stated, r->cells[j], UNIT_UNCLEAR, (unsigned)i + 1);
    for (size_t i = 0; i < h->header.passed_n; i++)
        find_currency_unit_in_text(stated, h->names[h->header.passed[i]], UNIT_YUAN,
                                   (unsigned)h->above + 1);
}

/* Finds currency units that are written in a row. In a data row, only the cells outside the mapped
 * columns are searched. */
static void find_currency_units_in_row(const struct spreadsheet_row_reader *r,
                                       const struct saved_head             *h,
                                       struct stated_currency_unit         *stated)
{
    const struct batch_header *at = &h->header;
    if (table_row_is(r->cells, r->n, at->event) != CELL_NONE) {
        for (size_t i = 0; i < r->n; i++)
            find_currency_unit_in_text(stated, r->cells[i], UNIT_UNCLEAR, 0);
        return;
    }
    for (size_t i = 0; i < at->blank_n && at->blank[i] < r->n; i++)
        find_currency_unit_in_text(stated, r->cells[at->blank[i]], UNIT_YUAN, 0);
    for (size_t i = 0; i < at->passed_n && at->passed[i] < r->n; i++)
        find_currency_unit_in_text(stated, r->cells[at->passed[i]], UNIT_YUAN, 0);
    for (size_t i = at->cells_n; i < r->n; i++)
        find_currency_unit_in_text(stated, r->cells[i], UNIT_YUAN, 0);
}

/* Returns the last SAVED_EDGE_ROWS lines of the text. */
static struct bytes last_lines_of_table(struct bytes rows)
{
    size_t from = rows.n;
    for (size_t n = 0; from > 0; from--)
        if (rows.p[from - 1] == '\n' && n++ == SAVED_EDGE_ROWS) break;
    return bytes_slice(rows, from, rows.n);
}

static void find_currency_units_in_first_and_last_rows(struct spreadsheet_row_reader *r,
                                                       struct bytes                   rows,
                                                       const struct saved_head       *h,
                                                       struct stated_currency_unit   *stated)
{
    const size_t used = r->arena->n;
    for (size_t i = 0; i < h->above + h->rows && read_next_spreadsheet_row(r, &rows); i++)
        r->arena->n = used;
    struct bytes rest = rows, end = last_lines_of_table(rows);
    for (size_t i = 0; i < SAVED_EDGE_ROWS && read_next_spreadsheet_row(r, &rest);
         i++, r->arena->n = used)
        find_currency_units_in_row(r, h, stated);
    for (; read_next_spreadsheet_row(r, &end); r->arena->n = used)
        find_currency_units_in_row(r, h, stated);
}

static enum gz_err reject_unusable_currency_unit(const struct stated_currency_unit *s,
                                                 struct batch_refusal              *why)
{
    char place[40] = "工作表的名称";
    if (s->row > 0) (void)snprintf(place, sizeof place, "第 %u 行", s->row);
    switch (s->unit.says) {
    case UNIT_FOREIGN:
        return batch_refuse_with_hint(
            why, CELL_UNIT, "%s写明为外币：本系统仅登记人民币金额，请勿提交外币表格", place);
    case UNIT_UNKNOWN:
        return batch_refuse_with_hint(why, CELL_UNIT,
                                      "%s的金额单位“%s”无法识别：请将金额换算为元或万元，"
                                      "写明“单位：元”或“单位：万元”，再重新提交",
                                      place, s->unknown_text);
    case UNIT_CONFLICTING:
        return batch_refuse_with_hint(
            why, CELL_UNIT, "金额的单位有两种，其中一处在%s：请只保留一种，与表中的金额相符",
            place);
    default:
        return batch_refuse_with_hint(why, CELL_UNIT,
                                      "%s提及万元、外币等，无法判断表中金额是否以此为单位："
                                      "请在列名行上方写明“单位：元”或“单位：万元”，再重新提交",
                                      place);
    }
}

/* Returns true if the column holds an amount and the file has that column. */
static bool is_amount_column_in_file(const struct mapping *m, const struct saved_head *h,
                                     size_t column)
{
    return mapping_field(m, column)->type == FIELD_MONEY && h->header.cell[column] != BATCH_NO_CELL;
}

/* Appends the table's currency unit to a column header. Users correct rejected rows in a file that
 * has the headers but not the table's title, so the unit would otherwise be lost. */
static enum gz_err append_currency_unit_to_header(struct saved_head *h, size_t cell,
                                                  struct sheet_unit unit)
{
    const struct bytes name = h->names[cell], by = bytes_str(sheet_unit_name(unit));
    const struct bytes open = BYTES_LIT("（"), close = BYTES_LIT("）");
    struct buf         made = {.p = arena_alloc(&h->arena, name.n + by.n + open.n + close.n),
                               .cap = name.n + by.n + open.n + close.n};
    if (made.p == NULL) return GZ_MEMORY;
    TRY(buf_add(&made, name));
    TRY(buf_add(&made, open));
    TRY(buf_add(&made, by));
    TRY(buf_add(&made, close));
    h->names[cell] = buf_bytes(&made);
    return GZ_OK;
}

static enum gz_err apply_currency_unit_to_column(const struct mapping *m, size_t column,
                                                 struct saved_head *h, struct conversion *c,
                                                 struct batch_refusal *why)
{
    const size_t            cell = h->header.cell[column];
    const struct sheet_unit own = h->units[cell], unit = sheet_unit_join(own, h->unit);
    const struct bytes      name = m->columns[column].header;
    if (unit.says == UNIT_UNSAID) return GZ_OK;
    if (unit.says != UNIT_YUAN)
        return batch_refuse_with_hint(
            why, CELL_UNIT,
            unit.says == UNIT_FOREIGN ? "列“%.*s”为外币：本系统仅登记人民币金额"
            : unit.says == UNIT_UNKNOWN
                ? "列“%.*s”的单位无法识别：请将金额换算为元或万元"
                : "列“%.*s”的单位与表格其他位置所写的不同：请只保留一种，与金额相符",
            (int)name.n, (const char *)name.p);
    if (c->fen && unit.power != FEN_POWER)
        return batch_refuse_with_hint(
            why, CELL_UNIT,
            "映射规定列“%.*s”以分为单位，表格写的是%s：请改正表格，或在映射中删去 fen", (int)name.n,
            (const char *)name.p, sheet_unit_name(unit));
    if (c->fen || unit.power == 0) return GZ_OK;
    c->power = unit.power;
    c->sheet = SHEET_MONEY;
    return own.says == UNIT_UNSAID ? append_currency_unit_to_header(h, cell, unit) : GZ_OK;
}

/* Rejects the file if a note below or beside the table states a currency unit other than the one
 * used for its amounts. Amounts are never scaled by such a note, because it may belong to another
 * table. */
static enum gz_err check_footer_currency_unit_matches_columns(
    const struct mapping *m, const struct saved_head *h, const struct stated_currency_unit *below,
    const struct mapping_column *columns, struct batch_refusal *why)
{
    if (below->unit.says == UNIT_UNSAID) return GZ_OK;
    for (size_t i = 0; i < m->columns_n; i++) {
        const struct conversion *c = &columns[i].conversion;
        const int                power = c->fen ? FEN_POWER : c->power;
        if (!is_amount_column_in_file(m, h, i) ||
            (below->unit.says == UNIT_YUAN && below->unit.power == power))
            continue;
        return batch_refuse_with_hint(
            why, CELL_UNIT,
            "表格下方或旁边写有金额的单位（%s），列名行上方未写明：请将其移至列名行上方，或删去",
            below->unit.says == UNIT_YUAN ? sheet_unit_name(below->unit) : "万元或外币");
    }
    return GZ_OK;
}

static enum gz_err apply_currency_units_to_columns(const struct mapping *m, struct saved_head *h,
                                                   struct mapping_column *columns,
                                                   struct batch_refusal  *why)
{
    for (size_t i = 0; i < m->columns_n; i++) {
        if (h->header.cell[i] == BATCH_NO_CELL) continue;
        if (is_amount_column_in_file(m, h, i))
            TRY(apply_currency_unit_to_column(m, i, h, &columns[i].conversion, why));
        if (header_text_read(h->names[h->header.cell[i]]).is_percent)
            columns[i].conversion.rate = RATE_PERCENT;
    }
    return GZ_OK;
}

/* Returns true if every amount column states its own unit. */
static bool all_amount_columns_state_unit(const struct mapping *m, const struct saved_head *h)
{
    bool all = true;
    for (size_t i = 0; i < m->columns_n; i++)
        if (is_amount_column_in_file(m, h, i))
            all &= h->units[h->header.cell[i]].says != UNIT_UNSAID;
    return all;
}

static bool has_amount_columns(const struct mapping *m, const struct saved_head *h)
{
    bool is_found = m->corrects_field >= 0;
    for (size_t i = 0; i < m->columns_n; i++) is_found |= is_amount_column_in_file(m, h, i);
    return is_found;
}

enum gz_err spreadsheet_header_apply_currency_units(const struct mapping *m, struct bytes rows,
                                                    struct bytes sheet_name, struct saved_head *h,
                                                    struct mapping_column *columns,
                                                    struct batch_refusal  *why)
{
    DEFER(charset_close) struct charset_decoder *decoder = NULL;
    struct stated_currency_unit                  stated = {0}, below = {0};
    if (!has_amount_columns(m, h)) return GZ_OK;
    TRY(charset_open(m->charset, &decoder));
    struct spreadsheet_row_reader r = {.m = m, .decoder = decoder, .arena = &h->arena};
    find_currency_units_above_table(&r, rows, h, &stated);
    find_currency_unit_in_title(&stated, sheet_name, 0);
    /* If every amount column states its own currency unit, an ambiguous unit in the table's title
     * does not matter. */
    if (stated.unit.says == UNIT_UNCLEAR && all_amount_columns_state_unit(m, h))
        stated.unit.says = UNIT_UNSAID;
    if (stated.unit.says != UNIT_UNSAID && stated.unit.says != UNIT_YUAN)
        return reject_unusable_currency_unit(&stated, why);
    /* A file of corrections must give its amounts in yuan. Its new values are plain text, so a unit
     * such as 万元 (10,000 yuan) cannot be applied to them. */
    if (m->corrects_field >= 0 && stated.unit.power != 0)
        return batch_refuse_with_hint(
            why, CELL_UNIT, "表格写明以%s为单位，而更正后的金额须以元写：请换算后删去该说明",
            sheet_unit_name(stated.unit));
    h->unit = stated.unit;
    TRY(apply_currency_units_to_columns(m, h, columns, why));
    find_currency_units_in_first_and_last_rows(&r, rows, h, &below);
    if (below.unit.says == UNIT_UNCLEAR && stated.unit.says != UNIT_UNSAID) return GZ_OK;
    return check_footer_currency_unit_matches_columns(m, h, &below, columns, why);
}
