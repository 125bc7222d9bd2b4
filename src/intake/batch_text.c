#include "intake/batch_text.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/wiped_buf.h"
#include "intake/cell_split.h"
#include "intake/charset_sign.h"
#include "intake/row_reader.h"
#include "intake/typed_cell.h"

static void wipe_converted_text(struct batch_text *t)
{
    wiped_buf_fini(&t->made);
}

void batch_text_fini(struct batch_text *t)
{
    wipe_converted_text(t);
    free(t->columns);
    t->columns = NULL;
    spreadsheet_header_free(&t->head);
}

/* --- rejecting files that are not tabular text ------------------------------------------------ */

/* Rejects archives, PDFs and other binary files as such. Otherwise the user would get a misleading
 * error about the header row or the charset. */
static enum gz_err reject_binary_file(const struct mapping *m, struct bytes content,
                                      struct batch_refusal *why)
{
    static const struct bytes old_workbook = {(const uint8_t *)"\xd0\xcf\x11\xe0", 4};
    static const struct bytes starts[] = {
        BYTES_LIT("PK\x03\x04"), /* ZIP, including xlsx, docx and ofd */
        BYTES_LIT("\x1f\x8b"),   /* gzip archive */
        BYTES_LIT("Rar!"),       BYTES_LIT("7z\xbc\xaf"), BYTES_LIT("%PDF-"),
    };
    if (bytes_starts(content, old_workbook))
        return batch_refuse(why, &(struct row_defect){.what = m->spreadsheet ? CELL_WORKBOOK_OLD
                                                                             : CELL_BATCH_BINARY});
    for (size_t i = 0; i < COUNT_OF(starts); i++)
        if (bytes_starts(content, starts[i]))
            return batch_refuse(why, &(struct row_defect){.what = CELL_BATCH_BINARY});
    return GZ_OK;
}

/* Rejects HTML and XML that pose as spreadsheets. Web systems export HTML named .xls, and older
 * programs save workbooks as XML. */
static enum gz_err reject_html_or_xml(const struct mapping *m, struct bytes text,
                                      struct batch_refusal *why)
{
    static const char *const starts[] = {"<html",  "<!doctype", "<table", "<meta", "<head",
                                         "<style", "<div",      "<?xml",  "<!--",  "<body"};
    size_t                   at = 0;
    if (m->format == ROWS_XML) return GZ_OK;
    while (at < text.n && strchr(" \t\r\n", text.p[at]) != NULL && text.p[at] != 0) at++;
    const struct bytes head = bytes_slice(text, at, text.n);
    for (size_t i = 0; i < COUNT_OF(starts); i++) {
        const size_t n = strlen(starts[i]);
        if (head.n < n || strncasecmp((const char *)head.p, starts[i], n) != 0) continue;
        return batch_refuse_with_hint(
            why, CELL_BATCH_BINARY,
            "该文件是网页或 XML，不是表格（部分系统将其命名为 .xls）：请用 Excel 或 WPS 打开，"
            "另存为%s",
            m->spreadsheet ? " .xlsx" : "映射规定的文本格式");
    }
    return GZ_OK;
}

/* --- determining the file's charset ----------------------------------------------------------- */

static enum gz_err reject_wrong_charset(const struct mapping *m, enum charset_sign sign,
                                        struct batch_refusal *why)
{
    static const char *const is[] = {[SIGN_NONE] = "",
                                     [SIGN_GB18030] = "GB 18030（ANSI）",
                                     [SIGN_UTF8] = "UTF-8",
                                     [SIGN_UTF16] = "UTF-16（Unicode 文本）"};
    static const char *const wanted[] = {[CHARSET_GB18030] = "GB 18030", [CHARSET_UTF8] = "UTF-8"};
    return batch_refuse_with_hint(
        why, CELL_HEADER_CHARSET,
        "文件的编码是 %s，映射规定的是 %s，整个文件未读：请按 %s 重新导出，或在映射中改正 charset",
        is[sign], wanted[m->charset], wanted[m->charset]);
}

/* Determines the file's charset and strips any byte order mark. A charset other than the configured
 * one is rejected, unless the mapping has `spreadsheet: true`. Even then the file needs a byte
 * order mark or a header row, which would expose a wrong guess. */
