/* Prints a watermark over every page of a PDF. */
#pragma once
#include "document/font.h"

/* Appends a PDF of one page with the text: faintly across it, and legibly at its foot. */
enum gz_err pdf_watermark_draw(struct fonts *fonts, struct bytes text, struct buf *out);
/* Appends the PDF with that page laid over each of its own. Attached files stay, and signatures
 * become invalid. GZ_MALFORMED: the PDF cannot be read. */
enum gz_err pdf_watermark_apply(struct bytes pdf, struct bytes watermark, struct buf *out);
