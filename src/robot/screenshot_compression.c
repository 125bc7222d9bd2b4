#include "robot/screenshot_compression.h"

#include <leptonica/allheaders.h>

enum { SHADES = 16 };

/* Decodes a PNG to a greyscale image. Returns NULL if the PNG is invalid or memory runs out. */
static PIX *decode_png_to_greyscale(struct bytes png)
{
    PIX *colours = pixReadMemPng(png.p, png.n);
    PIX *grey = colours == NULL ? NULL : pixConvertTo8(colours, 0);
    PIX *few = grey == NULL ? NULL : pixThresholdTo4bpp(grey, SHADES, 0);
    pixDestroy(&colours);
    pixDestroy(&grey);
    return few;
}

enum gz_err screenshot_shrink(struct buf *png)
{
    PIX          *few = decode_png_to_greyscale(buf_bytes(png));
    uint8_t      *written = NULL;
    size_t        n = 0;
    enum gz_err   e = GZ_OK;
    const int32_t failed = few == NULL ? 1 : pixWriteMemPng(&written, &n, few, 0);
    if (failed == 0 && n < png->n) {
        png->n = 0;
        e = buf_add(png, (struct bytes){written, n});
    }
    pixDestroy(&few);
    lept_free(written);
    return e;
}
