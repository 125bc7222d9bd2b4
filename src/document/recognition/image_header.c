#include "document/recognition/image_header.h"

enum {
    PDF_HEAD_MAX = 1024, /* "%PDF-" may occur anywhere in this many leading bytes. */
    TIFF_ENTRY = 12,
    TIFF_SHORT = 3,
    TIFF_LONG = 4
};

static enum gz_err check_image_dimensions(uint64_t width, uint64_t height)
{
    if (width == 0 || height == 0) return GZ_MALFORMED;
    if (width > IMAGE_SIDE_MAX || height > IMAGE_SIDE_MAX) return GZ_LIMIT;
    return width * height > IMAGE_PIXELS_MAX ? GZ_LIMIT : GZ_OK;
}

/* --- Reading JPEG headers (ITU-T T.81, annex B) ----------------------------------------------- */

static bool is_jpeg_frame_marker(uint8_t marker)
{
    return marker >= 0xc0 && marker <= 0xcf && marker != 0xc4 && marker != 0xc8 && marker != 0xcc;
}

/* Returns the offset of the next marker from `at` on, or file.n if there is none. Skips FF 00 and
 * restart markers, which occur inside compressed data. */
static size_t find_next_jpeg_marker(struct bytes file, size_t at)
{
    for (; at + 1 < file.n; at++) {
        const uint8_t next = file.p[at + 1];
        if (file.p[at] == 0xff && next != 0 && next != 0xff && (next < 0xd0 || next > 0xd7))
            return at;
    }
    return file.n;
}

static enum gz_err read_jpeg_header(struct bytes file, struct image_header *h)
{
    unsigned scans = 0;
    for (size_t at = find_next_jpeg_marker(file, 2); at < file.n;
         at = find_next_jpeg_marker(file, at)) {
        const uint8_t marker = file.p[at + 1];
        if (marker == 0xd9) break; /* End of image. */
        if (file.n - at < 4) break;
        const size_t size = read_be16(file.p + at + 2);
        if (size < 2 || size > file.n - at - 2) break;
        if (is_jpeg_frame_marker(marker)) {
            /* A JPEG may have only one frame header. If the width is already set, this header is a
             * duplicate. */
            if (size < 8 || h->width != 0) return GZ_MALFORMED;
            h->height = read_be16(file.p + at + 5);
            h->width = read_be16(file.p + at + 7);
            TRY(check_image_dimensions(h->width, h->height));
        }
        if (marker == 0xda && ++scans > IMAGE_SCANS_MAX) return GZ_LIMIT;
        at += 2 + size;
    }
    return h->width == 0 || scans == 0 ? GZ_MALFORMED : GZ_OK;
}

/* --- Reading PNG and BMP headers -------------------------------------------------------------- */

static enum gz_err read_png_header(struct bytes file, struct image_header *h)
{
    if (file.n < 26 || memcmp(file.p + 12, "IHDR", 4) != 0) return GZ_MALFORMED;
    h->width = read_be32(file.p + 16);
    h->height = read_be32(file.p + 20);
    return check_image_dimensions(h->width, h->height);
}

static uint32_t read_le32(const uint8_t *p)
{
    return (uint32_t)p[3] << 24 | (uint32_t)p[2] << 16 | (uint32_t)p[1] << 8 | p[0];
}

static enum gz_err read_bmp_header(struct bytes file, struct image_header *h)
{
    enum { HEAD = 54, INFO_HEAD = 40 };
    if (file.n < HEAD || read_le32(file.p + 14) < INFO_HEAD) return GZ_MALFORMED;
    const int32_t height = (int32_t)read_le32(file.p + 22); /* Negative means top-down rows. */
    h->width = read_le32(file.p + 18);
    h->height = height < 0 ? 0u - (uint32_t)height : (uint32_t)height;
    return check_image_dimensions(h->width, h->height);
}

/* --- Reading TIFF 6.0 headers ----------------------------------------------------------------- */

struct tiff_file {
    struct bytes file;
    bool         is_big_endian;
};

static uint32_t read_tiff_u16(const struct tiff_file *t, size_t at)
{
    const uint8_t *p = t->file.p + at;
    return t->is_big_endian ? read_be16(p) : (uint32_t)p[1] << 8 | p[0];
}

