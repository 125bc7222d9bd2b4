#include "document/pdf_join_and_split.h"

#include <stdlib.h>
#include <string.h>

#include "base/content_type.h"
#include "document/jpeg_header.h"
#include "document/pdf_annotation.h"
#include "document/pdf_surface.h"

enum { A4_WIDTH = 595, A4_HEIGHT = 842, MARGIN = 28, DOTS_PER_INCH = 150, POINTS_PER_INCH = 72 };

/* --- Converting images to PDF pages ----------------------------------------------------------- */

static unsigned read_big_endian_u16(const uint8_t *p)
{
    return (unsigned)p[0] << 8 | p[1];
}

/* Attaches the JPEG to an empty surface. Cairo embeds the JPEG in the PDF directly and never reads
 * the surface's pixels. */
static enum gz_err open_jpeg(struct bytes jpeg, struct jpeg_header *head, cairo_surface_t **out)
{
    TRY(jpeg_header_read(jpeg, head));
    if (head->width > PICTURE_SIDE_MAX || head->height > PICTURE_SIDE_MAX) return GZ_LIMIT;
    uint8_t *copy = malloc(jpeg.n);
    if (copy == NULL) return GZ_MEMORY;
    memcpy(copy, jpeg.p, jpeg.n);
    *out = cairo_image_surface_create(CAIRO_FORMAT_A1, head->width, head->height);
    if (cairo_surface_set_mime_data(*out, CAIRO_MIME_TYPE_JPEG, copy, jpeg.n, free, copy) ==
        CAIRO_STATUS_SUCCESS)
        return GZ_OK;
    free(copy);
    return GZ_MEMORY;
}

static cairo_status_t feed_png_bytes_to_cairo(void *ctx, unsigned char *to, unsigned n)
{
    struct bytes *rest = ctx;
    if (rest->n < n) return CAIRO_STATUS_READ_ERROR;
    memcpy(to, rest->p, n);
    *rest = bytes_slice(*rest, n, rest->n);
    return CAIRO_STATUS_SUCCESS;
}

/* Decodes a PNG. The size in its first chunk is checked before anything is decompressed. */
static enum gz_err open_png(struct bytes png, cairo_surface_t **out)
{
    if (png.n < 24) return GZ_MALFORMED;
    const unsigned high = read_big_endian_u16(png.p + 16) | read_big_endian_u16(png.p + 20);
    if (high != 0 || read_big_endian_u16(png.p + 18) > PICTURE_SIDE_MAX ||
        read_big_endian_u16(png.p + 22) > PICTURE_SIDE_MAX)
        return GZ_LIMIT;
    *out = cairo_image_surface_create_from_png_stream(feed_png_bytes_to_cairo, &png);
    if (cairo_surface_status(*out) == CAIRO_STATUS_NO_MEMORY) return GZ_MEMORY;
    return cairo_surface_status(*out) == CAIRO_STATUS_SUCCESS ? GZ_OK : GZ_MALFORMED;
}

/* Applies the Exif orientation to `c`. `width` and `height` are the size as displayed. */
static void apply_exif_rotation(cairo_t *c, int orientation, int width, int height)
{
    /* The matrix for each Exif orientation: xx, yx, xy, yy. */
    static const int matrices[][4] = {{1, 0, 0, 1}, {-1, 0, 0, 1}, {-1, 0, 0, -1}, {1, 0, 0, -1},
                                      {0, 1, 1, 0}, {0, 1, -1, 0}, {0, -1, -1, 0}, {0, -1, 1, 0}};
    const int       *t = matrices[orientation - 1];
    cairo_matrix_t   m;
    cairo_matrix_init(&m, t[0], t[1], t[2], t[3], t[0] + t[2] < 0 ? width : 0,
                      t[1] + t[3] < 0 ? height : 0);
    cairo_transform(c, &m);
}

static void draw_image_on_page(cairo_surface_t *page, cairo_surface_t *picture, int orientation)
{
    const int  sides[] = {cairo_image_surface_get_width(picture),
                          cairo_image_surface_get_height(picture)};
    const bool is_on_side = orientation > 4;
    const int  width = sides[is_on_side], height = sides[!is_on_side];
    cairo_t   *c = cairo_create(page);
    cairo_translate(c, MARGIN, MARGIN);
    /* The image's scale factor is kept as a fraction of two integers (`to` / `from`), so that no
     * floating-point comparison is needed. */
    const int room_x = A4_WIDTH - 2 * MARGIN, room_y = A4_HEIGHT - 2 * MARGIN;
    int       to = POINTS_PER_INCH, from = DOTS_PER_INCH;
    if (width * to > room_x * from) (void)(to = room_x, from = width);
    if (height * to > room_y * from) (void)(to = room_y, from = height);
    cairo_scale(c, 1.0 * to / from, 1.0 * to / from);
    apply_exif_rotation(c, orientation, width, height);
    cairo_set_source_surface(c, picture, 0, 0);
    cairo_paint(c);
    cairo_destroy(c);
}

