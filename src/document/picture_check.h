/* Whether a picture is whole, decided without making a bitmap of it. Data behind the picture's end,
 * such as the video of a motion photo, is ignored. web/src/phone/picture-check.ts does the same. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

/* Phones have up to 200 million pixels, and browsers open little more. */
enum { PICTURE_CHECK_PIXELS_MAX = 250 * 1000 * 1000, PICTURE_CHECK_ROWS_BYTES_MAX = 1 << 30 };

/* The file must begin as one of that type does. GZ_MALFORMED: it is cut off or damaged, or browsers
 * do not know its coding. GZ_LIMIT: it exceeds a limit above. */
enum gz_err picture_check_jpeg(struct bytes jpeg);
enum gz_err picture_check_png(struct bytes png);
