/* Reads workbooks for workbook.h and workbook_sheets.h: converts cells to the text that users see.
 */
#include <libxml/xmlreader.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "intake/sheet_number_formatting.h"
#include "intake/worksheet_csv_writer.h"
#include "intake/sheet_currency_unit.h"
#include "intake/workbook_sheets.h"
#include "intake/workbook_zip_parts.h"

enum { PATH_SIZE = WORKBOOK_PATH_SIZE, FORMATS_MAX = 65536 };

struct worksheet_list_entry {
    char relationship_id[64], path[PATH_SIZE], name[WORKBOOK_NAME_MAX + 1];
    bool is_hidden;
};
struct custom_number_format {
    uint64_t                   id;
    struct sheet_number_format format;
};
struct workbook_reader {
    zip_t                      *zip;
    xmlTextReaderPtr            xml;
    size_t                      size_budget; /* Bytes that may still be decompressed. */
    /* The paths of the workbook, styles and shared strings files in the ZIP. */
    char                        main[PATH_SIZE], styles[PATH_SIZE], shared[PATH_SIZE];
    size_t                      sheets_n;
    struct worksheet_list_entry sheets[WORKBOOK_SHEETS_MAX];
    enum spreadsheet_date_epoch epoch;
    bool                        has_formats;
    /* `formats` holds the number format (struct sheet_number_format) of each cell style.
     * `custom_formats` holds the formats that the workbook defines itself (struct
     * custom_number_format). */
    struct buf                  formats, custom_formats;
    struct buf shared_strings; /* The shared strings, concatenated; `ends` has their end offsets. */
    size_t    *ends, ends_n, ends_cap;
    /* Converts the rows of the sheet being read to CSV. */
    struct worksheet_csv_writer rows;
    struct buf                  cell;
    bool                        is_formula, has_value;
    bool        divides; /* Some cell's format scales its number, showing 230000 as 23.0. */
    /* Reading ends when the sheet has more rows than this that are not empty. */
    size_t      rows_max;
    size_t      elements_left; /* Rows and cells that may still be read. */
    struct buf *merges; /* If it is set, merged cells are listed there instead of being refused. */
    bool        is_row_hidden;
    size_t      hidden_rows;
};

void workbook_sheets_close(struct workbook_reader **w)
{
    if (*w == NULL) return;
    worksheet_csv_fini(&(*w)->rows);
    wiped_buf_fini(&(*w)->cell);
    if ((*w)->zip != NULL) zip_discard((*w)->zip);
    buf_fini(&(*w)->formats);
    buf_fini(&(*w)->custom_formats);
    wiped_buf_fini(&(*w)->shared_strings);
    free((*w)->ends);
    free(*w);
    *w = NULL;
}

/* --- reading the XML parts of the ZIP file ---------------------------------------------------- */

bool workbook_is_one(struct bytes content)
{
    return bytes_starts(content, BYTES_LIT("PK\x03\x04"));
}

static enum gz_err open_workbook(struct workbook_reader *w, struct bytes content)
{
    zip_source_t *source = zip_source_buffer_create(content.p, content.n, 0, NULL);
    if (source == NULL) return GZ_MEMORY;
    w->zip = zip_open_from_source(source, ZIP_RDONLY, NULL);
    if (w->zip == NULL) zip_source_free(source);
    return w->zip == NULL ? GZ_MALFORMED : GZ_OK;
}

/* Advances to the next XML node, and sets *more to false at the end. A DOCTYPE is rejected, since
 * real workbooks never have one or define entities. */
static enum gz_err advance_xml_node(struct workbook_reader *w, bool *more)
{
    const int e = xmlTextReaderRead(w->xml);
    *more = e == 1;
    if (e < 0) return GZ_MALFORMED;
    return *more && xmlTextReaderNodeType(w->xml) == XML_READER_TYPE_DOCUMENT_TYPE ? GZ_MALFORMED
                                                                                   : GZ_OK;
}

