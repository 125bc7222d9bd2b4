#include "intake/workbook.h"

#include <stdio.h>
#include <string.h>
#include <zip.h>

#include "base/text.h"
#include "intake/workbook_sheets.h"

#define XML_HEAD "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
#define OFFICE   "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
#define PACKAGE  "http://schemas.openxmlformats.org/package/2006/"
#define SHEETS   "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
#define TYPES    "application/vnd.openxmlformats-officedocument.spreadsheetml."

/* A cell style. numFmtId 49 is the Text format, which keeps typed input unchanged. The styles in
 * cellXfs are in the order of enum workbook_cell_style. */
#define CELL_STYLE(font, fill)                                                                     \
    "<xf numFmtId=\"49\" fontId=\"" font "\" fillId=\"" fill "\" borderId=\"0\" xfId=\"0\" "       \
    "applyNumberFormat=\"1\" applyFont=\"1\" applyFill=\"1\"/>"
#define CELL_STYLES                                                                                \
    CELL_STYLE("0", "0") CELL_STYLE("1", "0") CELL_STYLE("2", "2") CELL_STYLE("3", "0")
static const char content_types[] =
    XML_HEAD "<Types xmlns=\"" PACKAGE "content-types\">"
             "<Default Extension=\"rels\" ContentType=\"application/vnd.openxmlformats-package"
             ".relationships+xml\"/><Default Extension=\"xml\" ContentType=\"application/xml\"/>"
             "<Override PartName=\"/xl/workbook.xml\" ContentType=\"" TYPES "sheet.main+xml\"/>"
             "<Override PartName=\"/xl/styles.xml\" ContentType=\"" TYPES "styles+xml\"/>";
static const char root_relations[] =
    XML_HEAD "<Relationships xmlns=\"" PACKAGE "relationships\"><Relationship Id=\"rId1\" "
             "Type=\"" OFFICE "/officeDocument\" Target=\"xl/workbook.xml\"/></Relationships>";
static const char styles[] = XML_HEAD
    "<styleSheet xmlns=\"" SHEETS "\"><fonts count=\"4\"><font><sz val=\"11\"/></font>"
    "<font><b/><sz val=\"11\"/></font><font><b/><sz val=\"11\"/><color rgb=\"FFB0261E\"/></font>"
    "<font><sz val=\"11\"/><color rgb=\"FFB0261E\"/></font></fonts>"
    "<fills count=\"3\"><fill><patternFill patternType=\"none\"/></fill><fill><patternFill "
    "patternType=\"gray125\"/></fill><fill><patternFill patternType=\"solid\"><fgColor "
    "rgb=\"FFFBE9E7\"/></patternFill></fill></fills><borders count=\"1\"><border/></borders>"
    "<cellStyleXfs count=\"1\"><xf numFmtId=\"0\" fontId=\"0\" fillId=\"0\" borderId=\"0\"/>"
    "</cellStyleXfs><cellXfs count=\"4\">" CELL_STYLES
    "</cellXfs><cellStyles count=\"1\"><cellStyle name=\"Normal\" xfId=\"0\" builtinId=\"0\"/>"
    "</cellStyles></styleSheet>";

bool workbook_has_char_escape_prefix(struct bytes text)
{
    if (text.n < WORKBOOK_ESCAPE_SIZE || text.p[0] != '_' || text.p[1] != 'x' || text.p[6] != '_')
        return false;
    for (size_t i = 2; i < 6; i++)
        if (text_hex_digit(text.p[i] | (text.p[i] > '9' ? 0x20 : 0)) < 0) return false;
    return true;
}

/* Whole columns get the Text format, so that it also applies to cells that the user fills in
 * later. */
enum gz_err workbook_begin_sheet(struct buf *sheet, size_t columns)
{
    TRY(buf_add_str(sheet, XML_HEAD "<worksheet xmlns=\"" SHEETS "\"><sheetViews><sheetView "
                                    "workbookViewId=\"0\"><pane ySplit=\"1\" topLeftCell=\"A2\" "
                                    "state=\"frozen\"/></sheetView></sheetViews>"));
    return buf_addf(sheet,
                    "<cols><col min=\"1\" max=\"%zu\" width=\"22\" style=\"0\" customWidth=\"1\"/>"
                    "</cols><sheetData><row>",
                    columns);
}

