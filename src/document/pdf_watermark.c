#include "document/pdf_watermark.h"

#include <qpdf/qpdf-c.h>
#include <stdio.h>
#include <stdlib.h>

#include "document/court_pdf_layout_helpers.h"
#include "document/page.h"
#include "document/pdf_surface.h"
#include "document/paragraph_layout.h"

enum { WATERMARK_FOOT_PT = PAGE_HEIGHT_PT - 24, WATERMARK_ROWS = 3, PAGE_SIDE_MAX_PT = 100000 };
enum { LABEL_WIDTH_PT = 112, LABEL_HEIGHT_PT = 17, LABEL_MARGIN_PT = 16, PLACEMENT_SIZE = 192 };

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

static void close_qpdf_handle(qpdf_data *q)
{
    if (qpdf_has_error(*q)) (void)qpdf_get_error(*q);
    qpdf_cleanup(q);
}

static enum gz_err open_pdf_for_watermarking(qpdf_data q, struct bytes pdf)
{
    qpdf_set_suppress_warnings(q, QPDF_TRUE);
    qpdf_silence_errors(q);
    if ((qpdf_read_memory(q, "paper", (const char *)pdf.p, pdf.n, NULL) & QPDF_ERRORS) != 0)
        return GZ_MALFORMED;
    return (qpdf_push_inherited_attributes_to_page(q) & QPDF_ERRORS) != 0 ? GZ_MALFORMED : GZ_OK;
}

static qpdf_oh new_content_stream(qpdf_data q, struct bytes content)
{
    const qpdf_oh stream = qpdf_oh_new_stream(q), none = qpdf_oh_new_null(q);
    qpdf_oh_replace_stream_data(q, stream, content.p, content.n, none, none);
    return stream;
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

static qpdf_oh get_or_create_pdf_dictionary(qpdf_data q, qpdf_oh parent, const char *key)
{
    if (!qpdf_oh_is_dictionary(q, qpdf_oh_get_key(q, parent, key)))
        qpdf_oh_replace_key(q, parent, key, qpdf_oh_new_dictionary(q));
    return qpdf_oh_get_key(q, parent, key);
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
    const qpdf_oh own = qpdf_oh_get_key(q, page, "/Contents"), all = qpdf_oh_new_array(q);
    char          drawing[PLACEMENT_SIZE + 64];
    (void)snprintf(drawing, sizeof drawing, "\nQ q %s %s Do Q\n", placement, name);
    qpdf_oh_append_item(q, all, new_content_stream(q, BYTES_LIT("q\n")));
    if (qpdf_oh_is_stream(q, own)) qpdf_oh_append_item(q, all, own);
    for (int i = 0; qpdf_oh_is_array(q, own) && i < qpdf_oh_get_array_n_items(q, own); i++)
        qpdf_oh_append_item(q, all, qpdf_oh_get_array_item(q, own, i));
    qpdf_oh_append_item(q, all, new_content_stream(q, bytes_str(drawing)));
    qpdf_oh_replace_key(q, page, "/Contents", all);
    const qpdf_oh resources = get_or_create_pdf_dictionary(q, page, "/Resources");
    qpdf_oh_replace_key(q, get_or_create_pdf_dictionary(q, resources, "/XObject"), name, form);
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
    if (qpdf_has_error(overlay) || qpdf_has_error(q)) return GZ_MALFORMED;
    if ((qpdf_init_write_memory(q) & QPDF_ERRORS) != 0) return GZ_MEMORY;
    qpdf_set_stream_data_mode(q, streams);
    qpdf_set_deterministic_ID(q, QPDF_TRUE);
    qpdf_set_newline_before_endstream(q, QPDF_TRUE);
    if ((qpdf_write(q) & QPDF_ERRORS) != 0) return GZ_MALFORMED;
    return buf_add(out, (struct bytes){qpdf_get_buffer(q), qpdf_get_buffer_length(q)});
}

enum gz_err pdf_watermark_apply(struct bytes pdf, struct bytes watermark, struct buf *out)
{
    DEFER(close_qpdf_handle) qpdf_data mark = qpdf_init(), q = qpdf_init();
    TRY(open_pdf_for_watermarking(mark, watermark));
    TRY(open_pdf_for_watermarking(q, pdf));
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
    DEFER(buf_fini) struct buf         drawn = {0};
    DEFER(close_qpdf_handle) qpdf_data marks = qpdf_init(), q = qpdf_init();
    TRY(draw_labels(fonts, labels, &drawn));
    TRY(open_pdf_for_watermarking(marks, buf_bytes(&drawn)));
    TRY(open_pdf_for_watermarking(q, pdf));
    const int pages = qpdf_get_num_pages(q);
    if (pages <= 0 || pages != qpdf_get_num_pages(marks)) return GZ_MISMATCH;
    struct bytes label;
    for (size_t i = 0; i < (size_t)pages && court_pdf_take_text_line(&labels, &label); i++)
        if (label.n > 0)
            overlay_label_on_page(
                q, i, qpdf_oh_copy_foreign_object(q, marks, page_as_form_xobject(marks, i)));
    return write_overlaid_pdf(q, marks, qpdf_s_preserve, out);
}
