#include "document/complaint_docx.h"

#include "base/wiped_buf.h"
#include "document/package_write.h"
#include "document/paper_parts.h"
#include "document/printed_text.h"

#define XML_HEAD   "<?xml version='1.0' encoding='UTF-8' standalone='yes'?>"
#define OOXML      "http://schemas.openxmlformats.org/"
#define RELATED    OOXML "officeDocument/2006/relationships"
#define NAMESPACES " xmlns:w='" OOXML "wordprocessingml/2006/main' xmlns:r='" RELATED "'"
#define RELATIONSHIP(type, target)                                                                 \
    XML_HEAD "<Relationships xmlns='" OOXML "package/2006/relationships'><Relationship Id='" type  \
             "' Type='" RELATED "/" type "' Target='" target "'/></Relationships>"
#define CENTERED "<w:jc w:val='center'/>"
#define KEPT     "<w:keepNext/>"

static const char docx_types[] =
    XML_HEAD "<Types xmlns='" OOXML "package/2006/content-types'><Default Extension='rels' "
             "ContentType='application/vnd.openxmlformats-package.relationships+xml'/>"
             "<Override PartName='/word/document.xml' ContentType='" DOCX_MEDIA_TYPE ".main+xml'/>"
             "<Override PartName='/word/footer.xml' ContentType='" OFFICE_MEDIA_TYPE
             "wordprocessingml.footer+xml'/></Types>";
static const char docx_footer[] =
    XML_HEAD "<w:ftr" NAMESPACES "><w:p><w:pPr>" CENTERED "</w:pPr>"
             "<w:fldSimple w:instr='PAGE'><w:r><w:t>1</w:t></w:r></w:fldSimple></w:p></w:ftr>";

/* Lengths are in twentieths of a point. */
enum { A4_SHORT = 11906, A4_LONG = 16838, DOCX_MARGIN = 1304, DOCX_LABEL = 2381 };
enum { FORM_LABEL = 1, FORM_TEXT = 2 }; /* cells of a row */

struct docx_style {
    const char *font;
    int         points;
    const char *paragraph;
};
static const struct docx_style title_style = {"黑体", 22, CENTERED};
static const struct docx_style section_style = {"黑体", 14, KEPT CENTERED};
static const struct docx_style text_style = {"宋体", 12, ""};
static const struct docx_style small_style = {"宋体", 10, ""};
static const struct docx_style closing_style = {"宋体", 12, KEPT "<w:spacing w:before='240'/>"};
static const struct docx_style signature_style = {
    "宋体", 12, KEPT "<w:spacing w:before='480'/><w:jc w:val='right'/>"};

static enum gz_err add_paragraphs(struct buf *xml, struct bytes typed, const struct docx_style *s)
{
    DEFER(wiped_buf_fini) struct buf printed = {0};
    TRY(printed_text_add(NULL, typed, PRINTED_LINES, &printed));
    struct bytes text = buf_bytes(&printed);
    if (text.n == 0) return buf_add_str(xml, "<w:p/>");
    for (struct bytes line; paper_take_line(&text, &line);) {
        TRY(buf_addf(xml,
                     "<w:p><w:pPr>%s</w:pPr><w:r><w:rPr>"
                     "<w:rFonts w:hint='eastAsia' w:ascii='%s' w:hAnsi='%s' w:eastAsia='%s'/>"
                     "<w:sz w:val='%d'/><w:lang w:eastAsia='zh-CN'/></w:rPr>"
                     "<w:t xml:space='preserve'>",
                     s->paragraph, s->font, s->font, s->font, 2 * s->points));
        for (size_t at = 0; at < line.n;) {
            const uint32_t rune = text_next_rune(line, &at);
            if (rune == '<' || rune == '>' || rune == '&') TRY(buf_addf(xml, "&#%u;", rune));
            else TRY(office_add_rune(xml, rune));
        }
        TRY(buf_add_str(xml, "</w:t></w:r></w:p>"));
    }
    return GZ_OK;
}

static enum gz_err add_page_setup(struct buf *xml, bool is_landscape)
{
    return buf_addf(xml,
                    "<w:sectPr><w:footerReference w:type='default' r:id='footer'/>"
                    "<w:pgSz w:w='%d' w:h='%d' w:orient='%s'/><w:pgMar w:top='1440' w:right='%d' "
                    "w:bottom='1440' w:left='%d' w:header='720' w:footer='720' w:gutter='0'/>"
                    "</w:sectPr>",
                    is_landscape ? A4_LONG : A4_SHORT, is_landscape ? A4_SHORT : A4_LONG,
                    is_landscape ? "landscape" : "portrait", DOCX_MARGIN, DOCX_MARGIN);
}

/* The other columns share what the first one leaves. */
static enum gz_err begin_docx_table(struct buf *xml, int page_width, int first, int others_n)
{
    static const char *const sides[] = {"top", "left", "bottom", "right", "insideH", "insideV"};
    const int                width = page_width - 2 * DOCX_MARGIN;
    TRY(buf_addf(xml, "<w:tbl><w:tblPr><w:tblW w:w='%d' w:type='dxa'/><w:tblBorders>", width));
    for (size_t i = 0; i < COUNT_OF(sides); i++)
        TRY(buf_addf(xml, "<w:%s w:val='single' w:sz='4'/>", sides[i]));
    TRY(buf_add_str(xml, "</w:tblBorders><w:tblLayout w:type='fixed'/><w:tblCellMar>"));
    for (size_t i = 0; i < 4; i++) TRY(buf_addf(xml, "<w:%s w:w='80' w:type='dxa'/>", sides[i]));
    TRY(buf_addf(xml, "</w:tblCellMar></w:tblPr><w:tblGrid><w:gridCol w:w='%d'/>", first));
    for (int i = 0; i < others_n; i++)
        TRY(buf_addf(xml, "<w:gridCol w:w='%d'/>", (width - first) / others_n));
    return buf_add_str(xml, "</w:tblGrid>");
}

