#include "document/pdf_watermark.h"

#include <stdio.h>
#include <stdlib.h>

#include "document/court_pdf_layout_helpers.h"
#include "document/page.h"
#include "document/pdf_document.h"
#include "document/pdf_surface.h"
#include "document/paragraph_layout.h"

enum { WATERMARK_FOOT_PT = PAGE_HEIGHT_PT - 24, WATERMARK_ROWS = 3, PAGE_SIDE_MAX_PT = 100000 };
enum { LABEL_WIDTH_PT = 150, LABEL_HEIGHT_PT = 17, LABEL_MARGIN_PT = 16, PLACEMENT_SIZE = 192 };

static void draw_watermark_lines(const struct text_lines *lines, cairo_t *cr, int x_pt, int y_pt)
{
    const int n = (int)text_lines_count(lines);
    for (int i = 0; i < n; i++)
        text_lines_draw(lines, (size_t)i, cr, x_pt * PT,
                        y_pt * PT - (n - 1 - i) * text_style_line_height(LINE_SMALL));
}

enum gz_err pdf_watermark_create_page(struct fonts *fonts, struct bytes text, struct buf *out)
{
    DEFER(text_lines_fini) struct text_lines lines = {.glyphs = fonts_glyphs(fonts)};
    const struct paragraph paragraph = {.text = text, .style = LINE_SMALL, .align = LINE_CENTER};
    TRY(text_lines_add_paragraph(&lines, &paragraph, PAGE_TEXT_PT * PT));
    cairo_surface_t *page = pdf_surface_new(out, PAGE_WIDTH_PT, PAGE_HEIGHT_PT);
    cairo_t         *cr = cairo_create(page);
    draw_watermark_lines(&lines, cr, PAGE_MARGIN_PT, WATERMARK_FOOT_PT);
    cairo_set_source_rgba(cr, 0.4, 0.4, 0.4, 0.25);
    for (int row = 1; row <= WATERMARK_ROWS; row++) {
        /* The top of the page gets no watermark, so that a certificate's QR code stays readable. */
        const int x = PAGE_WIDTH_PT / 2, y = PAGE_HEIGHT_PT * (row + 1) / (WATERMARK_ROWS + 2);
        cairo_identity_matrix(cr);
        cairo_translate(cr, x, y);
        cairo_rotate(cr, -0.5);
        cairo_scale(cr, 2, 2);
        draw_watermark_lines(&lines, cr, -PAGE_TEXT_PT / 2, 0);
    }
    cairo_destroy(cr);
    return pdf_surface_end(page, GZ_OK);
}

static enum gz_err open_pdf_for_watermarking(struct bytes pdf, qpdf_data *out)
{
    if (pdf.n == 0) return GZ_MALFORMED;
    TRY(pdf_document_open(pdf, out));
    (void)qpdf_push_inherited_attributes_to_page(*out);
    return pdf_document_take_error(*out);
}

/* Turns a page that cairo has drawn into a form XObject of the same size. */
static qpdf_oh page_as_form_xobject(qpdf_data q, size_t index)
{
    const qpdf_oh page = qpdf_get_page_n(q, index), form = qpdf_oh_get_key(q, page, "/Contents");
    const qpdf_oh entries = qpdf_oh_get_dict(q, form);
    qpdf_oh_replace_key(q, entries, "/Subtype", qpdf_oh_new_name(q, "/Form"));
    qpdf_oh_replace_key(q, entries, "/BBox", qpdf_oh_get_key(q, page, "/MediaBox"));
    qpdf_oh_replace_key(q, entries, "/Resources", qpdf_oh_get_key(q, page, "/Resources"));
    return form;
}

/* Turns the watermark's page into a form XObject that fills the unit square. */
static qpdf_oh watermark_as_form_xobject(qpdf_data q)
{
    const qpdf_oh form = page_as_form_xobject(q, 0);
    qpdf_oh_replace_key(q, qpdf_oh_get_dict(q, form), "/Matrix",
                        qpdf_oh_parse(q, "[0.00168067 0 0 0.00118765 0 0]"));
    return form;
}

static int page_box_coordinate(qpdf_data q, qpdf_oh page, int index)
{
    const char   *box = qpdf_oh_has_key(q, page, "/CropBox") ? "/CropBox" : "/MediaBox";
    const qpdf_oh number = qpdf_oh_get_array_item(q, qpdf_oh_get_key(q, page, box), index);
    const long    value = strtol(qpdf_oh_unparse_resolved(q, number), NULL, 10);
    return value < -PAGE_SIDE_MAX_PT || value > PAGE_SIDE_MAX_PT ? 0 : (int)value;
}

/* Draws `form` over the page. `placement` holds the operators that position it. */
static void overlay_form_on_page(qpdf_data q, qpdf_oh page, qpdf_oh form, const char *name,
                                 const char *placement)
{
    char drawing[PLACEMENT_SIZE + 64];
    (void)snprintf(drawing, sizeof drawing, "q %s %s Do Q\n", placement, name);
    pdf_document_name_xobject(q, page, name, form);
    pdf_document_draw_over(q, page, bytes_str(drawing));
}

static void overlay_watermark_on_page(qpdf_data q, qpdf_oh page, qpdf_oh watermark)
{
    const int x = page_box_coordinate(q, page, 0), y = page_box_coordinate(q, page, 1);
    char      placement[PLACEMENT_SIZE];
    (void)snprintf(placement, sizeof placement, "%d 0 0 %d %d %d cm",
                   page_box_coordinate(q, page, 2) - x, page_box_coordinate(q, page, 3) - y, x, y);
    overlay_form_on_page(q, page, watermark, "/GuzhengWatermark", placement);
}

