#include "document/docx_writer.h"

#include "base/wiped_buf.h"
#include "document/package_write.h"
#include "document/court_pdf_layout_helpers.h"
#include "document/printed_text.h"

#define XML_HEAD   "<?xml version='1.0' encoding='UTF-8' standalone='yes'?>"
#define OOXML      "http://schemas.openxmlformats.org/"
#define RELATED    OOXML "officeDocument/2006/relationships"
#define NAMESPACES " xmlns:w='" OOXML "wordprocessingml/2006/main' xmlns:r='" RELATED "'"
#define RELATIONSHIP(type, target)                                                                 \
    XML_HEAD "<Relationships xmlns='" OOXML "package/2006/relationships'><Relationship Id='" type  \
             "' Type='" RELATED "/" type "' Target='" target "'/></Relationships>"

static const char docx_types[] =
    XML_HEAD "<Types xmlns='" OOXML "package/2006/content-types'><Default Extension='rels' "
             "ContentType='application/vnd.openxmlformats-package.relationships+xml'/>"
             "<Override PartName='/word/document.xml' ContentType='" DOCX_MEDIA_TYPE ".main+xml'/>"
             "<Override PartName='/word/footer.xml' ContentType='" OFFICE_MEDIA_TYPE
             "wordprocessingml.footer+xml'/></Types>";
static const char docx_footer[] =
    XML_HEAD "<w:ftr" NAMESPACES "><w:p><w:pPr>" DOCX_CENTERED "</w:pPr>"
             "<w:fldSimple w:instr='PAGE'><w:r><w:t>1</w:t></w:r></w:fldSimple></w:p></w:ftr>";

/* --- Writing Word paragraphs ------------------------------------------------------------------ */

static enum gz_err add_text_run(struct buf *xml, struct bytes text, const struct docx_style *s,
                                const char *highlight)
{
    TRY(buf_addf(xml,
                 "<w:r><w:rPr><w:rFonts w:hint='eastAsia' w:ascii='%s' w:hAnsi='%s' "
                 "w:eastAsia='%s'/><w:sz w:val='%d'/>%s<w:lang w:eastAsia='zh-CN'/></w:rPr>"
                 "<w:t xml:space='preserve'>",
                 s->font, s->font, s->font, 2 * s->points, highlight));
    for (size_t at = 0; at < text.n;) {
        const uint32_t rune = text_next_rune(text, &at);
        if (rune == '<' || rune == '>' || rune == '&') TRY(buf_addf(xml, "&#%u;", rune));
        else TRY(office_xml_append_character(xml, rune));
    }
    return buf_add_str(xml, "</w:t></w:r>");
}

static enum gz_err add_runs_highlighting_blanks(struct buf *xml, struct bytes line,
                                                const struct docx_style *s)
{
    const struct bytes blank = BYTES_LIT(DOCX_BLANK);
    size_t             from = 0;
    for (size_t at = 0; at < line.n; at++) {
        if (!bytes_starts(bytes_slice(line, at, line.n), blank)) continue;
        TRY(add_text_run(xml, bytes_slice(line, from, at), s, ""));
        TRY(add_text_run(xml, blank, s, "<w:highlight w:val='yellow'/>"));
        from = at + blank.n;
    }
    return add_text_run(xml, bytes_slice(line, from, line.n), s, "");
}

enum gz_err docx_add_paragraphs(struct buf *xml, struct bytes text, const struct docx_style *s)
{
    DEFER(wiped_buf_fini) struct buf printed = {0};
    TRY(printed_text_add(NULL, text, PRINTED_MULTILINE, &printed));
    struct bytes rest = buf_bytes(&printed);
    if (rest.n == 0) return buf_add_str(xml, "<w:p/>");
    for (struct bytes line; court_pdf_take_text_line(&rest, &line);) {
        TRY(buf_add_all(xml, "<w:p><w:pPr>", s->paragraph_xml, "</w:pPr>"));
        TRY(add_runs_highlighting_blanks(xml, line, s));
        TRY(buf_add_str(xml, "</w:p>"));
    }
    return GZ_OK;
}

/* --- Writing Word tables ---------------------------------------------------------------------- */

