/* A page as pixels. Coordinates: x to the right, y down, from the upper left corner. */
#pragma once
#include "base/buf.h"
#include "document/recognition/image_header.h"

struct Pix; /* Leptonica's image type. */
struct picture {
    struct Pix     *pix;
    const uint32_t *pixels; /* Each pixel has red in its highest byte, then green, then blue. */
    int             width, height;
};
void        picture_fini(struct picture *p); /* Frees the image. Use with DEFER. */
/* Replaces the picture's image with `pix` and takes ownership. `pix` must have 32 bits per pixel.
 * Returns GZ_MALFORMED if it is NULL. */
enum gz_err picture_replace_image(struct picture *p, struct Pix *pix);

/* A rotated rectangle, such as a line of text. (x, y) is its centre. `width` is measured along the
 * unit vector (ux, uy), and `height` across it. */
struct slanted_box {
    float x, y, ux, uy, width, height;
};

/* Decodes one page (from 0) of an image file, which must not be a PDF. `h` is the file's header.
 * Exif mirroring is applied, but not Exif rotation. Returns GZ_MALFORMED if the file is damaged, or
 * GZ_MEMORY. */
enum gz_err picture_decode(struct bytes file, const struct image_header *h, unsigned page,
                           struct picture *out);
/* Returns the clockwise quarter turns that the Exif orientation requires after picture_decode. */
unsigned    picture_exif_quarter_turns(struct bytes file, const struct image_header *h);
enum gz_err picture_rotate(struct picture *p, unsigned quarters); /* Rotates clockwise. */
/* Shrinks the picture so that no side exceeds `side` pixels. Never enlarges it. */
enum gz_err picture_shrink_to_fit(struct picture *p, int side);
enum gz_err picture_encode_jpeg(const struct picture *p, struct buf *out);
/* Appends a JPEG, lowering the quality to fit `size` bytes. The result can exceed `size`, because
 * the quality never drops so far that print becomes illegible. */
enum gz_err picture_encode_jpeg_to_size(const struct picture *p, size_t size, struct buf *out);

/* Scales the page into the detection model's input: three planes of width × height for blue, green
 * and red. Values are normalised by the mean and deviation used in the model's training. */
enum gz_err picture_to_model_input(const struct picture *p, int width, int height, float *planes);
/* Resamples the contents of `box` to width × height pixels. `out` receives blue, green and red for
 * each pixel, row by row. */
void picture_crop(const struct picture *p, const struct slanted_box *box, int width, int height,
                  uint8_t *out);