/* --- Copying pages between PDFs --------------------------------------------------------------- */

/* Opens a PDF whose pages are to be copied into another. */
static enum gz_err open_source(struct bytes pdf, qpdf_data *out, size_t *pages)
{
    TRY(pdf_document_open(pdf, out));
    return pdf_annotation_flatten_all(*out, pages);
}

/* Appends pages [from, until) of `source`, which must stay open until `target` is written. */
static enum gz_err copy_pdf_pages(qpdf_data target, qpdf_data source, size_t from, size_t until)
{
    for (size_t i = from; i < until; i++) {
        (void)qpdf_add_page(target, source, qpdf_get_page_n(source, i), QPDF_FALSE);
        TRY(pdf_document_take_error(target));
    }
    return pdf_document_take_error(source);
}

/* Appends the PDF to `out`. With the mode qpdf_s_compress, qpdf also recompresses the streams whose
 * /Filter entry is an array. */
static enum gz_err write_pdf(qpdf_data q, enum qpdf_stream_data_e streams, struct buf *out)
{
    TRY(pdf_document_begin_writing(q));
    qpdf_set_static_ID(q, QPDF_TRUE); /* Makes the output reproducible. */
    qpdf_set_object_stream_mode(q, qpdf_o_generate);
    qpdf_set_stream_data_mode(q, streams);
    return pdf_document_write(q, out);
}

/* Adds a /Decode array for an inverted CMYK JPEG. Cairo does not support such images, so white
 * would come out black. */
static enum gz_err fix_inverted_cmyk_image(struct bytes pdf, struct buf *out)
{
    DEFER(pdf_document_close) qpdf_data q = NULL;
    TRY(pdf_document_open(pdf, &q));
    const qpdf_oh resources = qpdf_oh_get_key(q, qpdf_get_page_n(q, 0), "/Resources");
    const qpdf_oh pictures = qpdf_oh_get_key(q, resources, "/XObject");
    qpdf_oh_begin_dict_key_iter(q, pictures);
    if (!qpdf_oh_dict_more_keys(q)) return GZ_MALFORMED;
    const qpdf_oh picture = qpdf_oh_get_key(q, pictures, qpdf_oh_dict_next_key(q));
    qpdf_oh_replace_key(q, qpdf_oh_get_dict(q, picture), "/Decode",
                        qpdf_oh_parse(q, "[1 0 1 0 1 0 1 0]"));
    return write_pdf(q, qpdf_s_preserve, out);
}

enum gz_err pdf_from_image(struct bytes picture, struct buf *out)
{
    DEFER(buf_fini) struct buf drawn = {0};
    cairo_surface_t           *dots = NULL;
    struct jpeg_header         head = {.orientation = 1};
    const bool                 is_jpeg = bytes_starts(picture, BYTES_LIT("\xff\xd8\xff"));
    if (!is_jpeg && !bytes_starts(picture, BYTES_LIT("\x89PNG\r\n\x1a\n"))) return GZ_MALFORMED;
    enum gz_err e = is_jpeg ? open_jpeg(picture, &head, &dots) : open_png(picture, &dots);
    if (e == GZ_OK) {
        cairo_surface_t *page =
            pdf_surface_new(head.is_inverted ? &drawn : out, A4_WIDTH, A4_HEIGHT);
        draw_image_on_page(page, dots, head.orientation);
        e = pdf_surface_end(page, GZ_OK);
    }
    if (dots != NULL) cairo_surface_destroy(dots);
    return e == GZ_OK && head.is_inverted ? fix_inverted_cmyk_image(buf_bytes(&drawn), out) : e;
}

enum gz_err pdf_from_file(struct bytes file, struct buf *out)
{
    return content_is_pdf(file) ? buf_add(out, file) : pdf_from_image(file, out);
}

