#include "document/recognition/read_scan_of_stamped_page.h"

#include <leptonica/allheaders.h>

#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "document/recognition/substring_search.h"

/* Seal detection divides the sheet into 5 mm cells. A 40 mm seal reddens about fifty of them. The
 * outer 15 mm at each side are ignored, because the cross-page seal (骑缝章) goes there. */
enum {
    CELLS_LONG = 60,
    EDGE_CELLS = 3,
    SEAL_CELLS = 9, /* The width and height of a seal, in grid cells. */
    RED_CELLS_MIN = 26,
    RED_PERCENT_MIN = 3, /* A grid cell counts as red if this percentage of its pixels is red. */
    /* The greatest distance, in grid cells, between a seal's centre and the line that says 盖章
     * ("seal here"). */
    NEAR_CELLS = 7,
    /* A pixel counts as red if its red value exceeds green and blue by this much, out of 255. */
    REDDER_MIN = 45,
    /* Seal ink on blank paper has at least this red value, out of 255. Darker pixels have print
     * under them. */
    INK_RED_MIN = 190,
};

void stamped_page_scan_fini(struct stamped_page_scan *s)
{
    wiped_buf_fini(&s->jpeg);
    wiped_buf_fini(&s->text);
}

enum gz_err stamped_scan_count_pages(struct bytes file, unsigned *n)
{
    struct image_header h;
    TRY(image_header_read(file, &h));
    if (h.format == IMAGE_PDF) return pdf_tool_count_pages(file, n);
    *n = 1;
    return h.format == IMAGE_JPEG || h.format == IMAGE_PNG ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err render_stamped_page(struct bytes file, unsigned page, struct picture *out)
{
    struct image_header h;
    TRY(image_header_read(file, &h));
    if (h.format == IMAGE_PDF) return pdf_tool_render_at_size(file, page, SHEET_LONG_SIDE, out);
    TRY(picture_decode(file, &h, 0, out));
    TRY(picture_shrink_to_fit(out, SHEET_LONG_SIDE));
    return picture_rotate(out, picture_exif_quarter_turns(file, &h));
}

/* --- Detecting a red seal on the page --------------------------------------------------------- */

static bool is_red_pixel(uint32_t pixel)
{
    const uint32_t red = pixel >> 24, green = pixel >> 16 & 0xff, blue = pixel >> 8 & 0xff;
    return red > green + REDDER_MIN && red > blue + REDDER_MIN;
}

struct red_pixel_grid {
    int side; /* The width and height of one grid cell, in pixels. */
    int red[CELLS_LONG][CELLS_LONG];
};

static void count_red_pixels_per_cell(const struct picture *p, struct red_pixel_grid *c)
{
    const int edge = EDGE_CELLS * c->side;
    for (int y = 0; y < p->height; y++)
        for (int x = edge; x < p->width - edge; x++)
            c->red[y / c->side][x / c->side] +=
                is_red_pixel(p->pixels[(size_t)y * (size_t)p->width + (size_t)x]);
}

static bool has_seal_at_grid_position(const struct red_pixel_grid *c, int top, int left)
{
    int n = 0;
    for (int i = 0; i < SEAL_CELLS * SEAL_CELLS; i++)
        n += 100 * c->red[top + i / SEAL_CELLS][left + i % SEAL_CELLS] >=
             RED_PERCENT_MIN * c->side * c->side;
    return n >= RED_CELLS_MIN;
}

/* Returns true if the page has a red seal near the pixel row `near_y`. If `near_y` is negative, the
 * seal may be anywhere. */
static bool has_red_seal(const struct picture *p, int near_y)
{
    struct red_pixel_grid c = {.side =
                                   (p->width > p->height ? p->width : p->height) / CELLS_LONG + 1};
    count_red_pixels_per_cell(p, &c);
    for (int top = 0; top + SEAL_CELLS <= CELLS_LONG; top++) {
        if (near_y >= 0 && abs(top + SEAL_CELLS / 2 - near_y / c.side) > NEAR_CELLS) continue;
        for (int left = 0; left + SEAL_CELLS <= CELLS_LONG; left++)
            if (has_seal_at_grid_position(&c, top, left)) return true;
    }
    return false;
}

/* --- Reading the page's text by OCR ----------------------------------------------------------- */

/* Runs OCR on the red channel, where a seal is nearly invisible and the print under it is legible.
 * Greys are darkened, or else thin strokes vanish and the character 日 is read as the digit 1. */
static enum gz_err run_ocr_without_red_ink(const struct ocr_models *r, const struct picture *p,
                                           struct page_ocr_text *out)
{
    DEFER(picture_fini) struct picture grey = {0};
    PIX                               *pix = pixCreateTemplate(p->pix);
    if (pix == NULL) return GZ_MEMORY;
    TRY(picture_replace_image(&grey, pix));
    uint32_t *pixels = pixGetData(pix);
    for (size_t i = 0; i < (size_t)p->width * (size_t)p->height; i++) {
        const uint32_t red = p->pixels[i] >> 24;
        const bool     is_ink = red >= INK_RED_MIN && is_red_pixel(p->pixels[i]);
        pixels[i] = (is_ink ? 0xff : red * red / 0xff) * 0x01010100;
    }
    return page_run_ocr(r, &grey, out);
}

/* Writes the page's lines to `text`. Sets *seal_line_y to the y position of the last line that says
 * 盖章 ("seal here"), if there is one. */
static enum gz_err copy_text_and_locate_seal_placeholder(const struct page_ocr_text *t,
                                                         struct buf *text, int *seal_line_y)
{
    static const char word[] = SHEET_SEAL_WORD;
    text->n = 0;
    for (size_t i = 0; i < t->n; i++) {
        const struct bytes line = buf_bytes(&t->lines[i].text);
        if (text_contains_substring(line, word)) *seal_line_y = (int)t->lines[i].place.y;
        TRY(buf_add(text, line));
        TRY(buf_add_byte(text, '\n'));
    }
    return GZ_OK;
}

enum gz_err read_text_and_seal_from_scanned_page(struct recognition_engine *r, struct bytes file,
                                                 unsigned page, struct stamped_page_scan *out)
{
    DEFER(picture_fini) struct picture             p = {0};
    DEFER(page_ocr_text_fini) struct page_ocr_text t = {0};
    int                                            mark = -1;
    TRY(render_stamped_page(file, page, &p));
    if (r != NULL) TRY(run_ocr_without_red_ink(recognition_get_ocr_models(r), &p, &t));
    TRY(picture_rotate(&p, t.rotation / 90));
    TRY(copy_text_and_locate_seal_placeholder(&t, &out->text, &mark));
    out->has_seal = has_red_seal(&p, mark);
    return picture_encode_jpeg_to_size(&p, SHEET_JPEG_SIZE, &out->jpeg);
}

enum gz_err reread_stamped_page_with_accurate_ocr(struct recognition_engine *r,
                                                  struct stamped_page_scan  *s)
{
    DEFER(picture_fini) struct picture             p = {0};
    DEFER(page_ocr_text_fini) struct page_ocr_text t = {0};
    struct ocr_models                              reader = *recognition_get_ocr_models(r);
    int                                            mark = -1;
    reader.fast_reader = NULL;
    TRY(render_stamped_page(buf_bytes(&s->jpeg), 0, &p));
    TRY(run_ocr_without_red_ink(&reader, &p, &t));
    return copy_text_and_locate_seal_placeholder(&t, &s->text, &mark);
}
