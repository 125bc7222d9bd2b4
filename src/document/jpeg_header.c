#include "document/jpeg_header.h"

enum { EXIF_MARKER = 0xe1, ADOBE_MARKER = 0xee, EXIF_ORIENTATION = 0x112, EXIF_ENTRY = 12 };

/* Reads an integer of `size` bytes in the TIFF block's byte order. Returns 0 if out of bounds. */
static size_t read_exif_number(struct bytes tiff, size_t at, size_t size)
{
    size_t n = 0;
    for (size_t i = 0; at + size <= tiff.n && i < size; i++)
        n = n << 8 | tiff.p[tiff.p[0] == 'M' ? at + i : at + size - 1 - i];
    return n;
}

/* Reads the orientation tag from the first Exif directory (CIPA DC-008 4.6.4). The default is 1. */
static int read_exif_orientation(struct bytes tiff)
{
    const size_t first = read_exif_number(tiff, 4, 4);
    for (size_t i = 0; i < read_exif_number(tiff, first, 2); i++) {
        const size_t at = first + 2 + i * EXIF_ENTRY, value = read_exif_number(tiff, at + 8, 2);
        if (read_exif_number(tiff, at, 2) == EXIF_ORIENTATION && value >= 1 && value <= 8)
            return (int)value;
    }
    return 1;
}

/* Scans for the frame header, which follows a start-of-frame marker: a byte from C0 to CF, except
 * C4, C8 and CC (ITU-T T.81 B.2.2). */
enum gz_err jpeg_header_read(struct bytes jpeg, struct jpeg_header *out)
{
    static const struct bytes exif = BYTES_LIT("Exif\0\0");
    int                       orientation = 1;
    bool                      is_adobe = false;
    for (size_t at = 2; at + 9 < jpeg.n && jpeg.p[at] == 0xff;) {
        const uint8_t      marker = jpeg.p[at + 1];
        const struct bytes rest = bytes_slice(jpeg, at + 4, jpeg.n);
        if (marker >= 0xc0 && marker <= 0xcf && marker != 0xc4 && marker != 0xc8 &&
            marker != 0xcc) {
            *out = (struct jpeg_header){read_be16(rest.p + 3), read_be16(rest.p + 1), orientation,
                                        is_adobe && rest.p[5] == 4};
            return out->width > 0 && out->height > 0 ? GZ_OK : GZ_MALFORMED;
        }
        if (marker == EXIF_MARKER && bytes_starts(rest, exif))
            orientation = read_exif_orientation(bytes_slice(rest, exif.n, rest.n));
        is_adobe |= marker == ADOBE_MARKER && bytes_starts(rest, BYTES_LIT("Adobe"));
        at += marker == 0xff ? 1 : 2 + (size_t)read_be16(jpeg.p + at + 2);
    }
    return GZ_MALFORMED;
}
