/* Shrinks screenshots for storage to sixteen shades of grey, a third of the size of the browser's
 * PNG. Text stays sharp. */
#pragma once
#include "base/buf.h"

/* Replaces the PNG with a smaller greyscale one. An unreadable PNG is left unchanged. */
enum gz_err screenshot_shrink(struct buf *png);
