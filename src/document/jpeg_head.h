/* What a JPEG file says before its dots about how they are to be shown. Pure. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

struct jpeg_head {
    int  width, height; /* as the dots are stored */
    int  orientation;   /* of Exif, 1 to 8: a telephone stores them as it was held; 1: upright */
    bool is_inverted;   /* CMYK as Adobe's programs and scanners write it: 0 is full ink */
};
/* GZ_MALFORMED: it has no frame. */
enum gz_err        jpeg_head_read(struct bytes jpeg, struct jpeg_head *out);
/* Its dots are upright once left and right are exchanged, where it is mirrored, and they are then
 * turned clockwise by so many quarters. */
static inline bool jpeg_head_is_mirrored(const struct jpeg_head *h)
{
    return h->orientation == 2 || h->orientation == 4 || h->orientation == 5 || h->orientation == 7;
}
static inline unsigned jpeg_head_quarters(const struct jpeg_head *h)
{
    static const unsigned quarters[] = {[3] = 2, [4] = 2, [5] = 3, [6] = 1, [7] = 1, [8] = 3};
    return quarters[h->orientation];
}