static bool is_at_xml_node(const struct workbook_reader *w, int type, const char *name)
{
    return xmlTextReaderNodeType(w->xml) == type &&
           strcmp((const char *)xmlTextReaderConstLocalName(w->xml), name) == 0;
}

static bool has_too_many_rows(const struct workbook_reader *w)
{
    return w->rows.filled_rows > w->rows_max;
}

static enum gz_err visit_xml_nodes(struct workbook_reader *w,
                                   enum gz_err (*visit_node)(struct workbook_reader *w))
{
    for (bool more = true; more && !has_too_many_rows(w);) {
        TRY(advance_xml_node(w, &more));
        if (more) TRY(visit_node(w));
    }
    return GZ_OK;
}

/* Calls `visit_node` for each XML node of the ZIP member `name`. Returns GZ_MISSING if the workbook
 * has no such member. */
static enum gz_err visit_xml_nodes_of_part(struct workbook_reader *w, const char *name,
                                           enum gz_err (*visit_node)(struct workbook_reader *w))
{
    DEFER(workbook_part_close) struct workbook_part part = {0};
    TRY(workbook_part_open(w->zip, name, &w->size_budget, &part));
    w->xml =
        xmlReaderForIO(workbook_part_read, NULL, &part, NULL, NULL,
                       XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING | XML_PARSE_HUGE);
    if (w->xml == NULL) return GZ_MEMORY;
    const enum gz_err e = visit_xml_nodes(w, visit_node);
    xmlFreeTextReader(w->xml);
    w->xml = NULL;
    return e != GZ_OK || has_too_many_rows(w) ? e : workbook_part_check_end(&part);
}

/* Copies attribute `name`, in any namespace, to `out`, truncated to `size`. `out` is empty if the
 * attribute is absent. */
static void copy_xml_attribute(struct workbook_reader *w, const char *name, char *out, size_t size)
{
    out[0] = 0;
    while (xmlTextReaderMoveToNextAttribute(w->xml) == 1)
        if (strcmp((const char *)xmlTextReaderConstLocalName(w->xml), name) == 0) {
            const char  *value = (const char *)xmlTextReaderConstValue(w->xml);
            const size_t n = value == NULL ? 0 : strnlen(value, size - 1);
            if (n > 0) memcpy(out, value, n);
            out[n] = 0;
        }
    (void)xmlTextReaderMoveToElement(w->xml);
}

static uint64_t read_integer_attribute(struct workbook_reader *w, const char *name)
{
    char     text[TEXT_U64_SIZE];
    uint64_t n = 0;
    copy_xml_attribute(w, name, text, sizeof text);
    return text_to_u64(bytes_str(text), UINT32_MAX, &n) == GZ_OK ? n : 0;
}

/* --- reading the list of sheets and the number formats ---------------------------------------- */

static enum gz_err read_sheet_list_node(struct workbook_reader *w)
{
    char text[16];
    if (is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "workbookPr")) {
        copy_xml_attribute(w, "date1904", text, sizeof text);
        if (strcmp(text, "1") == 0 || strcmp(text, "true") == 0) w->epoch = SHEET_SINCE_1904;
    }
    if (!is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "sheet")) return GZ_OK;
    copy_xml_attribute(w, "state", text, sizeof text);
    if (w->sheets_n == WORKBOOK_SHEETS_MAX) return GZ_LIMIT;
    struct worksheet_list_entry *s = &w->sheets[w->sheets_n++];
    s->is_hidden = text[0] != 0 && strcmp(text, "visible") != 0;
    copy_xml_attribute(w, "id", s->relationship_id, sizeof s->relationship_id);
    copy_xml_attribute(w, "name", s->name, sizeof s->name);
    return GZ_OK;
}

/* Reads a Relationship element; returns false at any other node. `type` receives the last segment
 * of the type's URI, which is the same in Strict and Transitional workbooks. */
