/* A page as pixels. Coordinates: x to the right, y down, from the upper left corner. */
#pragma once
#include "base/buf.h"
#include "document/recognition/image_header.h"

struct Pix; /* of Leptonica */
struct picture {
    struct Pix     *pix;
    const uint32_t *pixels; /* red in the highest byte, then green, blue */
    int             width, height;
};
void        picture_fini(struct picture *p); /* for DEFER */
/* In place of what it had; of 32 bits a pixel. GZ_MALFORMED: NULL. */
enum gz_err picture_take(struct picture *p, struct Pix *pix);

/* A turned rectangle, such as a line of text: from its centre half of width along the direction
 * (ux, uy), half of height across it. */
struct slanted_box {
    float x, y, ux, uy, width, height;
};

/* h: as read from file; page from 0. No PDF. A photograph that was stored mirrored is so no more,
 * but still lies as it was stored. GZ_MALFORMED: damaged; GZ_MEMORY. */
enum gz_err picture_decode(struct bytes file, const struct image_header *h, unsigned page,
                           struct picture *out);
/* By how many clockwise quarters the camera says that it is to be turned then. */
unsigned    picture_quarters(struct bytes file, const struct image_header *h);
enum gz_err picture_turn(struct picture *p, unsigned quarters); /* clockwise */
/* No side is longer than this afterwards; it is never enlarged. */
enum gz_err picture_fit(struct picture *p, int side);
enum gz_err picture_jpeg(const struct picture *p, struct buf *out);
/* Coarser where that gets it below size bytes; larger than that where print would not survive. */
enum gz_err picture_jpeg_near(const struct picture *p, size_t size, struct buf *out);

/* The whole page as a network takes it that finds text: planes of width × height for blue, green
 * and red, each in deviations from its mean over many photographs, as the network was trained. */
enum gz_err picture_shrink(const struct picture *p, int width, int height, float *planes);
/* What lies in a box, row by row: blue, green and red of each new pixel. */
void picture_crop(const struct picture *p, const struct slanted_box *box, int width, int height,
                  uint8_t *out);
