/* Papers are joined in their order and split by pages; pictures become pages; what is no paper is
 * refused. */
#include "document/pdf_join_and_split.h"

#include <cairo.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#include "check.h"
#include "document/jpeg_header.h"
#include "document/pdf_page_count.h"
#include "document/pdf_surface.h"

enum { PAGES = 5, NOISE = 300 };

static cairo_status_t take_png(void *ctx, const unsigned char *data, unsigned n)
{
    return buf_add(ctx, (struct bytes){data, n}) == GZ_OK ? CAIRO_STATUS_SUCCESS
                                                          : CAIRO_STATUS_WRITE_ERROR;
}

/* Dots that do not pack, so that each page has its size. */
static void draw_png(unsigned seed, struct buf *out)
{
    cairo_surface_t *s = cairo_image_surface_create(CAIRO_FORMAT_RGB24, NOISE, NOISE);
    uint8_t         *dots = cairo_image_surface_get_data(s);
    for (size_t i = 0; i < (size_t)NOISE * NOISE * 4; i++) {
        seed = seed * 1103515245 + 12345;
        dots[i] = (uint8_t)(seed >> 16);
    }
    cairo_surface_mark_dirty(s);
    assert(cairo_surface_write_to_png_stream(s, take_png, out) == CAIRO_STATUS_SUCCESS);
    cairo_surface_destroy(s);
}

struct parts {
    size_t n, pages, largest;
};

static enum gz_err count_part(void *ctx, struct bytes pdf)
{
    struct parts *p = ctx;
    size_t        pages = 0;
    assert_ok(pdf_count_pages(pdf, &pages));
    p->n++;
    p->pages += pages;
    if (pdf.n > p->largest) p->largest = pdf.n;
    return GZ_OK;
}

/* Nothing here decodes the dots of a JPEG, so its head will do: 3 wide and 2 high. */
#define FRAME(inks) "\xff\xc0\0\x14\x08\0\x02\0\x03" inks "\1\x11\0\2\x11\0\3\x11\0\4\x11\0\xff\xd9"
#define EXIF(tiff)                                                                                 \
    "\xff\xd8\xff\xe1\0\x1e"                                                                       \
    "Exif\0\0" tiff FRAME("\3")
#define ADOBE                                                                                      \
    "\xff\xd8\xff\xee\0\x0e"                                                                       \
    "Adobe\0\x64\0\0\0\0\0"

static void pictures_are_shown_as_their_heads_say(void)
{
    static const struct {
        struct bytes jpeg;
        int          orientation;
        bool         is_inverted;
    } rows[] = {{BYTES_LIT(EXIF("MM\0*\0\0\0\x08\0\1\x01\x12\0\3\0\0\0\1\0\6\0\0")), 6, false},
                {BYTES_LIT(EXIF("II*\0\x08\0\0\0\1\0\x12\x01\3\0\1\0\0\0\3\0\0\0")), 3, false},
                {BYTES_LIT(EXIF("II*\0\xff\xff\0\0\1\0\x12\x01\3\0\1\0\0\0\3\0\0\0")), 1, false},
                {BYTES_LIT(ADOBE FRAME("\4")), 1, true},
                {BYTES_LIT(ADOBE FRAME("\3")), 1, false},
                {BYTES_LIT("\xff\xd8" FRAME("\4")), 1, false}};
    static const char inverted[] = "[ 1 0 1 0 1 0 1 0 ]";
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(buf_fini) struct buf pdf = {0};
        struct jpeg_header         head;
        assert_ok(jpeg_header_read(rows[i].jpeg, &head));
        assert(head.width == 3 && head.height == 2 && head.orientation == rows[i].orientation);
        assert_ok(pdf_from_image(rows[i].jpeg, &pdf));
        assert((memmem(pdf.p, pdf.n, inverted, strlen(inverted)) != NULL) == rows[i].is_inverted);
    }
}

/* One page whose content is not compressed. qpdf rebuilds the missing cross-reference table. */
static void write_plain_pdf(struct bytes content, struct buf *out)
{
    assert_ok(buf_addf(out,
                       "%%PDF-1.4\n1 0 obj <</Type/Catalog/Pages 2 0 R>> endobj\n"
                       "2 0 obj <</Type/Pages/Count 1/Kids[3 0 R]>> endobj\n"
                       "3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 9 9]/Contents 4 0 R>> "
                       "endobj\n4 0 obj <</Length %zu>>\nstream\n",
                       content.n));
    assert_ok(buf_add(out, content));
    assert_ok(buf_add_str(out, "\nendstream\nendobj\ntrailer <</Root 1 0 R>>\n%%EOF\n"));
}