static uint32_t read_tiff_u32(const struct tiff_file *t, size_t at)
{
    return t->is_big_endian ? read_be32(t->file.p + at) : read_le32(t->file.p + at);
}

/* Reads a TIFF page's size and the offset of the next page's directory, and checks the tile size. A
 * size tag that occurs twice is rejected, because the image decoder could then use a size that was
 * not checked here. */
static enum gz_err read_tiff_page_directory(const struct tiff_file *t, size_t at, uint32_t *width,
                                            uint32_t *height, size_t *next_directory)
{
    /* The tags ImageWidth, ImageLength, TileWidth and TileLength. */
    static const uint16_t tags[] = {256, 257, 322, 323};
    if (at < 8 || at > t->file.n || t->file.n - at < 2) return GZ_MALFORMED;
    const size_t entries = read_tiff_u16(t, at);
    if (t->file.n - at < 2 + entries * TIFF_ENTRY + 4) return GZ_MALFORMED;
    uint32_t sizes[] = {0, 0, 1, 1};
    bool     is_set[COUNT_OF(sizes)] = {false};
    for (size_t i = 0; i < entries; i++) {
        const size_t   entry = at + 2 + i * TIFF_ENTRY;
        const uint32_t tag = read_tiff_u16(t, entry), type = read_tiff_u16(t, entry + 2);
        const uint32_t value = type == TIFF_SHORT  ? read_tiff_u16(t, entry + 8)
                               : type == TIFF_LONG ? read_tiff_u32(t, entry + 8)
                                                   : 0;
        for (size_t k = 0; k < COUNT_OF(sizes); k++) {
            if (tag != tags[k]) continue;
            if (is_set[k]) return GZ_MALFORMED;
            sizes[k] = value, is_set[k] = true;
        }
    }
    *next_directory = read_tiff_u32(t, at + 2 + entries * TIFF_ENTRY);
    *width = sizes[0], *height = sizes[1];
    TRY(check_image_dimensions(sizes[2], sizes[3]));
    return check_image_dimensions(sizes[0], sizes[1]);
}

static enum gz_err read_tiff_header(struct bytes file, struct image_header *h)
{
    const struct tiff_file t = {file, file.p[0] == 'M'};
    size_t                 at = file.n < 8 ? 0 : read_tiff_u32(&t, 4);
    do {
        uint32_t width, height;
        TRY(read_tiff_page_directory(&t, at, &width, &height, &at));
        if (h->pages++ == 0) h->width = width, h->height = height;
    } while (at != 0 && h->pages < IMAGE_PAGES_MAX);
    return GZ_OK;
}

/* --- Detecting a file's format from its first bytes ------------------------------------------- */

static bool is_pdf(struct bytes file)
{
    return memmem(file.p, file.n < PDF_HEAD_MAX ? file.n : PDF_HEAD_MAX, "%PDF-", 5) != NULL;
}

enum gz_err image_header_read(struct bytes file, struct image_header *out)
{
    static const struct {
        enum image_format format;
        struct bytes      begins;
        enum gz_err (*read)(struct bytes file, struct image_header *h);
    } formats[] = {
        {IMAGE_JPEG, BYTES_LIT("\xff\xd8\xff"), read_jpeg_header},
        {IMAGE_PNG, BYTES_LIT("\x89PNG\r\n\x1a\n"), read_png_header},
        {IMAGE_TIFF, BYTES_LIT("II*\0"), read_tiff_header},
        {IMAGE_TIFF, BYTES_LIT("MM\0*"), read_tiff_header},
        {IMAGE_BMP, BYTES_LIT("BM"), read_bmp_header},
    };
    for (size_t i = 0; i < COUNT_OF(formats); i++) {
        struct image_header h = {.format = formats[i].format};
        if (!bytes_starts(file, formats[i].begins)) continue;
        TRY(formats[i].read(file, &h));
        if (h.pages == 0) h.pages = 1;
        *out = h;
        return GZ_OK;
    }
    if (file.n == 0 || !is_pdf(file)) return GZ_MALFORMED;
    *out = (struct image_header){.format = IMAGE_PDF};
    return GZ_OK;
}