/* Appends XML-escaped text. Control characters are shown by their code, so that the user can find
 * and remove them. A literal _x0041_ is escaped, or Excel would read it as A. */
static enum gz_err append_xml_escaped_text(struct buf *out, struct bytes text)
{
    for (size_t i = 0; i < text.n; i++) {
        const uint8_t c = text.p[i];
        if (workbook_has_char_escape_prefix(bytes_slice(text, i, text.n)))
            TRY(buf_add_str(out, "_x005F_"));
        else if (c == '&') TRY(buf_add_str(out, "&amp;"));
        else if (c == '<') TRY(buf_add_str(out, "&lt;"));
        else if (c < ' ' && c != '\t' && c != '\n') TRY(buf_addf(out, "\\x%02X", c));
        else TRY(buf_add_byte(out, c));
    }
    return GZ_OK;
}

enum gz_err workbook_add_cell(struct buf *sheet, struct bytes text, enum workbook_cell_style style)
{
    TRY(buf_addf(sheet, "<c s=\"%d\" t=\"inlineStr\"><is><t xml:space=\"preserve\">", (int)style));
    TRY(append_xml_escaped_text(sheet, text));
    return buf_add_str(sheet, "</t></is></c>");
}

enum gz_err workbook_end_row(struct buf *sheet)
{
    return buf_add_str(sheet, "</row><row>");
}

static void discard_zip_archive(zip_t **zip)
{
    if (*zip != NULL) zip_discard(*zip);
}

static enum gz_err add_zip_member(zip_t *zip, const char *name, struct bytes content)
{
    zip_source_t *source = zip_source_buffer(zip, content.p, content.n, 0);
    if (source != NULL && zip_file_add(zip, name, source, ZIP_FL_ENC_UTF_8) >= 0) return GZ_OK;
    zip_source_free(source);
    return GZ_MEMORY;
}

/* The parts that list a workbook's sheets. */
struct workbook_index {
    struct buf types, relations, book;
};

static void workbook_index_fini(struct workbook_index *x)
{
    buf_fini(&x->types);
    buf_fini(&x->relations);
    buf_fini(&x->book);
}

static enum gz_err list_sheet(struct workbook_index *x, size_t number, const char *name)
{
    TRY(buf_addf(&x->types,
                 "<Override PartName=\"/xl/worksheets/sheet%zu.xml\" ContentType=\"" TYPES
                 "worksheet+xml\"/>",
                 number));
    TRY(buf_addf(&x->relations,
                 "<Relationship Id=\"rId%zu\" Type=\"" OFFICE
                 "/worksheet\" Target=\"worksheets/sheet%zu.xml\"/>",
                 number, number));
    TRY(buf_add_str(&x->book, "<sheet name=\""));
    for (const char *c = name; *c != 0; c++)
        TRY(strchr("&<\"", *c) != NULL ? buf_addf(&x->book, "&#%d;", *c)
                                       : buf_add_byte(&x->book, (uint8_t)*c));
    return buf_addf(&x->book, "\" sheetId=\"%zu\" r:id=\"rId%zu\"/>", number, number);
}

static enum gz_err list_sheets(const struct worksheet_draft *sheets, size_t n,
                               struct workbook_index *x)
{
    TRY(buf_add_str(&x->types, content_types));
    TRY(buf_add_str(&x->relations, XML_HEAD "<Relationships xmlns=\"" PACKAGE "relationships\">"));
    TRY(buf_add_str(&x->book,
                    XML_HEAD "<workbook xmlns=\"" SHEETS "\" xmlns:r=\"" OFFICE "\"><sheets>"));
    for (size_t i = 0; i < n; i++) TRY(list_sheet(x, i + 1, sheets[i].name));
    TRY(buf_add_str(&x->types, "</Types>"));
    TRY(buf_addf(&x->relations,
                 "<Relationship Id=\"rId%zu\" Type=\"" OFFICE
                 "/styles\" Target=\"styles.xml\"/></Relationships>",
                 n + 1));
    return buf_add_str(&x->book, "</sheets></workbook>");
}