enum gz_err docx_begin_table(struct buf *xml, const int *widths, size_t n)
{
    static const char *const sides[] = {"top", "left", "bottom", "right", "insideH", "insideV"};
    int                      width = 0;
    for (size_t i = 0; i < n; i++) width += widths[i];
    TRY(buf_addf(xml, "<w:tbl><w:tblPr><w:tblW w:w='%d' w:type='dxa'/><w:tblBorders>", width));
    for (size_t i = 0; i < COUNT_OF(sides); i++)
        TRY(buf_addf(xml, "<w:%s w:val='single' w:sz='4'/>", sides[i]));
    TRY(buf_add_str(xml, "</w:tblBorders><w:tblLayout w:type='fixed'/><w:tblCellMar>"));
    for (size_t i = 0; i < 4; i++) TRY(buf_addf(xml, "<w:%s w:w='80' w:type='dxa'/>", sides[i]));
    TRY(buf_add_str(xml, "</w:tblCellMar></w:tblPr><w:tblGrid>"));
    for (size_t i = 0; i < n; i++) TRY(buf_addf(xml, "<w:gridCol w:w='%d'/>", widths[i]));
    return buf_add_str(xml, "</w:tblGrid>");
}

enum gz_err docx_add_row(struct buf *xml, enum docx_row_kind kind, const struct bytes *cells,
                         size_t n, const struct docx_style *style)
{
    TRY(buf_add_all(xml, "<w:tr>", kind == DOCX_HEAD_ROW ? "<w:trPr><w:tblHeader/></w:trPr>" : ""));
    for (size_t i = 0; i < n; i++) {
        TRY(buf_add_str(xml, "<w:tc><w:tcPr><w:vAlign w:val='center'/></w:tcPr>"));
        TRY(docx_add_paragraphs(xml, cells[i], style));
        TRY(buf_add_str(xml, "</w:tc>"));
    }
    return buf_add_str(xml, "</w:tr>");
}

enum gz_err docx_end_table(struct buf *xml)
{
    return buf_add_str(xml, "</w:tbl>");
}

/* --- Page setup and sections ------------------------------------------------------------------ */

static enum gz_err add_page_setup(struct buf *xml, struct docx_page_format page)
{
    return buf_addf(xml,
                    "<w:sectPr><w:footerReference w:type='default' r:id='footer'/>"
                    "<w:pgSz w:w='%d' w:h='%d' w:orient='%s'/><w:pgMar w:top='1440' w:right='%d' "
                    "w:bottom='1440' w:left='%d' w:header='720' w:footer='720' w:gutter='0'/>"
                    "</w:sectPr>",
                    page.is_landscape ? DOCX_A4_LONG : DOCX_A4_SHORT,
                    page.is_landscape ? DOCX_A4_SHORT : DOCX_A4_LONG,
                    page.is_landscape ? "landscape" : "portrait", page.margin, page.margin);
}

enum gz_err docx_end_section(struct buf *xml, struct docx_page_format page)
{
    TRY(buf_add_str(xml, "<w:p><w:pPr>"));
    TRY(add_page_setup(xml, page));
    return buf_add_str(xml, "</w:pPr></w:p>");
}

enum gz_err docx_build_file(struct bytes body, struct docx_page_format page, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf xml = {0};
    TRY(buf_add_str(&xml, XML_HEAD "<w:document" NAMESPACES "><w:body>"));
    TRY(buf_add(&xml, body));
    TRY(add_page_setup(&xml, page));
    TRY(buf_add_str(&xml, "</w:body></w:document>"));
    const struct package_original parts[] = {
        {"[Content_Types].xml", NULL, bytes_str(docx_types)},
        {"_rels/.rels", NULL, bytes_str(RELATIONSHIP("officeDocument", "word/document.xml"))},
        {"word/document.xml", NULL, buf_bytes(&xml)},
        {"word/_rels/document.xml.rels", NULL, bytes_str(RELATIONSHIP("footer", "footer.xml"))},
        {"word/footer.xml", NULL, bytes_str(docx_footer)}};
    return package_bundle(parts, COUNT_OF(parts), out);
}
