/* Colours of a PDF, and what they do to black text on white paper. Pure. */
#pragma once
#include "document/signature/pdf_value.h"

enum { PDF_COLOUR_FULL = 1000 };

struct pdf_colour {
    int64_t rgb[3]; /* 0 to PDF_COLOUR_FULL; at first black */
};
/* Of 1 number (grey), 3 (RGB) or 4 (CMYK). False: they are none of these. */
bool pdf_colour_read(const struct pdf_value *numbers, unsigned n, struct pdf_colour *out);
/* 0 to PDF_COLOUR_FULL, as people see it. */
int  pdf_colour_brightness(const struct pdf_colour *c);
/* Whether text stays legible where it is blended with this colour by multiplying, while the colour
 * itself cannot pass for print or a seal. Opacity: to PDF_COLOUR_FULL, which any other means too.
 */
bool pdf_colour_is_marker(const struct pdf_colour *c, int64_t opacity);