static bool read_relationship_target(struct workbook_reader *w, const char *from,
                                     char type[PATH_SIZE], char path[PATH_SIZE])
{
    char attribute[PATH_SIZE];
    if (!is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "Relationship")) return false;
    copy_xml_attribute(w, "Type", attribute, sizeof attribute);
    const char *slash = strrchr(attribute, '/');
    (void)snprintf(type, PATH_SIZE, "%s", slash == NULL ? attribute : slash + 1);
    copy_xml_attribute(w, "Target", attribute, sizeof attribute);
    workbook_part_resolve_path(from, attribute, path);
    return true;
}

static enum gz_err find_main_workbook_part_path(struct workbook_reader *w)
{
    char type[PATH_SIZE], path[PATH_SIZE];
    if (read_relationship_target(w, "", type, path) && strcmp(type, "officeDocument") == 0)
        memcpy(w->main, path, PATH_SIZE);
    return GZ_OK;
}

static enum gz_err read_relationship_node(struct workbook_reader *w)
{
    char id[sizeof w->sheets[0].relationship_id], type[PATH_SIZE], path[PATH_SIZE];
    if (!read_relationship_target(w, w->main, type, path)) return GZ_OK;
    if (strcmp(type, "styles") == 0) memcpy(w->styles, path, PATH_SIZE);
    if (strcmp(type, "sharedStrings") == 0) memcpy(w->shared, path, PATH_SIZE);
    copy_xml_attribute(w, "Id", id, sizeof id);
    for (size_t i = 0; i < w->sheets_n; i++)
        if (strcmp(w->sheets[i].relationship_id, id) == 0)
            memcpy(w->sheets[i].path, path, PATH_SIZE);
    return GZ_OK;
}

static struct sheet_number_format find_number_format_by_id(const struct workbook_reader *w,
                                                           uint64_t                      id)
{
    const struct custom_number_format *all =
        (const struct custom_number_format *)w->custom_formats.p;
    for (size_t i = 0; i < w->custom_formats.n / sizeof *all; i++)
        if (all[i].id == id) return all[i].format;
    return sheet_format_of_built_in_id(id);
}

/* Reads one XML node of a workbook's styles.xml, and stores any number format that it defines. The
 * file lists custom formats before the styles that use them. */
static enum gz_err read_style_node(struct workbook_reader *w)
{
    char code[256];
    if (w->custom_formats.n > FORMATS_MAX * sizeof(struct custom_number_format) ||
        w->formats.n > FORMATS_MAX * sizeof(struct sheet_number_format))
        return GZ_LIMIT;
    if (is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "cellXfs")) w->formats.n = 0;
    if (is_at_xml_node(w, XML_READER_TYPE_END_ELEMENT, "cellXfs")) w->has_formats = true;
    if (is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "numFmt")) {
        copy_xml_attribute(w, "formatCode", code, sizeof code);
        const struct custom_number_format f = {read_integer_attribute(w, "numFmtId"),
                                               sheet_format_parse(bytes_str(code))};
        return buf_add(&w->custom_formats, (struct bytes){(const uint8_t *)&f, sizeof f});
    }
    if (w->has_formats || !is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "xf")) return GZ_OK;
    const struct sheet_number_format f =
        find_number_format_by_id(w, read_integer_attribute(w, "numFmtId"));
    return buf_add(&w->formats, (struct bytes){(const uint8_t *)&f, sizeof f});
}

/* --- reading shared strings and cell values --------------------------------------------------- */

/* Decodes escapes in place: _x000D_ is a carriage return, and _x005F_ an underscore. Only ASCII
 * characters are decoded. */
static void decode_workbook_escapes(struct buf *text, size_t from)
{
    size_t n = from;
    for (size_t i = from; i < text->n; n++) {
        const bool is_escape =
            workbook_has_char_escape_prefix(bytes_slice(buf_bytes(text), i, text->n)) &&
            text->p[i + 2] == '0' && text->p[i + 3] == '0' && text->p[i + 4] <= '7';
        const uint8_t low = is_escape ? text->p[i + 5] : 0;
        text->p[n] = !is_escape ? text->p[i]
                                : (uint8_t)((text->p[i + 4] - '0') << 4 |
                                            text_hex_digit(low | (low > '9' ? 0x20 : 0)));
        i += is_escape ? WORKBOOK_ESCAPE_SIZE : 1;
    }
    text->n = n;
}

