#include "document/recognition/text_line_image.h"

#include <math.h>

enum { CHANNELS = 3 };

void line_image_fini(struct line_image *s)
{
    buf_fini(&s->pixels);
    *s = (struct line_image){0};
}

/* Widens a box at both ends, because detection easily misses a thin digit at the end of a line. */
static struct slanted_box widen_box_ends(struct slanted_box b)
{
    /* The total width to add, as a fraction of the text line's height. */
    static const float more = 0.4f;
    b.width += more * b.height;
    return b;
}

enum gz_err line_image_cut_from_page(const struct picture *p, const struct slanted_box *place,
                                     struct line_image *out)
{
    const struct slanted_box whole = widen_box_ends(*place);
    const float              wanted = STRIP_HEIGHT * whole.width / fmaxf(whole.height, 1);
    const int                width = (int)fminf(fmaxf(roundf(wanted), 1), STRIP_WIDTH_MAX);
    const size_t             size = (size_t)CHANNELS * STRIP_HEIGHT * (size_t)width;
    TRY(buf_reserve(&out->pixels, size));
    picture_crop(p, &whole, width, STRIP_HEIGHT, out->pixels.p);
    out->pixels.n = size;
    out->width = width;
    return GZ_OK;
}

float line_image_x_to_offset_in_page_box(const struct line_image  *s,
                                         const struct slanted_box *place, float column)
{
    return (column / (float)s->width - 0.5f) * widen_box_ends(*place).width + place->width / 2;
}

static float normalise_pixel(float value)
{
    return value / 127.5f - 1;
}

void line_image_to_model_input(const struct line_image *s, float from, float to, int columns_n,
                               int plane_width, float *planes)
{
    const size_t plane = STRIP_HEIGHT * (size_t)plane_width;
    const float  step = (to - from) / (float)columns_n;
    for (int column = 0; column < columns_n; column++) {
        const float at = fmaxf(from + ((float)column + 0.5f) * step - 0.5f, 0);
        const int   left = (int)fminf(at, (float)(s->width - 1));
        const int   right = left + 1 < s->width ? left + 1 : left;
        const float share = fminf(at - (float)left, 1);
        for (int row = 0; row < STRIP_HEIGHT; row++) {
            const uint8_t *old = s->pixels.p + (size_t)row * CHANNELS * (size_t)s->width;
            for (int c = 0; c < CHANNELS; c++) {
                const float a = old[CHANNELS * left + c], b = old[CHANNELS * right + c];
                planes[(size_t)c * plane + (size_t)row * (size_t)plane_width + (size_t)column] =
                    normalise_pixel(a + share * (b - a));
            }
        }
    }
}
