/* Makes a smaller copy of an original that exceeds a court's size limit. A cover page identifies
 * the original and says that this is a copy. Each page follows as an A4 picture at 150 dpi.
 * Electronic signatures and text are lost, and nobody has checked that the copy is legible. */
#pragma once
#include "document/font.h"

#define SMALLER_COPY_TITLE "缩小的副本（不是原件）"

enum { SMALLER_COPY_PAGES_MAX = 100 };

struct oversized_original {
    struct bytes id;      /* the original's evidence number */
    struct bytes content; /* The original file's bytes: PDF, JPEG, PNG or TIFF. */
};
/* Appends a smaller copy of the original as a PDF of at most `max_bytes` bytes, taking about a
 * second per page. GZ_MALFORMED: the file has an unsupported format, or is damaged or locked.
 * GZ_LIMIT: the file has too many pages or cannot be made small enough. GZ_BUSY or GZ_IO: the PDF
 * tools timed out or cannot run now. */
enum gz_err shrink_original_to_pdf(struct fonts *fonts, const struct oversized_original *o,
                                   size_t max_bytes, struct buf *out);