/* Appends the text of the current element, from <v> or <t>, without phonetic guides (<rPh>). If a
 * cell has both, <t> wins. */
static enum gz_err read_xml_element_text(struct workbook_reader *w, const char *element,
                                         struct buf *out)
{
    bool         more = !xmlTextReaderIsEmptyElement(w->xml), is_text = false, has_text = false;
    int          aloud = 0;
    const size_t from = out->n;
    while (more) {
        TRY(advance_xml_node(w, &more));
        if (is_at_xml_node(w, XML_READER_TYPE_END_ELEMENT, element)) break;
        if (is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "rPh")) aloud++;
        if (is_at_xml_node(w, XML_READER_TYPE_END_ELEMENT, "rPh")) aloud--;
        if (is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "f")) w->is_formula = true;
        if (is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "is")) out->n = from;
        const bool is_t = is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "t");
        const bool is_own = is_t || (!has_text && is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "v"));
        has_text |= is_t;
        w->has_value |= is_own;
        if (is_own) is_text = !xmlTextReaderIsEmptyElement(w->xml);
        else if (xmlTextReaderNodeType(w->xml) == XML_READER_TYPE_END_ELEMENT) is_text = false;
        const xmlChar *value = xmlTextReaderConstValue(w->xml);
        if (is_text && aloud == 0 && value != NULL) TRY(buf_add_str(out, (const char *)value));
        if (out->n - from > WORKBOOK_CELL_MAX) return GZ_LIMIT;
    }
    decode_workbook_escapes(out, from);
    return GZ_OK;
}

static enum gz_err read_shared_string_node(struct workbook_reader *w)
{
    if (!is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "si")) return GZ_OK;
    if (w->ends_n == w->ends_cap) {
        const size_t cap = 2 * w->ends_cap + 1024;
        size_t      *grown = reallocarray(w->ends, cap, sizeof *grown);
        if (grown == NULL) return GZ_MEMORY;
        w->ends = grown;
        w->ends_cap = cap;
    }
    TRY(read_xml_element_text(w, "si", &w->shared_strings));
    w->ends[w->ends_n++] = w->shared_strings.n;
    return GZ_OK;
}

static enum gz_err resolve_shared_string(struct workbook_reader *w, struct buf *cell)
{
    uint64_t i;
    if (text_to_u64(buf_bytes(cell), UINT32_MAX, &i) != GZ_OK || i >= w->ends_n)
        return GZ_MALFORMED;
    const size_t from = i == 0 ? 0 : w->ends[i - 1];
    cell->n = 0;
    return buf_add(cell, bytes_slice(buf_bytes(&w->shared_strings), from, w->ends[i]));
}

static const struct sheet_number_format *format_of_style(const struct workbook_reader *w,
                                                         uint64_t                      style)
{
    static const struct sheet_number_format plain = {0};
    const struct sheet_number_format       *all = (const struct sheet_number_format *)w->formats.p;
    return style < w->formats.n / sizeof *all ? &all[style] : &plain;
}

static enum gz_err format_numeric_cell(struct workbook_reader *w, const char *cell_reference,
                                       uint64_t style, struct buf *cell)
{
    const enum number_to_text_mode conversion =
        worksheet_csv_get_cell_number_mode(&w->rows, cell_reference);
    char                              text[SHEET_NUMBER_SIZE];
    const struct sheet_number_format *format = format_of_style(w, style);
    const struct bytes                formatted =
        sheet_number_format_as_text(buf_bytes(cell), format, w->epoch, conversion, text);
    w->divides |= format->divides;
    if (formatted.n == 0) return GZ_OK; /* Not a number: keep the stored text. */
    cell->n = 0;
    return buf_add(cell, formatted);
}

