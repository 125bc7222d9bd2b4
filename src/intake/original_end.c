#include "intake/original_end.h"

/* --- checking that a JPEG is complete (ITU-T T.81, annex B) ----------------------------------- */

enum {
    JPEG_START = 0xd8,
    JPEG_END = 0xd9,
    JPEG_RESTART_FIRST = 0xd0,
    JPEG_RESTART_LAST = 0xd7,
    JPEG_TEMPORARY = 0x01,
    JPEG_LINES_MIN = 24,
};

/* Returns true for JPEG markers that have no length field. Marker 0 is an escaped 0xff in the
 * compressed image data. */
static bool is_standalone_jpeg_marker(uint8_t marker)
{
    return marker == 0 || marker == JPEG_TEMPORARY || marker == JPEG_START ||
           (marker >= JPEG_RESTART_FIRST && marker <= JPEG_RESTART_LAST);
}

/* Searches for the end marker. Segments are skipped by their length, so that an embedded
 * thumbnail's end marker is not mistaken for the image's. */
static bool jpeg_has_end_marker(struct original_reader *r)
{
    const uint64_t size = r->from.size;
    for (uint64_t at = 2; original_file_find_bytes(r, at, size, BYTES_LIT("\xff"), &at);) {
        const struct bytes next = original_bytes(r, at + 1, 3);
        if (next.n == 0) return false;
        if (next.p[0] == JPEG_END) return true;
        at++;
        if (next.p[0] == 0xff) continue; /* A fill byte. */
        at++;
        if (is_standalone_jpeg_marker(next.p[0])) continue;
        if (next.n < 3) return false;
        at += read_be16(next.p + 1);
    }
    return false;
}

/* Detects damage by a text-mode transfer, which turns every LF into CR LF. If a stretch of JPEG
 * data has many LF bytes and each follows a CR, that cannot be chance. */
static bool jpeg_was_transferred_in_text_mode(struct original_reader *r)
{
    const uint64_t               half = r->from.size / 2;
    const struct line_end_counts n = original_file_count_line_ends(r, half, half + ORIGINAL_PIECE);
    return n.lf >= JPEG_LINES_MIN && n.crlf == n.lf;
}

enum cell_defect jpeg_end_check(struct original_reader *r)
{
    const uint64_t size = r->from.size;
    if (jpeg_was_transferred_in_text_mode(r)) return CELL_FILE_AS_TEXT;
    const bool ends = bytes_eq(original_bytes(r, size - 2, 2), BYTES_LIT("\xff\xd9"));
    return ends || jpeg_has_end_marker(r) ? CELL_NONE : CELL_FILE_CUT;
}

/* --- checking that a PNG is complete (ISO/IEC 15948, 5.3) ------------------------------------- */

/* The sizes in bytes of the PNG signature, and of a chunk's length, type and CRC together. */
enum { PNG_BEGIN = 8, PNG_AROUND = 12 };

enum cell_defect png_end_check(struct original_reader *r)
{
    const uint64_t size = r->from.size;
    for (uint64_t at = PNG_BEGIN; size - at >= PNG_AROUND;) {
        const struct bytes head = original_bytes(r, at, 8);
        /* A zero chunk type means that the PNG was truncated and padded with zeros. */
        if (head.n < 8 || head.p[4] == 0) break;
        const uint32_t n = read_be32(head.p);
        if (n > size - at - PNG_AROUND) break;
        if (bytes_eq(bytes_slice(head, 4, 8), BYTES_LIT("IEND"))) return CELL_NONE;
        at += PNG_AROUND + (uint64_t)n;
    }
    return CELL_FILE_CUT;
}

/* --- checking that a TIFF is complete (TIFF 6.0, section 2) ----------------------------------- */

enum {
    TIFF_ENTRY = 12,
    TIFF_PAGES_MAX = 100000,
    TIFF_SHORT = 3,
    TIFF_UNCOMPRESSED = 1,
    TIFF_VOID = 64, /* This many trailing zero bytes suggest a truncated, padded image. */
};

struct tiff_reader {
    struct original_reader *r;
    bool                    is_little_endian;
};
/* The location, count and byte width of a directory entry's values. */
struct tiff_tag_values {
    uint64_t at;
    uint32_t n;
    size_t   width;
};
struct tiff_page_tags {
    struct tiff_tag_values columns, rows, bits, compression, samples, offsets, sizes;
};

static uint32_t tiff_read_integer(const struct tiff_reader *t, uint64_t at, size_t width)
{
    return original_file_read_integer(t->r, at, width, t->is_little_endian);
}

static uint32_t tiff_tag_value_at(const struct tiff_reader *t, const struct tiff_tag_values *l,
                                  uint32_t i)
{
    return i < l->n ? tiff_read_integer(t, l->at + i * (uint64_t)l->width, l->width) : 0;
}

static struct tiff_tag_values *tiff_values_of_tag(struct tiff_page_tags *p, uint32_t tag)
{
    switch (tag) {
    case 256: return &p->columns;
    case 257: return &p->rows;
    case 258: return &p->bits;
    case 259: return &p->compression;
    case 273: /* Tag 273 is StripOffsets, and 324 is TileOffsets. */
    case 324: return &p->offsets;
    case 277: return &p->samples;
    case 279:
    case 325: return &p->sizes;
    default: return NULL;
    }
}

