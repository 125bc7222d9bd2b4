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