/* Trims whitespace, which programs that indent their XML also put around numbers. */
static void trim_cell_whitespace(struct buf *cell)
{
    static const char blanks[] = " \t\r\n";
    size_t            from = 0;
    while (cell->n > 0 && strchr(blanks, cell->p[cell->n - 1]) != NULL) cell->n--;
    while (from < cell->n && strchr(blanks, cell->p[from]) != NULL) from++;
    cell->n -= from;
    memmove(cell->p, cell->p + from, cell->n);
}

/* Converts a cell's stored value to its displayed text. A formula whose result is empty text leaves
 * the cell empty. A formula without a stored result becomes "=", which validation rejects. */
static enum gz_err convert_cell_to_display_text(struct workbook_reader *w,
                                                const char *cell_reference, const char *type,
                                                uint64_t style, struct buf *cell)
{
    const bool is_kept = !w->is_formula || (w->has_value && strcmp(type, "str") == 0);
    if (cell->n == 0) return is_kept ? GZ_OK : buf_add_str(cell, "=");
    if (strcmp(type, "str") != 0 && strcmp(type, "inlineStr") != 0) trim_cell_whitespace(cell);
    if (strcmp(type, "s") == 0) return resolve_shared_string(w, cell);
    if (strcmp(type, "b") == 0) {
        const bool is_true = cell->p[0] == '1';
        cell->n = 0;
        return buf_add_str(cell, is_true ? "TRUE" : "FALSE");
    }
    if (strcmp(type, "d") == 0) { /* An ISO 8601 date, such as 2026-03-05T09:30:00. */
        const size_t                      at = bytes_find(buf_bytes(cell), 'T');
        const struct sheet_number_format *format = format_of_style(w, style);
        if (at < cell->n) cell->p[at] = ' ';
        if (format->day && !format->time) cell->n = at;
    }
    return type[0] == 0 || strcmp(type, "n") == 0
               ? format_numeric_cell(w, cell_reference, style, cell)
               : GZ_OK;
}

static enum gz_err read_worksheet_cell(struct workbook_reader *w)
{
    char place[16], type[16];
    copy_xml_attribute(w, "r", place, sizeof place);
    copy_xml_attribute(w, "t", type, sizeof type);
    const uint64_t style = read_integer_attribute(w, "s");
    w->cell.n = 0;
    w->is_formula = w->has_value = false;
    TRY(read_xml_element_text(w, "c", &w->cell));
    TRY(convert_cell_to_display_text(w, place, type, style, &w->cell));
    return worksheet_csv_add_cell(&w->rows, place, buf_bytes(&w->cell));
}

/* Starts a row. First emits any preceding empty rows, which the file may omit. */
static enum gz_err begin_worksheet_row(struct workbook_reader *w)
{
    char     number[TEXT_U64_SIZE];
    uint64_t line = 0;
    copy_xml_attribute(w, "r", number, sizeof number);
    if (number[0] != 0) TRY(text_to_u64(bytes_str(number), WORKBOOK_ROWS_MAX, &line));
    copy_xml_attribute(w, "hidden", number, sizeof number);
    w->is_row_hidden = strcmp(number, "1") == 0 || strcmp(number, "true") == 0;
    while (w->rows.rows_written + 1 < line) TRY(worksheet_csv_end_row(&w->rows));
    return xmlTextReaderIsEmptyElement(w->xml) ? worksheet_csv_end_row(&w->rows) : GZ_OK;
}

static enum gz_err end_worksheet_row(struct workbook_reader *w)
{
    const size_t filled_before = w->rows.filled_rows;
    TRY(worksheet_csv_end_row(&w->rows));
    if (w->is_row_hidden && w->rows.rows_written > w->rows.header_line)
        w->hidden_rows += w->rows.filled_rows - filled_before;
    return GZ_OK;
}

