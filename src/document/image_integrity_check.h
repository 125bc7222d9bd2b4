/* Checks that an image file is intact, without decoding it to a bitmap. Data after the image's end,
 * such as the video of a motion photo, is ignored. web/src/phone/picture-check.ts does the same. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

/* Phone photos have up to 200 million pixels, and browsers cannot open much more. */
enum { PICTURE_CHECK_PIXELS_MAX = 250 * 1000 * 1000, PICTURE_CHECK_ROWS_BYTES_MAX = 1 << 30 };

/* Checks that an image is intact. The file must start with the format's signature. Returns
 * GZ_MALFORMED if the file is truncated, damaged or in an encoding that browsers lack, and GZ_LIMIT
 * if it exceeds one of the PICTURE_CHECK_ limits. */
enum gz_err image_check_jpeg_integrity(struct bytes jpeg);
enum gz_err image_check_png_integrity(struct bytes png);
