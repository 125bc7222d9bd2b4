#include "document/civil_complaint_docx.h"

#include "base/wiped_buf.h"

enum { DOCX_MARGIN = 1304, DOCX_LABEL = 2381 };
/* The indexes of the label cell and the text cell in a form's row. */
enum { FORM_LABEL = 1, FORM_TEXT = 2 };

static const struct docx_style title_style = {"黑体", 22, DOCX_CENTERED};
static const struct docx_style section_style = {"黑体", 14, DOCX_KEPT DOCX_CENTERED};
static const struct docx_style text_style = {"宋体", 12, ""};
static const struct docx_style small_style = {"宋体", 10, ""};
static const struct docx_style closing_style = {"宋体", 12,
                                                DOCX_KEPT "<w:spacing w:before='240'/>"};
static const struct docx_style signature_style = {
    "宋体", 12, DOCX_KEPT "<w:spacing w:before='480'/>" DOCX_RIGHT};

/* Starts a table whose first column is `first_column_width` wide. The other columns share the
 * remaining width equally. */
static enum gz_err begin_docx_table(struct buf *xml, int page_width, int first_column_width,
                                    int other_columns_n)
{
    int widths[PAPER_CELLS_MAX] = {first_column_width};
    for (int i = 1; i <= other_columns_n; i++)
        widths[i] = (page_width - 2 * DOCX_MARGIN - first_column_width) / other_columns_n;
    return docx_begin_table(xml, widths, (size_t)other_columns_n + 1);
}

static enum gz_err add_spanning_row(struct buf *xml, struct bytes hint, struct bytes text,
                                    const struct docx_style *style)
{
    TRY(buf_add_str(xml, "<w:tr><w:tc><w:tcPr><w:gridSpan w:val='2'/></w:tcPr>"));
    if (hint.n > 0) TRY(docx_add_paragraphs(xml, hint, &small_style));
    TRY(docx_add_paragraphs(xml, text, style));
    return buf_add_str(xml, "</w:tc></w:tr>");
}

static enum gz_err add_form_row(struct buf *xml, const struct court_document_row *row)
{
    const struct bytes label = row->cells[FORM_LABEL], text = row->cells[FORM_TEXT];
    if (label.n == 0) return add_spanning_row(xml, label, text, &section_style);
    if (bytes_starts(label, BYTES_LIT("（")))
        return add_spanning_row(xml, label, text, &text_style);
    return docx_add_row(xml, DOCX_BODY_ROW, &row->cells[FORM_LABEL], 2, &text_style);
}

/* Adds one line of the heading. `line_index` 0 is the title, 1 the cause of action, 2 the case
 * number. */
static enum gz_err add_docx_heading_line(struct buf *xml, const struct court_document_row *row,
                                         size_t line_index)
{
    DEFER(buf_fini) struct buf line = {0};
    if (line_index < 2)
        return docx_add_paragraphs(xml, row->cells[FORM_TEXT],
                                   line_index == 0 ? &title_style : &section_style);
    TRY(buf_add(&line, row->cells[FORM_LABEL]));
    TRY(buf_add_str(&line, "："));
    TRY(buf_add(&line, row->cells[FORM_TEXT]));
    return docx_add_paragraphs(xml, buf_bytes(&line), &text_style);
}

/* Ends the portrait section and adds the annex as a landscape table. The first row holds the column
 * names. */
static enum gz_err add_annex_table(struct buf *xml, const struct court_document_row *rows, size_t n)
{
    enum { NOTE_NUMBER_WIDTH = 2400 };
    if (rows->cells_n <= FORM_TEXT) return GZ_MALFORMED;
    const size_t columns_n = rows->cells_n - FORM_TEXT;
    TRY(docx_end_section(xml, (struct docx_page_format){.margin = DOCX_MARGIN}));
    TRY(docx_add_paragraphs(xml, rows->cells[FORM_LABEL], &section_style));
    TRY(begin_docx_table(xml, DOCX_A4_LONG, NOTE_NUMBER_WIDTH, (int)columns_n - 1));
    for (size_t i = 0; i < n; i++)
        TRY(docx_add_row(xml, i == 0 ? DOCX_HEAD_ROW : DOCX_BODY_ROW, &rows[i].cells[FORM_TEXT],
                         columns_n, &small_style));
    TRY(docx_end_table(xml));
    return docx_add_paragraphs(xml, (struct bytes){0}, &small_style);
}

/* A row's key (cell 0) starts with the letter of its section of the form: T for the heading, F for
 * the closing, X for the annex. */
static bool row_is_in_form_section(const struct court_document_row *row, const char *section_code)
{
    return bytes_starts(row->cells[0], bytes_str(section_code));
}

static enum gz_err add_docx_body(struct buf *xml, const struct paper *p,
                                 struct docx_page_format *last_page_format)
{
    const struct court_document_row *row = p->rows, *end = row + p->rows_n;
    for (; row < end && row_is_in_form_section(row, "T"); row++)
        TRY(add_docx_heading_line(xml, row, (size_t)(row - p->rows)));
    TRY(begin_docx_table(xml, DOCX_A4_SHORT, DOCX_LABEL, 1));
    if (p->head.n > 0) TRY(add_spanning_row(xml, (struct bytes){0}, p->head, &small_style));
    for (; row < end && !row_is_in_form_section(row, "F"); row++) TRY(add_form_row(xml, row));
    TRY(docx_end_table(xml));
    for (; row < end && !row_is_in_form_section(row, "X"); row++) {
        const struct bytes label = row->cells[FORM_LABEL];
        TRY(docx_add_paragraphs(xml, label.n > 0 ? label : row->cells[FORM_TEXT],
                                row_is_in_form_section(row, "F1") ? &closing_style
                                                                  : &signature_style));
    }
    last_page_format->is_landscape = row < end;
    return row < end ? add_annex_table(xml, row, (size_t)(end - row)) : GZ_OK;
}

enum gz_err complaint_write_docx(const struct paper *p, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf xml = {0};
    struct docx_page_format          last = {.margin = DOCX_MARGIN};
    TRY(add_docx_body(&xml, p, &last));
    return docx_build_file(buf_bytes(&xml), last, out);
}
