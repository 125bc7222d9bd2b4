#include "document/court_decision_docx.h"

#include "base/wiped_buf.h"

#define SPACED(before, after, line)                                                                \
    "<w:spacing w:before='" #before "' w:after='" #after "' w:line='" #line "' "                   \
    "w:lineRule='exact'/>"
/* Paragraph properties that stop Word from adding space between Chinese text and numbers.
 * overflowPunct is set explicitly, because LibreOffice 7.4 otherwise drops punctuation that hangs
 * into the margin. */
#define TIGHT "<w:overflowPunct w:val='1'/><w:autoSpaceDE w:val='0'/><w:autoSpaceDN w:val='0'/>"
#define INDENTED                                                                                   \
    "<w:widowControl/>" TIGHT SPACED(0, 0, 560) "<w:ind w:firstLineChars='200' "                   \
                                                "w:firstLine='640'/><w:jc w:val='both'/>"
#define SIGNED(before, after) TIGHT SPACED(before, after, 560) "<w:ind w:right='640'/>" DOCX_RIGHT

/* Font sizes in points, for the traditional Chinese type sizes No. 1, 2, 3 and roughly No. 5. */
enum { SIZE_1 = 26, SIZE_2 = 22, SIZE_3 = 16, SIZE_5 = 10 };
enum { ROW_STYLE, ROW_TEXT };

static const struct docx_page_format decision_page = {.margin = 1530};
static const struct docx_page_format sheet_page = {.margin = 1134};

static const struct {
    const char       *name;
    struct docx_style style;
} decision_styles[] = {
    {"mark", {"黑体", SIZE_3, SPACED(0, 120, 560)}},
    {"court", {"宋体", SIZE_2, SPACED(0, 120, 700) DOCX_CENTERED}},
    {"title", {"宋体", SIZE_1, SPACED(0, 360, 760) DOCX_CENTERED}},
    {"number", {"仿宋", SIZE_3, SIGNED(0, 360)}},
    {"text", {"仿宋", SIZE_3, INDENTED}},
    {"closing", {"仿宋", SIZE_3, DOCX_KEPT INDENTED}},
    {"gap", {"仿宋", SIZE_3, DOCX_KEPT SPACED(0, 0, 560)}},
    {"signed", {"仿宋", SIZE_3, DOCX_KEPT SIGNED(120, 0)}},
};

static const struct docx_style *find_paragraph_style(struct bytes name)
{
    for (size_t i = 0; i < COUNT_OF(decision_styles); i++)
        if (bytes_eq(name, bytes_str(decision_styles[i].name))) return &decision_styles[i].style;
    return NULL;
}

static enum gz_err add_decision_paragraphs(struct buf *xml, const struct court_document_row *row)
{
    const struct docx_style *style = find_paragraph_style(row->cells[ROW_STYLE]);
    const struct bytes       text = row->cells[ROW_TEXT];
    if (style == NULL) return GZ_MALFORMED;
    return text.n == 0 ? GZ_OK : docx_add_paragraphs(xml, text, style);
}

static enum gz_err add_interest_table_annex(struct buf *xml, const struct paper *sheet)
{
    static const struct docx_style title = {"黑体", SIZE_3, SPACED(0, 120, 560) DOCX_CENTERED};
    static const struct docx_style text = {"仿宋", 12, TIGHT SPACED(60, 60, 360)};
    static const struct docx_style cell = {"仿宋", SIZE_5, TIGHT};
    static const int               widths[] = {620, 1200, 2100, 620, 3498, 1600};
    TRY(docx_end_section(xml, decision_page));
    TRY(docx_add_paragraphs(xml, BYTES_LIT("附："), &text));
    TRY(docx_add_paragraphs(xml, sheet->title, &title));
    TRY(docx_add_paragraphs(xml, sheet->head, &text));
    TRY(docx_begin_table(xml, widths, COUNT_OF(widths)));
    TRY(docx_add_row(xml, DOCX_HEAD_ROW, sheet->columns.cells, COUNT_OF(widths), &cell));
    for (size_t i = 0; i < sheet->rows_n; i++)
        TRY(docx_add_row(xml, DOCX_BODY_ROW, sheet->rows[i].cells, COUNT_OF(widths), &cell));
    TRY(docx_end_table(xml));
    return docx_add_paragraphs(xml, sheet->foot, &text);
}

enum gz_err decision_write_docx(const struct paper *decision, const struct paper *interest_table,
                                struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf xml = {0};
    for (size_t i = 0; i < decision->rows_n; i++)
        TRY(add_decision_paragraphs(&xml, &decision->rows[i]));
    if (interest_table != NULL) TRY(add_interest_table_annex(&xml, interest_table));
    return docx_build_file(buf_bytes(&xml), interest_table == NULL ? decision_page : sheet_page,
                           out);
}