enum gz_err pdf_from_full_page_scan(struct bytes jpeg, struct buf *out)
{
    cairo_surface_t   *dots = NULL;
    struct jpeg_header head;
    enum gz_err        e = open_jpeg(jpeg, &head, &dots);
    if (e == GZ_OK) {
        const bool       is_across = head.width > head.height;
        const int        width = is_across ? A4_HEIGHT : A4_WIDTH;
        const int        height = is_across ? A4_WIDTH : A4_HEIGHT;
        const bool       is_wide = head.width * height > head.height * width;
        const int        to = is_wide ? width : height, from = is_wide ? head.width : head.height;
        cairo_surface_t *page = pdf_surface_new(out, width, height);
        cairo_t         *c = cairo_create(page);
        cairo_scale(c, 1.0 * to / from, 1.0 * to / from);
        cairo_set_source_surface(c, dots, 0, 0);
        cairo_paint(c);
        cairo_destroy(c);
        e = pdf_surface_end(page, GZ_OK);
    }
    if (dots != NULL) cairo_surface_destroy(dots);
    return e;
}

enum gz_err pdf_join(const struct bytes *pdfs, size_t n, struct buf *out)
{
    DEFER(pdf_document_close) qpdf_data target = NULL;
    TRY(pdf_document_open((struct bytes){0}, &target));
    qpdf_data  *sources = calloc(n + 1, sizeof *sources);
    enum gz_err e = sources == NULL ? GZ_MEMORY : GZ_OK;
    for (size_t i = 0; e == GZ_OK && i < n; i++) {
        size_t pages;
        e = open_source(pdfs[i], &sources[i], &pages);
        if (e == GZ_OK) e = copy_pdf_pages(target, sources[i], 0, pages);
    }
    if (e == GZ_OK) e = write_pdf(target, qpdf_s_preserve, out);
    for (size_t i = 0; sources != NULL && i < n; i++) pdf_document_close(&sources[i]);
    free(sources);
    return e;
}

void pdf_join_list_fini(struct pdf_join_list *s)
{
    for (size_t i = 0; i < s->n; i++) buf_fini(&s->pdfs[i]);
    free(s->pdfs);
    *s = (struct pdf_join_list){0};
}

enum gz_err pdf_join_list_add_empty_buffer(struct pdf_join_list *s, struct buf **pdf)
{
    struct buf *pdfs = reallocarray(s->pdfs, s->n + 1, sizeof *pdfs);
    if (pdfs == NULL) return GZ_MEMORY;
    s->pdfs = pdfs;
    pdfs[s->n] = (struct buf){0};
    *pdf = &pdfs[s->n++];
    return GZ_OK;
}

enum gz_err pdf_join_list_add_copy(struct pdf_join_list *s, struct bytes pdf)
{
    struct buf *place;
    TRY(pdf_join_list_add_empty_buffer(s, &place));
    return buf_add(place, pdf);
}

enum gz_err pdf_join_list_merge(const struct pdf_join_list *s, struct buf *out)
{
    if (s->n == 1) return buf_add(out, buf_bytes(&s->pdfs[0]));
    struct bytes *pdfs = calloc(s->n + 1, sizeof *pdfs);
    if (pdfs == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < s->n; i++) pdfs[i] = buf_bytes(&s->pdfs[i]);
    const enum gz_err e = pdf_join(pdfs, s->n, out);
    free(pdfs);
    return e;
}

/* --- Splitting a PDF into smaller files ------------------------------------------------------- */

struct pdf_splitter {
    qpdf_data        source;
    size_t           max;
    pdf_part_visitor visit;
    void            *ctx;
};

/* Splits pages [from, until) in half recursively until each part is small enough. */
static enum gz_err split_page_range_to_fit_size(const struct pdf_splitter *s, size_t from,
                                                size_t until)
{
    DEFER(buf_fini) struct buf          part = {0};
    DEFER(pdf_document_close) qpdf_data target = NULL;
    TRY(pdf_document_open((struct bytes){0}, &target));
    TRY(copy_pdf_pages(target, s->source, from, until));
    TRY(write_pdf(target, qpdf_s_compress, &part));
    pdf_document_close(&target); /* It holds a copy of the part. */
    if (part.n <= s->max) return s->visit(s->ctx, buf_bytes(&part));
    if (until - from == 1) return GZ_LIMIT;
    const size_t middle = from + (until - from) / 2;
    buf_fini(&part);
    TRY(split_page_range_to_fit_size(s, from, middle));
    return split_page_range_to_fit_size(s, middle, until);
}

enum gz_err pdf_split(struct bytes pdf, size_t max, pdf_part_visitor visit, void *ctx)
{
    if (pdf.n <= max) return visit(ctx, pdf);
    DEFER(pdf_document_close) qpdf_data source = NULL;
    size_t                              pages;
    TRY(open_source(pdf, &source, &pages));
    return split_page_range_to_fit_size(&(struct pdf_splitter){source, max, visit, ctx}, 0, pages);
}