static enum gz_err write_workbook_zip(zip_source_t *into, const struct workbook_index *x,
                                      const struct worksheet_draft *sheets, size_t n)
{
    zip_source_keep(into); /* Take an extra reference, because closing the archive releases one. */
    DEFER(discard_zip_archive) zip_t *zip = zip_open_from_source(into, ZIP_TRUNCATE, NULL);
    if (zip == NULL) {
        zip_source_free(into);
        return GZ_MEMORY;
    }
    TRY(add_zip_member(zip, "[Content_Types].xml", buf_bytes(&x->types)));
    TRY(add_zip_member(zip, "_rels/.rels", bytes_str(root_relations)));
    TRY(add_zip_member(zip, "xl/_rels/workbook.xml.rels", buf_bytes(&x->relations)));
    TRY(add_zip_member(zip, "xl/styles.xml", bytes_str(styles)));
    TRY(add_zip_member(zip, "xl/workbook.xml", buf_bytes(&x->book)));
    for (size_t i = 0; i < n; i++) {
        char path[64];
        (void)snprintf(path, sizeof path, "xl/worksheets/sheet%zu.xml", i + 1);
        TRY(add_zip_member(zip, path, buf_bytes(&sheets[i].xml)));
    }
    if (zip_close(zip) != 0) return GZ_MEMORY;
    zip = NULL;
    return GZ_OK;
}

static enum gz_err copy_zip_source_to_buf(zip_source_t *from, struct buf *out)
{
    zip_stat_t stat;
    if (zip_source_stat(from, &stat) != 0 || zip_source_open(from) != 0) return GZ_MEMORY;
    enum gz_err e = buf_reserve(out, stat.size);
    if (e == GZ_OK && zip_source_read(from, out->p + out->n, stat.size) != (zip_int64_t)stat.size)
        e = GZ_MEMORY;
    if (e == GZ_OK) out->n += stat.size;
    (void)zip_source_close(from);
    return e;
}

static enum gz_err pack_sheets(const struct worksheet_draft *sheets, size_t n, struct buf *out)
{
    DEFER(workbook_index_fini) struct workbook_index listed = {0};
    TRY(list_sheets(sheets, n, &listed));
    zip_source_t *packed = zip_source_buffer_create(NULL, 0, 0, NULL);
    if (packed == NULL) return GZ_MEMORY;
    enum gz_err e = write_workbook_zip(packed, &listed, sheets, n);
    if (e == GZ_OK) e = copy_zip_source_to_buf(packed, out);
    zip_source_free(packed);
    return e;
}

enum gz_err workbook_sheets_write(struct worksheet_draft *sheets, size_t n, struct buf *out)
{
    for (size_t i = 0; i < n; i++)
        TRY(buf_add_str(&sheets[i].xml, "</row></sheetData></worksheet>"));
    return pack_sheets(sheets, n, out);
}

enum gz_err workbook_write_xlsx(struct buf *sheet, struct workbook_write_options options,
                                struct buf *out)
{
    TRY(buf_add_str(sheet, "</row></sheetData>"));
    if (options.dropdown_choices != NULL)
        TRY(buf_addf(
            sheet,
            "<dataValidations count=\"1\"><dataValidation type=\"list\" allowBlank=\"1\" "
            "sqref=\"%c2:%c%d\"><formula1>\"%s\"</formula1></dataValidation></dataValidations>",
            options.dropdown_column, options.dropdown_column, WORKBOOK_ROWS_MAX,
            options.dropdown_choices));
    TRY(buf_add_str(sheet, "</worksheet>"));
    return pack_sheets(&(struct worksheet_draft){options.sheet_name, *sheet}, 1, out);
}
