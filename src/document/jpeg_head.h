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
enum gz_err jpeg_head_read(struct bytes jpeg, struct jpeg_head *out);
/* Clockwise turns that make its dots upright; a mirror is not undone. */
static inline unsigned jpeg_head_quarters(const struct jpeg_head *h)
{
    static const unsigned quarters[] = {[3] = 2, [4] = 2, [5] = 1, [6] = 1, [7] = 3, [8] = 3};
    return quarters[h->orientation];
}