static void streams_are_compressed_only_to_meet_a_limit(void)
{
    DEFER(buf_fini) struct buf content = {0}, pdf = {0}, joined = {0};
    struct parts               parts = {0};
    for (int i = 0; i < 2000; i++) assert_ok(buf_add_str(&content, "0 0 m 9 9 l S\n"));
    write_plain_pdf(buf_bytes(&content), &pdf);
    const struct bytes both[] = {buf_bytes(&pdf), buf_bytes(&pdf)};
    assert_ok(pdf_join(both, COUNT_OF(both), &joined));
    assert(memmem(joined.p, joined.n, content.p, content.n) != NULL);
    assert_ok(pdf_split(buf_bytes(&joined), content.n / 2, count_part, &parts));
    assert(parts.n == 1 && parts.pages == 2);
}

static rlim_t address_space_in_use(void)
{
    char  text[64];
    FILE *sizes = fopen("/proc/self/statm", "r");
    assert(sizes != NULL && fgets(text, sizeof text, sizes) != NULL && fclose(sizes) == 0);
    return strtoull(text, NULL, 10) * (rlim_t)sysconf(_SC_PAGESIZE);
}

/* Memory runs out at ever later points of the work. A sanitizer would end the program instead. */
static void a_lack_of_memory_is_no_malformed_file(void)
{
    enum { MB = 1024 * 1024, CONTENT_SIZE = 2 * MB };
    DEFER(buf_fini) struct buf content = {0}, plain = {0}, pdf = {0};
    struct rlimit              usual;
    size_t                     refusals = 0;
    if (address_space_in_use() > (rlim_t)MB * MB) return;
    while (content.n < CONTENT_SIZE) assert_ok(buf_add_str(&content, "0 0 m 9 9 l S\n"));
    write_plain_pdf(buf_bytes(&content), &plain);
    assert_ok(pdf_join(&(struct bytes){plain.p, plain.n}, 1, &pdf)); /* It then reads quickly. */
    assert(getrlimit(RLIMIT_AS, &usual) == 0);
    for (enum gz_err e = GZ_MEMORY; e != GZ_OK; refusals++) {
        DEFER(buf_fini) struct buf joined = {0};
        const struct bytes         both[] = {buf_bytes(&pdf), buf_bytes(&pdf)};
        const struct rlimit        low = {address_space_in_use() + (refusals + 1) * 2 * MB,
                                          usual.rlim_max};
        assert(setrlimit(RLIMIT_AS, &low) == 0);
        e = pdf_join(both, COUNT_OF(both), &joined);
        assert(setrlimit(RLIMIT_AS, &usual) == 0);
        assert(e == GZ_MEMORY || (e == GZ_OK && joined.n > 2 * content.n));
    }
}

int main(void)
{
    struct buf   pages[PAGES] = {0}, whole = {0}, none = {0};
    struct bytes list[PAGES];
    struct parts parts = {0}, one = {0};
    size_t       n = 0;
    for (unsigned i = 0; i < PAGES; i++) {
        struct buf png = {0};
        draw_png(i + 1, &png);
        assert_ok(pdf_from_image(buf_bytes(&png), &pages[i]));
        list[i] = buf_bytes(&pages[i]);
        buf_fini(&png);
    }
    assert_ok(pdf_join(list, PAGES, &whole));
    assert_ok(pdf_count_pages(buf_bytes(&whole), &n));
    assert(n == PAGES);

    const size_t max = 2 * pages[0].n + pages[0].n / 2;
    assert_ok(pdf_split(buf_bytes(&whole), max, count_part, &parts));
    assert(parts.pages == PAGES && parts.n > 1 && parts.largest <= max);
    assert_ok(pdf_split(buf_bytes(&whole), whole.n, count_part, &one));
    assert(one.n == 1 && one.largest == whole.n);
    assert(pdf_split(buf_bytes(&whole), 1000, count_part, &one) == GZ_LIMIT);

    const struct bytes bad[] = {list[0], BYTES_LIT("%PDF-1.7 and nothing else")};
    assert(pdf_join(bad, COUNT_OF(bad), &none) == GZ_MALFORMED);
    assert(pdf_from_image(BYTES_LIT("GIF89a"), &none) == GZ_MALFORMED);
    assert(pdf_from_image(BYTES_LIT("\xff\xd8\xff\xe0"), &none) == GZ_MALFORMED);
    /* A PNG that says to be 65,536 dots wide is not unpacked. */
    assert(pdf_from_image(BYTES_LIT("\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\x01\0\0\0\0\0\x01"), &none) ==
           GZ_LIMIT);

    pictures_are_shown_as_their_heads_say();
    streams_are_compressed_only_to_meet_a_limit();
    a_lack_of_memory_is_no_malformed_file();

    for (size_t i = 0; i < PAGES; i++) buf_fini(&pages[i]);
    buf_fini(&whole);
    buf_fini(&none);
    return 0;
}
