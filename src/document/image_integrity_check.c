#include "document/image_integrity_check.h"

#define ZLIB_CONST
#include <zlib.h>

static enum gz_err check_pixel_count(uint64_t pixels)
{
    if (pixels == 0) return GZ_MALFORMED;
    return pixels > PICTURE_CHECK_PIXELS_MAX ? GZ_LIMIT : GZ_OK;
}

/* --- JPEG (ITU-T T.81, annex B) --------------------------------------------------------------- */

enum {
    JPEG_BASELINE = 0xc0,
    JPEG_PROGRESSIVE = 0xc2,
    JPEG_RESTART = 0xd0,
    JPEG_END = 0xd9,
    JPEG_SCAN = 0xda,
    JPEG_TABLES = 0xdb,
    /* The highest possible JPEG compression: a block of 64 pixels takes at least one bit. */
    JPEG_PIXELS_PER_BYTE_MAX = 8 * 64,
};

/* Segments are skipped by their length, so that an embedded thumbnail's end marker is not mistaken
 * for the image's. */
enum gz_err image_check_jpeg_integrity(struct bytes jpeg)
{
    uint64_t pixels = 0, coded = 0;
    bool     has_tables = false, has_scan = false, has_end = false;
    for (size_t at = 2; at + 1 < jpeg.n && !has_end; at++) {
        const uint8_t marker = jpeg.p[at] == 0xff ? jpeg.p[at + 1] : 0;
        has_end = marker == JPEG_END;
        coded += has_scan && !has_end;
        if (marker < JPEG_BASELINE || marker == 0xff) continue;
        if (marker >= JPEG_RESTART && marker <= JPEG_END) continue;
        const size_t size = jpeg.n - at < 4 ? SIZE_MAX : read_be16(jpeg.p + at + 2);
        if (size > jpeg.n - at - 2) break;
        if (marker <= JPEG_PROGRESSIVE && !has_scan && size >= 8 && jpeg.p[at + 4] == 8)
            pixels = (uint64_t)read_be16(jpeg.p + at + 5) * read_be16(jpeg.p + at + 7);
        has_tables |= marker == JPEG_TABLES;
        has_scan |= marker == JPEG_SCAN;
        at += size + 1;
    }
    TRY(check_pixel_count(pixels));
    /* Some Samsung panoramas lack the JPEG end marker. They end with Samsung's own trailer,
     * "SEFT". */
    has_end |= bytes_ends(jpeg, BYTES_LIT("SEFT"));
    return has_tables && has_end && coded * JPEG_PIXELS_PER_BYTE_MAX >= pixels ? GZ_OK
                                                                               : GZ_MALFORMED;
}

/* --- PNG (ISO/IEC 15948) ---------------------------------------------------------------------- */

enum { PNG_SIGNATURE = 8, PNG_HEADER_END = 33, PNG_AROUND = 12, PNG_PIECE = 16 * 1024 };

/* Computes the size of the decompressed pixel rows. An interlaced image is slightly larger. */
static enum gz_err compute_png_pixel_data_size(struct bytes png, uint64_t *size)
{
    static const uint8_t channels[] = {[0] = 1, [2] = 3, [3] = 1, [4] = 2, [6] = 4};
    if (png.n < PNG_HEADER_END || !bytes_eq(bytes_slice(png, 12, 16), BYTES_LIT("IHDR")))
        return GZ_MALFORMED;
    const uint64_t width = read_be32(png.p + 16), height = read_be32(png.p + 20);
    const unsigned bits = png.p[25] < sizeof channels ? png.p[24] * channels[png.p[25]] : 0u;
    if (bits == 0) return GZ_MALFORMED;
    TRY(check_pixel_count(width * height));
    *size = height * (1 + (width * bits + 7) / 8);
    return *size > PICTURE_CHECK_ROWS_BYTES_MAX ? GZ_LIMIT : GZ_OK;
}

/* Decompresses `data` only to count the output (z->total_out), and stops after the last row. */
static void inflate_png_data_to_count_bytes(z_stream *z, struct bytes data, uint64_t rows_size)
{
    uint8_t piece[PNG_PIECE];
    z->next_in = data.p;
    z->avail_in = (uInt)data.n;
    for (int status = Z_OK; status == Z_OK && z->total_out < rows_size;) {
        z->next_out = piece;
        z->avail_out = sizeof piece;
        status = inflate(z, Z_NO_FLUSH);
    }
}

enum gz_err image_check_png_integrity(struct bytes png)
{
    DEFER(inflateEnd) z_stream z = {0};
    uint64_t                   rows_size;
    TRY(compute_png_pixel_data_size(png, &rows_size));
    if (inflateInit(&z) != Z_OK) return GZ_MEMORY;
    for (size_t at = PNG_SIGNATURE; png.n - at >= PNG_AROUND;) {
        const size_t n = read_be32(png.p + at);
        if (n > png.n - at - PNG_AROUND) break;
        /* The chunk's type and data. */
        const struct bytes chunk = bytes_slice(png, at + 4, at + 8 + n);
        /* Viewers ignore a damaged ancillary chunk, whose type begins with a lowercase letter. */
        if (chunk.p[0] < 'a' && crc32_z(0, chunk.p, chunk.n) != read_be32(chunk.p + chunk.n)) break;
        if (bytes_starts(chunk, BYTES_LIT("IEND")))
            return z.total_out >= rows_size ? GZ_OK : GZ_MALFORMED;
        if (bytes_starts(chunk, BYTES_LIT("IDAT")))
            inflate_png_data_to_count_bytes(&z, bytes_slice(chunk, 4, chunk.n), rows_size);
        at += PNG_AROUND + n;
    }
    return GZ_MALFORMED;
}
