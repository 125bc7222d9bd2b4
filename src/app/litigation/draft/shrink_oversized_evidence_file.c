#include "app/litigation/draft/shrink_oversized_evidence_file.h"

#include <stdio.h>

#include "base/text.h"
#include "core/crypto/hash.h"
#include "document/court_document_pdf.h"
#include "document/pdf_join_and_split.h"
#include "document/recognition/poppler_pdf_tools.h"

enum { PAGE_FRAME_SIZE = 4096 }; /* a generous estimate of a PDF page's bytes without its picture */

struct shrunken_original_pages {
    struct buf pdfs[SMALLER_COPY_PAGES_MAX + 1]; /* one PDF per page; the cover page comes first */
};
static void shrunken_original_pages_fini(struct shrunken_original_pages *c)
{
    for (size_t i = 0; i < COUNT_OF(c->pdfs); i++) buf_fini(&c->pdfs[i]);
}

/* Counts an evidence file's pages. GZ_LIMIT: there are too many to make a smaller copy. A TIFF file
 * that reaches IMAGE_PAGES_MAX is also refused, because counting stops there. */
static enum gz_err count_pages_and_check_limit(struct bytes content, struct image_header *h)
{
    TRY(image_header_read(content, h));
    if (h->format == IMAGE_PDF) TRY(pdf_tool_count_pages(content, &h->pages));
    if (h->format == IMAGE_TIFF && h->pages >= IMAGE_PAGES_MAX) return GZ_LIMIT;
    return h->pages > SMALLER_COPY_PAGES_MAX ? GZ_LIMIT : GZ_OK;
}

static enum gz_err render_cover_page(struct fonts *fonts, const struct oversized_original *o,
                                     unsigned pages, struct buf *out)
{
    const struct hash digest = hash_of(SUITE_GM, o->content);
    char              sm3[2 * HASH_SIZE + 1], size[64];
    text_to_hex(BYTES_OF(digest.b), sm3);
    (void)snprintf(size, sizeof size, "%u 页，%zu 字节", pages, o->content.n);
    const struct bytes              own = BYTES_LIT("固证");
    const struct court_document_row rows[] = {
        {.cells_n = 5, .cells = {BYTES_LIT("1"), BYTES_LIT("原件的存证编号"), o->id, own}},
        {.cells_n = 5, .cells = {BYTES_LIT("2"), BYTES_LIT("原件的 SM3"), bytes_str(sm3), own}},
        {.cells_n = 5, .cells = {BYTES_LIT("3"), BYTES_LIT("原件的大小"), bytes_str(size), own}}};
    const struct paper p = {
        .kind = PAPER_ELEMENTS,
        .title = BYTES_LIT(SMALLER_COPY_TITLE),
        .head = BYTES_LIT("为起诉制作。原件超过法院在线收件的上限，以下各页是它缩小后的图像；"
                          "原件如有电子签名，副本里没有。"),
        .foot = BYTES_LIT("副本与原件是否相符，存证不能证明。原件在原告处，可凭其存证证书核验。"),
        .rows_n = COUNT_OF(rows),
        .rows = rows,
        .columns = {.cells_n = 5,
                    .cells = {BYTES_LIT("序号"), BYTES_LIT("项目"), BYTES_LIT("内容"),
                              BYTES_LIT("来源"), BYTES_LIT("备注")}}};
    return court_document_render_pdf(fonts, &p, out);
}

static enum gz_err decode_page_as_picture(struct bytes content, const struct image_header *h,
                                          unsigned page, struct picture *out)
{
    if (h->format == IMAGE_PDF) return pdf_tool_render_page(content, page, out);
    TRY(picture_decode(content, h, page, out));
    TRY(picture_shrink_to_fit(out, PDF_LONG_SIDE));
    /* Apply the Exif rotation, as the new JPEG has no Exif. */
    return picture_rotate(out, picture_exif_quarter_turns(content, h));
}

static enum gz_err compress_page_to_pdf(struct bytes content, const struct image_header *h,
                                        unsigned page, size_t bytes_max, struct buf *out)
{
    DEFER(picture_fini) struct picture p = {0};
    DEFER(buf_fini) struct buf         jpeg = {0};
    TRY(decode_page_as_picture(content, h, page, &p));
    TRY(picture_encode_jpeg_to_size(
        &p, bytes_max > PAGE_FRAME_SIZE ? bytes_max - PAGE_FRAME_SIZE : 0, &jpeg));
    return pdf_from_image(buf_bytes(&jpeg), out);
}

enum gz_err shrink_original_to_pdf(struct fonts *fonts, const struct oversized_original *o,
                                   size_t max_bytes, struct buf *out)
{
    DEFER(shrunken_original_pages_fini) struct shrunken_original_pages c = {0};
    DEFER(buf_fini) struct buf                                         whole = {0};
    struct bytes                                                       pdfs[COUNT_OF(c.pdfs)];
    struct image_header                                                h;
    TRY(count_pages_and_check_limit(o->content, &h));
    TRY(render_cover_page(fonts, o, h.pages, &c.pdfs[0]));
    size_t size = c.pdfs[0].n;
    for (unsigned i = 0; i < h.pages; i++) {
        if (size >= max_bytes) return GZ_LIMIT;
        TRY(compress_page_to_pdf(o->content, &h, i, (max_bytes - size) / (h.pages - i),
                                 &c.pdfs[i + 1]));
        size += c.pdfs[i + 1].n;
    }
    for (unsigned i = 0; i <= h.pages; i++) pdfs[i] = buf_bytes(&c.pdfs[i]);
    TRY(pdf_join(pdfs, h.pages + 1, &whole));
    return whole.n > max_bytes ? GZ_LIMIT : buf_add(out, buf_bytes(&whole));
}