static enum gz_err determine_file_charset(struct batch_text *t, struct batch_refusal *why)
{
    enum charset_sign sign = SIGN_NONE;
    size_t            n = 0;
    const bool        has_mark = charset_from_byte_order_mark(t->rows, &n) != SIGN_NONE;
    if (n == t->rows.n) { /* A file with only a byte order mark is empty. */
        t->rows.n = 0;
        return GZ_OK;
    }
    TRY(charset_contradicts(t->mapping.charset, t->rows, &sign));
    const bool is_charset_certain = has_mark || (sign != SIGN_UTF16 && t->mapping.positions_n == 0);
    if (sign != SIGN_NONE && (!t->mapping.spreadsheet || !is_charset_certain))
        return reject_wrong_charset(&t->mapping, sign, why);
    if (sign == SIGN_UTF16) {
        const enum gz_err e = charset_from_utf16(t->rows, &t->made);
        if (e == GZ_MALFORMED) return reject_wrong_charset(&t->mapping, sign, why);
        TRY(e);
        t->rows = buf_bytes(&t->made);
        n = 0;
    }
    t->rows = bytes_slice(t->rows, n, t->rows.n);
    if (sign != SIGN_NONE)
        t->mapping.charset = sign == SIGN_GB18030 ? CHARSET_GB18030 : CHARSET_UTF8;
    return GZ_OK;
}

/* Converts CR line ends to LF. Excel's "CSV (Macintosh)" uses CR alone. */
static enum gz_err convert_cr_line_ends(struct batch_text *t)
{
    const struct bytes text = t->rows;
    if (t->mapping.format == ROWS_XML || bytes_find(text, '\r') == text.n ||
        bytes_find(text, '\n') < text.n)
        return GZ_OK;
    struct buf made = {0};
    TRY(buf_add(&made, text));
    for (size_t i = 0; i < made.n; i++)
        if (made.p[i] == '\r') made.p[i] = '\n';
    wipe_converted_text(t);
    t->made = made;
    t->rows = buf_bytes(&made);
    return GZ_OK;
}

/* --- preparing files that were saved from a spreadsheet --------------------------------------- */

static enum gz_err allow_hand_typed_values_in_columns(struct batch_text *t)
{
    struct mapping *m = &t->mapping;
    t->columns = calloc(m->columns_n, sizeof t->columns[0]);
    if (t->columns == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < m->columns_n; i++) {
        const struct kind_field *f = mapping_field(m, i);
        struct conversion       *c = &t->columns[i].conversion;
        t->columns[i] = m->columns[i];
        typed_cell_enable_lenient_parsing(f, c);
        if (m->columns[i].has_clock) c->sheet = SHEET_DAY;
        if (f->type == FIELD_MONEY && m->has_places) c->sheet = SHEET_TEXT;
    }
    m->columns = t->columns;
    m->event.sheet = SHEET_NUMBER;
    return GZ_OK;
}

static enum gz_err convert_workbook_to_csv(struct batch_text *t, struct batch_refusal *why)
{
    struct mapping                    *m = &t->mapping;
    const struct workbook_read_options wish = {
        .mapping = m, .omitted_column = m->note, .chosen_sheet = &t->sheet};
    enum cell_defect  defect = CELL_NONE;
    const enum gz_err e = workbook_read(t->rows, &wish, &t->made, &defect);
    if (e == GZ_MALFORMED || e == GZ_LIMIT) {
        (void)batch_refuse(why, &(struct row_defect){.what = defect});
        return e;
    }
    TRY(e);
    t->rows = buf_bytes(&t->made);
    m->format = ROWS_CSV;
    m->delimiter = BYTES_LIT(",");
    m->charset = CHARSET_UTF8;
    m->is_sheet = true;
    return GZ_OK;
}

/* Rejects a workbook that states a unit and also scales numbers by their cell format, such as
 * 230000 shown as 23.0 under 单位：万元 ("unit: 10,000 yuan"). It is unclear whether the unit
 * applies to the stored or the displayed number. */
static enum gz_err reject_workbook_with_amounts_scaled_twice(const struct batch_text *t,
                                                             struct batch_refusal    *why)
{
    bool is_scaled = false;
    for (size_t i = 0; i < t->mapping.columns_n; i++)
        is_scaled |= t->columns[i].conversion.power != 0;
    if (!is_scaled || !t->sheet.has_scaled_format) return GZ_OK;
    return batch_refuse_with_hint(why, CELL_UNIT,
                                  "表格写明以%s为单位，但部分单元格仅按该单位显示，实际数值为元："
                                  "请将这些单元格的格式改为常规，使金额与写明的单位一致后重新提交",
                                  sheet_unit_name(t->head->unit));
}

