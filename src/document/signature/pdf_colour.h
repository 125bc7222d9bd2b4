/* PDF colours, and their effect on black text on a white page. Pure. */
#pragma once
#include "document/signature/pdf_value_parser.h"

enum { PDF_COLOUR_FULL = 1000 };

struct pdf_colour {
    int64_t rgb[3]; /* Each channel runs from 0 to PDF_COLOUR_FULL, so {0} is black. */
};
/* Parses 1 (grey), 3 (RGB) or 4 (CMYK) numbers. Returns false for anything else. */
bool pdf_colour_read(const struct pdf_value *numbers, unsigned n, struct pdf_colour *out);
/* Returns the perceived brightness, from 0 to PDF_COLOUR_FULL. */
int  pdf_colour_brightness(const struct pdf_colour *c);
/* Returns true if the colour only highlights: blended in Multiply mode, it leaves text legible and
 * cannot pass for print or a seal. An `opacity` outside 0 to PDF_COLOUR_FULL means opaque. */
bool pdf_colour_is_highlighter(const struct pdf_colour *c, int64_t opacity);