static enum gz_err add_table_row(struct buf *xml, const struct bytes *cells, size_t n,
                                 const struct docx_style *style, bool is_head)
{
    TRY(buf_add_all(xml, "<w:tr>", is_head ? "<w:trPr><w:tblHeader/></w:trPr>" : ""));
    for (size_t i = 0; i < n; i++) {
        TRY(buf_add_str(xml, "<w:tc><w:tcPr><w:vAlign w:val='center'/></w:tcPr>"));
        TRY(add_paragraphs(xml, cells[i], style));
        TRY(buf_add_str(xml, "</w:tc>"));
    }
    return buf_add_str(xml, "</w:tr>");
}

static enum gz_err add_spanning_row(struct buf *xml, struct bytes hint, struct bytes text,
                                    const struct docx_style *style)
{
    TRY(buf_add_str(xml, "<w:tr><w:tc><w:tcPr><w:gridSpan w:val='2'/></w:tcPr>"));
    if (hint.n > 0) TRY(add_paragraphs(xml, hint, &small_style));
    TRY(add_paragraphs(xml, text, style));
    return buf_add_str(xml, "</w:tc></w:tr>");
}

static enum gz_err add_form_row(struct buf *xml, const struct paper_row *row)
{
    const struct bytes label = row->cells[FORM_LABEL], text = row->cells[FORM_TEXT];
    if (label.n == 0) return add_spanning_row(xml, label, text, &section_style);
    if (bytes_starts(label, BYTES_LIT("（")))
        return add_spanning_row(xml, label, text, &text_style);
    return add_table_row(xml, &row->cells[FORM_LABEL], 2, &text_style, false);
}

/* The head consists of the title, the cause and the case number. */
static enum gz_err add_head_line(struct buf *xml, const struct paper_row *row, size_t place)
{
    DEFER(buf_fini) struct buf line = {0};
    if (place < 2)
        return add_paragraphs(xml, row->cells[FORM_TEXT],
                              place == 0 ? &title_style : &section_style);
    TRY(buf_add(&line, row->cells[FORM_LABEL]));
    TRY(buf_add_str(&line, "："));
    TRY(buf_add(&line, row->cells[FORM_TEXT]));
    return add_paragraphs(xml, buf_bytes(&line), &text_style);
}

/* Ends the upright pages. The first row names the columns. */
static enum gz_err add_annex_table(struct buf *xml, const struct paper_row *rows, size_t n)
{
    enum { NOTE_NUMBER_WIDTH = 2400 };
    if (rows->cells_n <= FORM_TEXT) return GZ_MALFORMED;
    const size_t columns_n = rows->cells_n - FORM_TEXT;
    TRY(buf_add_str(xml, "<w:p><w:pPr>"));
    TRY(add_page_setup(xml, false));
    TRY(buf_add_str(xml, "</w:pPr></w:p>"));
    TRY(add_paragraphs(xml, rows->cells[FORM_LABEL], &section_style));
    TRY(begin_docx_table(xml, A4_LONG, NOTE_NUMBER_WIDTH, (int)columns_n - 1));
    for (size_t i = 0; i < n; i++)
        TRY(add_table_row(xml, &rows[i].cells[FORM_TEXT], columns_n, &small_style, i == 0));
    return buf_add_str(xml, "</w:tbl><w:p/>");
}

/* A row's key begins with its part of the form: T is the head, F the closing, X the annex. */
static bool is_in_part(const struct paper_row *row, const char *part)
{
    return bytes_starts(row->cells[0], bytes_str(part));
}

static enum gz_err add_docx_body(struct buf *xml, const struct paper *p)
{
    const struct paper_row *row = p->rows, *end = row + p->rows_n;
    for (; row < end && is_in_part(row, "T"); row++)
        TRY(add_head_line(xml, row, (size_t)(row - p->rows)));
    TRY(begin_docx_table(xml, A4_SHORT, DOCX_LABEL, 1));
    if (p->head.n > 0) TRY(add_spanning_row(xml, (struct bytes){0}, p->head, &small_style));
    for (; row < end && !is_in_part(row, "F"); row++) TRY(add_form_row(xml, row));
    TRY(buf_add_str(xml, "</w:tbl>"));
    for (; row < end && !is_in_part(row, "X"); row++) {
        const struct bytes label = row->cells[FORM_LABEL];
        TRY(add_paragraphs(xml, label.n > 0 ? label : row->cells[FORM_TEXT],
                           is_in_part(row, "F1") ? &closing_style : &signature_style));
    }
    if (row < end) TRY(add_annex_table(xml, row, (size_t)(end - row)));
    return add_page_setup(xml, row < end);
}

enum gz_err complaint_docx(const struct paper *p, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf xml = {0};
    TRY(buf_add_str(&xml, XML_HEAD "<w:document" NAMESPACES "><w:body>"));
    TRY(add_docx_body(&xml, p));
    TRY(buf_add_str(&xml, "</w:body></w:document>"));
    const struct package_original parts[] = {
        {"[Content_Types].xml", NULL, bytes_str(docx_types)},
        {"_rels/.rels", NULL, bytes_str(RELATIONSHIP("officeDocument", "word/document.xml"))},
        {"word/document.xml", NULL, buf_bytes(&xml)},
        {"word/_rels/document.xml.rels", NULL, bytes_str(RELATIONSHIP("footer", "footer.xml"))},
        {"word/footer.xml", NULL, bytes_str(docx_footer)}};
    return package_bundle(parts, COUNT_OF(parts), out);
}