/* Finds the header row, and takes the delimiter from it and any unit from the titles above it. A
 * file with an invalid header is left unchanged for the row reader to reject. */
static enum gz_err detect_header_and_currency_units(struct batch_text *t, struct batch_refusal *why)
{
    struct mapping              *m = &t->mapping;
    struct batch_header_location where;
    TRY(batch_head_find_header_row(m, t->rows, &where));
    if (where.line == 0 || where.defect != CELL_NONE) return GZ_OK;
    m->format = where.format;
    m->delimiter = where.delimiter;
    /* Removes trailing lines that are empty or hold only delimiters, now that the delimiter is
     * known. */
    t->rows = row_cut_end(m, t->rows);
    TRY(spreadsheet_header_parse(m, t->rows, &where, &t->head));
    m->titles = t->head->above + t->head->rows;
    m->head = t->head;
    TRY(spreadsheet_header_apply_currency_units(m, t->rows, bytes_str(t->sheet.name), t->head,
                                                t->columns, why));
    return reject_workbook_with_amounts_scaled_twice(t, why);
}

static enum gz_err count_cells_in_first_row(const struct mapping *m, struct bytes rows, size_t *n)
{
    DEFER(buf_fini) struct buf room = {0};
    struct bytes               row = {0};
    unsigned                   lines;
    *n = 0;
    if (!cell_take_row(m, ROW_SIZE_MAX, &rows, &row, &lines)) return GZ_OK;
    TRY(buf_reserve(&room, 9 * row.n + 64));
    struct arena      arena = {.p = room.p, .cap = room.cap};
    const enum gz_err e = cell_split(m, row, &arena, NULL, 0, n);
    if (e == GZ_MALFORMED) *n = 0;
    return e == GZ_MALFORMED ? GZ_OK : e;
}

/* For a file without a header row, picks the delimiter that gives the first row the expected number
 * of cells. */
static enum gz_err pick_delimiter_by_first_row(struct batch_text *t)
{
    struct mapping saved = t->mapping;
    size_t         n = 0;
    TRY(count_cells_in_first_row(&saved, t->rows, &n));
    for (size_t i = 0; n != saved.positions_n && batch_delimiters[i] != 0; i++) {
        saved.format = ROWS_CSV;
        saved.delimiter = (struct bytes){(const uint8_t *)&batch_delimiters[i], 1};
        TRY(count_cells_in_first_row(&saved, t->rows, &n));
        if (n == saved.positions_n) t->mapping = saved;
    }
    return GZ_OK;
}

/* --- preparing a batch file's text for parsing ------------------------------------------------ */

static enum gz_err validate_and_normalise_text_file(struct batch_text *t, struct batch_refusal *why)
{
    TRY(reject_binary_file(&t->mapping, t->rows, why));
    TRY(determine_file_charset(t, why));
    TRY(convert_cr_line_ends(t));
    return reject_html_or_xml(&t->mapping, t->rows, why);
}

enum gz_err batch_text_decode(const struct mapping *m, struct bytes content, struct batch_text *out,
                              struct batch_refusal *why)
{
    *out = (struct batch_text){.mapping = *m, .rows = content};
    return validate_and_normalise_text_file(out, why);
}

enum gz_err batch_text_open(const struct mapping *m, struct bytes content, struct batch_text *out,
                            struct batch_refusal *why)
{
    *out = (struct batch_text){.mapping = *m, .rows = content};
    if (content.n > BATCH_FILE_MAX) {
        (void)batch_refuse(why, &(struct row_defect){.what = CELL_FILE_SIZE});
        return GZ_LIMIT;
    }
    TRY(m->spreadsheet && workbook_is_one(content) ? convert_workbook_to_csv(out, why)
                                                   : validate_and_normalise_text_file(out, why));
    out->rows = row_cut_end(&out->mapping, out->rows);
    if (!m->spreadsheet || out->rows.n == 0) return GZ_OK;
    TRY(allow_hand_typed_values_in_columns(out));
    TRY(m->positions_n > 0 ? pick_delimiter_by_first_row(out)
                           : detect_header_and_currency_units(out, why));
    /* Removes trailing lines that are empty or hold only delimiters, now that the delimiter is
     * known. */
    out->rows = row_cut_end(&out->mapping, out->rows);
    return GZ_OK;
}
