/* The image of one text line, straightened and scaled to the OCR model's input height. It is kept
 * until field extraction ends, so that a more accurate model can reread the line. */
#pragma once
#include "document/recognition/page_picture.h"

enum {
    STRIP_HEIGHT = 48,
    STRIP_WIDTH_MAX = 3200, /* Longer lines are squeezed to this width. */
};
struct line_image {
    int        width; /* The image's width in pixels; 0 if there is no image. */
    struct buf pixels;
};
void        line_image_fini(struct line_image *s); /* Frees the pixels. Use with DEFER. */
enum gz_err line_image_cut_from_page(const struct picture *p, const struct slanted_box *place,
                                     struct line_image *out);
/* Converts a pixel column of the line image `s` to its distance in page pixels from the left end of
 * `place`, the line's box on the page. */
float       line_image_x_to_offset_in_page_box(const struct line_image  *s,
                                               const struct slanted_box *place, float column);

/* Resamples the pixel columns [from, to) of the line image `s` to `columns_n` columns, and writes
 * them to `planes`, the OCR model's input. */
void line_image_to_model_input(const struct line_image *s, float from, float to, int columns_n,
                               int plane_width, float *planes);
