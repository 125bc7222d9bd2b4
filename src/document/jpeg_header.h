/* Reads the size, orientation and colour convention from a JPEG file's header. Pure. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

struct jpeg_header {
    int  width, height; /* In pixels as stored, before any rotation. */
    /* Exif orientation, 1 to 8; 1 is upright. Phones store pixels as the camera was held. */
    int  orientation;
    bool is_inverted; /* Inverted CMYK, as Adobe programs and scanners write it: 0 is full ink. */
};
/* Reads a JPEG's size and orientation. Returns GZ_MALFORMED if it has no valid frame header. */
enum gz_err        jpeg_header_read(struct bytes jpeg, struct jpeg_header *out);
/* To show the image upright, first flip it horizontally if jpeg_header_is_mirrored, then rotate it
 * clockwise by jpeg_header_quarter_turns quarter turns. */
static inline bool jpeg_header_is_mirrored(const struct jpeg_header *h)
{
    return h->orientation == 2 || h->orientation == 4 || h->orientation == 5 || h->orientation == 7;
}
static inline unsigned jpeg_header_quarter_turns(const struct jpeg_header *h)
{
    static const unsigned quarters[] = {[3] = 2, [4] = 2, [5] = 3, [6] = 1, [7] = 1, [8] = 3};
    return quarters[h->orientation];
}