static enum gz_err read_merged_cells(struct workbook_reader *w)
{
    char text[64];
    copy_xml_attribute(w, "ref", text, sizeof text);
    const struct worksheet_merge range = worksheet_csv_read_range(text);
    if (w->merges == NULL) worksheet_csv_check_merged_cells(&w->rows, range);
    if (w->merges == NULL || range.first_line <= w->rows.header_line) return GZ_OK;
    return buf_add(w->merges, (struct bytes){(const uint8_t *)&range, sizeof range});
}

static enum gz_err read_worksheet_node(struct workbook_reader *w)
{
    if (xmlTextReaderNodeType(w->xml) == XML_READER_TYPE_ELEMENT && w->elements_left-- == 0)
        return GZ_LIMIT;
    if (is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "row")) return begin_worksheet_row(w);
    if (is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "c")) return read_worksheet_cell(w);
    if (is_at_xml_node(w, XML_READER_TYPE_END_ELEMENT, "row")) return end_worksheet_row(w);
    return is_at_xml_node(w, XML_READER_TYPE_ELEMENT, "mergeCell") ? read_merged_cells(w) : GZ_OK;
}

/* --- opening the workbook and choosing the sheet to import ------------------------------------ */

static enum gz_err visit_xml_nodes_if_part_exists(
    struct workbook_reader *w, const char *name,
    enum gz_err (*visit_node)(struct workbook_reader *w))
{
    const enum gz_err e = visit_xml_nodes_of_part(w, name, visit_node);
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Reads the workbook's list of sheets, its styles and its shared strings. Missing styles that the
 * workbook refers to are an error, because 5.25% would then be read as 0.0525 and dates as
 * numbers. */
static enum gz_err read_sheet_list_and_styles(struct workbook_reader *w)
{
    char relations[PATH_SIZE];
    (void)snprintf(w->main, PATH_SIZE, "xl/workbook.xml");
    TRY(visit_xml_nodes_if_part_exists(w, "_rels/.rels", find_main_workbook_part_path));
    workbook_part_build_rels_path(w->main, relations);
    const enum gz_err e = visit_xml_nodes_of_part(w, w->main, read_sheet_list_node);
    if (e == GZ_OK) TRY(visit_xml_nodes_of_part(w, relations, read_relationship_node));
    else if (e != GZ_MISSING) return e;
    if (w->sheets_n == 0)
        (void)snprintf(w->sheets[w->sheets_n++].path, PATH_SIZE, "xl/worksheets/sheet1.xml");
    if (w->styles[0] != 0) TRY(visit_xml_nodes_of_part(w, w->styles, read_style_node));
    else TRY(visit_xml_nodes_if_part_exists(w, "xl/styles.xml", read_style_node));
    return visit_xml_nodes_if_part_exists(w, w->shared[0] != 0 ? w->shared : "xl/sharedStrings.xml",
                                          read_shared_string_node);
}

/* Reads all visible sheets and keeps the best. The others may hold a chart, or instructions with a
 * sample header row. If two sheets have data rows, the workbook is rejected, because skipping one
 * would lose data. */
static enum gz_err convert_best_sheet_to_csv(struct workbook_reader *w, struct buf *csv,
                                             enum cell_defect *defect)
{
    enum sheet_table_match_level best_match = SHEET_NO_HEADER;
    enum cell_defect best_defect = CELL_WORKBOOK; /* Excel opens none without a visible sheet. */
    for (size_t i = 0, visible = 0; i < w->sheets_n; i++) {
        DEFER(wiped_buf_fini) struct buf sheet = {0};
        if (w->sheets[i].is_hidden) continue;
        worksheet_csv_begin_sheet(&w->rows, &sheet);
        w->rows.has_unit = sheet_unit_stated(bytes_str(w->sheets[i].name)).power != 0;
        w->divides = false;
        TRY(visit_xml_nodes_of_part(w, w->sheets[i].path, read_worksheet_node));
        if (w->rows.match == SHEET_ROWS && best_match == SHEET_ROWS) {
            *defect = CELL_WORKBOOK_SHEETS;
            return GZ_MALFORMED;
        }
        if (visible++ > 0 && w->rows.match <= best_match) continue;
        best_match = w->rows.match;
        best_defect = w->rows.defect;
        if (w->rows.options.chosen_sheet != NULL) {
            struct workbook_sheet_info *chosen = w->rows.options.chosen_sheet;
            (void)snprintf(chosen->name, sizeof chosen->name, "%s", w->sheets[i].name);
            chosen->has_scaled_format = w->divides;
            chosen->index = i;
            chosen->has_others = w->sheets_n > 1;
        }
        wiped_buf_fini(csv);
        *csv = sheet;
        sheet = (struct buf){0};
    }
    if (best_defect == CELL_NONE) return GZ_OK;
    *defect = best_defect;
    return GZ_MALFORMED;
}

static enum gz_err open_reader(struct bytes content, size_t size_max, size_t elements_max,
                               struct workbook_reader **out)
{
    struct workbook_reader *w = *out = calloc(1, sizeof *w);
    if (w == NULL) return GZ_MEMORY;
    w->size_budget = size_max;
    w->rows_max = SIZE_MAX;
    w->elements_left = elements_max;
    TRY(open_workbook(w, content));
    const enum gz_err e = read_sheet_list_and_styles(w);
    return e == GZ_MISSING ? GZ_MALFORMED : e;
}

enum gz_err workbook_read(struct bytes content, const struct workbook_read_options *options,
                          struct buf *csv, enum cell_defect *defect)
{
    DEFER(workbook_sheets_close) struct workbook_reader *w = NULL;
    *defect = CELL_WORKBOOK;
    enum gz_err e = open_reader(content, WORKBOOK_UNPACKED_MAX, SIZE_MAX, &w);
    if (e == GZ_OK) {
        w->rows.options = *options;
        e = convert_best_sheet_to_csv(w, csv, defect);
    }
    if (e == GZ_LIMIT) *defect = CELL_WORKBOOK_SIZE;
    return e == GZ_MISSING ? GZ_MALFORMED : e;
}

/* --- reading every sheet ---------------------------------------------------------------------- */

enum gz_err workbook_sheets_open(struct bytes content, struct workbook_reader **out)
{
    return open_reader(content, WORKBOOK_SHEETS_UNPACKED_MAX, WORKBOOK_ELEMENTS_MAX, out);
}

size_t workbook_sheets_count(const struct workbook_reader *w)
{
    return w->sheets_n;
}

bool workbook_sheets_is_hidden(const struct workbook_reader *w, size_t index)
{
    return w->sheets[index].is_hidden;
}

enum gz_err workbook_sheets_read(struct workbook_reader *w, const struct worksheet_request *request,
                                 struct buf *csv, struct worksheet_result *out)
{
    const struct worksheet_list_entry *sheet = &w->sheets[request->index];
    assert(request->index < w->sheets_n && request->columns_n <= WORKBOOK_COLUMNS_MAX);
    worksheet_csv_begin_sheet(&w->rows, csv);
    w->rows.match = SHEET_ROWS; /* The caller finds the header himself. */
    w->rows.header_line = request->header_line;
    w->rows.columns = request->columns_n;
    for (size_t i = 0; i < request->columns_n; i++) w->rows.conversions[i] = request->modes[i];
    w->rows_max = request->rows_max;
    w->merges = request->merges;
    w->hidden_rows = 0;
    w->divides = false;
    const enum gz_err e = visit_xml_nodes_of_part(w, sheet->path, read_worksheet_node);
    *out = (struct worksheet_result){
        {.has_scaled_format = w->divides}, has_too_many_rows(w), w->rows.defect, w->hidden_rows};
    memcpy(out->info.name, sheet->name, sizeof sheet->name);
    return e == GZ_MISSING ? GZ_MALFORMED : e;
}
