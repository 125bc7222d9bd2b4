/* Reads an image's format and size from its header, so that an image too large for memory is
 * rejected before decoding. Pure. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

enum image_format { IMAGE_JPEG, IMAGE_PNG, IMAGE_TIFF, IMAGE_BMP, IMAGE_PDF };

enum {
    IMAGE_SIDE_MAX = 20000, /* The largest width or height, in pixels. */
    IMAGE_PIXELS_MAX =
        110 * 1000 *
        1000, /* The pixel limit. A decoded pixel takes 4 bytes; A3 at 600 dpi has 70 million. */
    IMAGE_PAGES_MAX = 60, /* Only this many pages of a file are read. */
    /* The most scans (passes of a progressive JPEG) per file. Decoding each one processes the whole
     * image. */
    IMAGE_SCANS_MAX = 100,
};

struct image_header {
    enum image_format format;
    uint32_t          width, height; /* The size of the first page; 0 for a PDF. */
    /* The page count, capped at IMAGE_PAGES_MAX for a TIFF; 0 for a PDF. */
    uint32_t          pages;
};
/* Reads an image's format and size. Returns GZ_MALFORMED for an unknown format or a truncated
 * header, and GZ_LIMIT if a page exceeds one of the IMAGE_ limits. On error, *out is unchanged. */
enum gz_err image_header_read(struct bytes file, struct image_header *out);