static struct tiff_page_tags tiff_read_page(const struct tiff_reader *t, uint64_t at,
                                            uint32_t entries)
{
    struct tiff_page_tags page = {0};
    for (uint64_t e = at + 2; entries > 0; entries--, e += TIFF_ENTRY) {
        struct tiff_tag_values *l = tiff_values_of_tag(&page, tiff_read_integer(t, e, 2));
        if (l == NULL) continue;
        l->n = tiff_read_integer(t, e + 4, 4);
        l->width = tiff_read_integer(t, e + 2, 2) == TIFF_SHORT ? 2 : 4;
        l->at = l->n * (uint64_t)l->width > 4 ? tiff_read_integer(t, e + 8, 4) : e + 8;
    }
    return page;
}

/* Returns the size of an uncompressed page's pixel data, or UINT64_MAX if it is unknown. Some
 * programs write a wrong size for such data, and viewers calculate it instead. */
static uint64_t tiff_uncompressed_size(const struct tiff_reader *t, const struct tiff_page_tags *p)
{
    const uint64_t line = (uint64_t)tiff_tag_value_at(t, &p->columns, 0) *
                          tiff_tag_value_at(t, &p->bits, 0) *
                          (p->samples.n == 0 ? 1 : tiff_tag_value_at(t, &p->samples, 0));
    const bool     is_known = tiff_tag_value_at(t, &p->compression, 0) == TIFF_UNCOMPRESSED &&
                              line > 0 && line < UINT32_MAX;
    return is_known ? (line + 7) / 8 * tiff_tag_value_at(t, &p->rows, 0) : UINT64_MAX;
}

/* Returns true if the page's last strip or tile is completely in the file. */
static bool tiff_pixel_data_is_complete(const struct tiff_reader *t, const struct tiff_page_tags *p)
{
    struct original_reader *r = t->r;
    const uint64_t          size = r->from.size, most = tiff_uncompressed_size(t, p);
    uint32_t                last = 0, strip = 0;
    if (p->offsets.at + p->offsets.n * (uint64_t)p->offsets.width > size) return false;
    for (uint32_t i = 0; i < p->offsets.n; i++) {
        const uint32_t at = tiff_tag_value_at(t, &p->offsets, i);
        if (at < last) continue;
        last = at;
        strip = i;
    }
    const uint32_t n = tiff_tag_value_at(t, &p->sizes, strip);
    const uint64_t end = last + (n < most ? n : most);
    /* Compressed data never ends in a long run of zeros, so such a run means that a truncated file
     * was padded. */
    return end <= size &&
           (most != UINT64_MAX || n < TIFF_VOID || !original_file_has_zeros_before(r, end));
}

enum cell_defect tiff_end_check(struct original_reader *r)
{
    const struct tiff_reader t = {r, bytes_eq(original_bytes(r, 0, 1), BYTES_LIT("I"))};
    uint64_t                 at = tiff_read_integer(&t, 4, 4), read = 0;
    /* Limit the bytes read to the file's size, so that cyclic or overlapping directories cannot
     * loop forever. A real scanner's directories never overlap. */
    for (size_t i = 0; i < TIFF_PAGES_MAX && at != 0 && read <= r->from.size; i++) {
        const uint32_t entries = tiff_read_integer(&t, at, 2);
        const uint64_t next = at + 2 + entries * (uint64_t)TIFF_ENTRY;
        if (entries == 0 || next + 4 > r->from.size) return CELL_FILE_CUT;
        const struct tiff_page_tags page = tiff_read_page(&t, at, entries);
        if (!tiff_pixel_data_is_complete(&t, &page)) return CELL_FILE_CUT;
        read += entries * (uint64_t)TIFF_ENTRY + page.offsets.n * (uint64_t)page.offsets.width;
        at = tiff_read_integer(&t, next, 4);
    }
    return CELL_NONE;
}

/* --- checking that an OFD document (GB/T 33190) is a complete ZIP (APPNOTE 4.3.16) ------------ */

enum {
    /* How many bytes at the file's end are searched for the ZIP end record. A comment of up to 64
     * KiB may follow that record. */
    ZIP_END_WITHIN = 128 * 1024,
    ZIP_END_SIZE = 22,
    ZIP_DIRECTORY_AT = 16, /* Where the end record stores the central directory's offset. */
};

enum cell_defect ofd_end_check(struct original_reader *r)
{
    const uint64_t size = r->from.size, from = size < ZIP_END_WITHIN ? 0 : size - ZIP_END_WITHIN;
    uint64_t       at;
    if (!original_file_find_last_bytes(r, from, size, BYTES_LIT("PK\x05\x06"), &at))
        return CELL_FILE_CUT;
    if (size - at < ZIP_END_SIZE) return CELL_FILE_CUT;
    const uint32_t directory = original_file_read_integer(r, at + ZIP_DIRECTORY_AT, 4, true);
    if (directory == UINT32_MAX) return CELL_NONE; /* ZIP64 is not checked. */
    return bytes_eq(original_bytes(r, directory, 4), BYTES_LIT("PK\x01\x02")) ? CELL_NONE
                                                                              : CELL_FILE_CUT;
}
