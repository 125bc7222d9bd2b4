/* What a network sees of a line of text: upright, and as high as networks take it. It is kept until
 * the paper's fields are known, so that a line can be read twice. */
#pragma once
#include "document/recognition/picture.h"

enum {
    STRIP_HEIGHT = 48,
    STRIP_WIDTH_MAX = 3200, /* longer ones are pressed together */
};
struct text_strip {
    int        width; /* 0: there is none */
    struct buf pixels;
};
void        text_strip_fini(struct text_strip *s); /* for DEFER */
enum gz_err text_strip_cut(const struct picture *p, const struct slanted_box *place,
                           struct text_strip *out);
/* How far from the left end of its place a column of the strip lies, in pixels of the page. */
float text_strip_along(const struct text_strip *s, const struct slanted_box *place, float column);

/* Its columns from..to, drawn `used` columns wide, on planes that are `width` wide. */
void text_strip_draw(const struct text_strip *s, float from, float to, int used, int width,
                     float *planes);