static enum gz_err write_overlaid_pdf(qpdf_data q, qpdf_data overlay,
                                      enum qpdf_stream_data_e streams, struct buf *out)
{
    TRY(pdf_document_take_error(overlay));
    TRY(pdf_document_begin_writing(q));
    qpdf_set_stream_data_mode(q, streams);
    qpdf_set_deterministic_ID(q, QPDF_TRUE);
    qpdf_set_newline_before_endstream(q, QPDF_TRUE);
    return pdf_document_write(q, out);
}

enum gz_err pdf_watermark_apply(struct bytes pdf, struct bytes watermark, struct buf *out)
{
    DEFER(pdf_document_close) qpdf_data mark = NULL, q = NULL;
    TRY(open_pdf_for_watermarking(watermark, &mark));
    TRY(open_pdf_for_watermarking(pdf, &q));
    const qpdf_oh form = qpdf_oh_copy_foreign_object(q, mark, watermark_as_form_xobject(mark));
    for (int i = 0; i < qpdf_get_num_pages(q); i++)
        overlay_watermark_on_page(q, qpdf_get_page_n(q, (size_t)i), form);
    return write_overlaid_pdf(q, mark, qpdf_s_compress, out);
}

/* --- page labels ------------------------------------------------------------------------------ */

/* Appends a PDF with one small page for each label. Its white ground keeps a label legible on a
 * dark scan, and is translucent so that it hides nothing. */
static enum gz_err draw_labels(struct fonts *fonts, struct bytes labels, struct buf *out)
{
    DEFER(text_lines_fini) struct text_lines lines = {.glyphs = fonts_glyphs(fonts)};
    struct paragraph                         label = {.style = LINE_TEXT, .align = LINE_CENTER};
    while (labels.n > 0 && court_pdf_take_text_line(&labels, &label.text))
        TRY(text_lines_add_paragraph(&lines, &label, LABEL_WIDTH_PT * PT));
    cairo_surface_t *pages = pdf_surface_new(out, LABEL_WIDTH_PT, LABEL_HEIGHT_PT);
    cairo_t         *cr = cairo_create(pages);
    for (size_t i = 0; i < text_lines_count(&lines); i++) {
        cairo_set_source_rgba(cr, 1, 1, 1, 0.7);
        cairo_paint(cr);
        cairo_set_source_rgb(cr, 0, 0, 0);
        text_lines_draw(&lines, i, cr, 0, 0);
        cairo_show_page(cr);
    }
    cairo_destroy(cr);
    return pdf_surface_end(pages, GZ_OK);
}

static int page_quarter_turns(qpdf_data q, qpdf_oh page)
{
    const qpdf_oh rotate = qpdf_oh_get_key(q, page, "/Rotate");
    const int degrees = qpdf_oh_is_integer(q, rotate) ? qpdf_oh_get_int_value_as_int(q, rotate) : 0;
    return (degrees / 90 % 4 + 4) % 4;
}

/* Scanners turn pages with /Rotate, and some give a page one point per pixel. The label therefore
 * turns with the page, and grows with its shorter side. */
static void overlay_label_on_page(qpdf_data q, size_t index, qpdf_oh label)
{
    /* For each quarter turn: the indices in the page's box of the corner that is displayed at the
     * lower right, and the rotation's cosine and sine. */
    static const struct {
        int x, y, cos, sin;
    } turns[] = {{2, 1, 1, 0}, {2, 3, 0, 1}, {0, 3, -1, 0}, {0, 1, 0, -1}};
    const qpdf_oh page = qpdf_get_page_n(q, index);
    const int     turn = page_quarter_turns(q, page);
    int           box[4];
    char          name[48], placement[PLACEMENT_SIZE];
    for (int i = 0; i < 4; i++) box[i] = page_box_coordinate(q, page, i);
    const int width = abs(box[2] - box[0]), height = abs(box[3] - box[1]);
    const int percent = 100 * (width < height ? width : height) / PAGE_WIDTH_PT;
    /* Pages may share their resources, so each label needs a name of its own. */
    (void)snprintf(name, sizeof name, "/GuzhengLabel%zu", index);
    (void)snprintf(placement, sizeof placement,
                   "%d %d %d %d %d %d cm %d 0 0 %d 0 0 cm 0.01 0 0 0.01 0 0 cm 1 0 0 1 %d %d cm",
                   turns[turn].cos, turns[turn].sin, -turns[turn].sin, turns[turn].cos,
                   box[turns[turn].x], box[turns[turn].y], percent, percent,
                   -LABEL_WIDTH_PT - LABEL_MARGIN_PT, LABEL_MARGIN_PT);
    overlay_form_on_page(q, page, label, name, placement);
}

enum gz_err pdf_watermark_label_pages(struct fonts *fonts, struct bytes pdf, struct bytes labels,
                                      struct buf *out)
{
    DEFER(buf_fini) struct buf          drawn = {0};
    DEFER(pdf_document_close) qpdf_data marks = NULL, q = NULL;
    TRY(draw_labels(fonts, labels, &drawn));
    TRY(open_pdf_for_watermarking(buf_bytes(&drawn), &marks));
    TRY(open_pdf_for_watermarking(pdf, &q));
    const int pages = qpdf_get_num_pages(q);
    if (pages <= 0 || pages != qpdf_get_num_pages(marks)) return GZ_MISMATCH;
    struct bytes label;
    for (size_t i = 0; i < (size_t)pages && court_pdf_take_text_line(&labels, &label); i++)
        if (label.n > 0)
            overlay_label_on_page(
                q, i, qpdf_oh_copy_foreign_object(q, marks, page_as_form_xobject(marks, i)));
    return write_overlaid_pdf(q, marks, qpdf_s_preserve, out);
}
