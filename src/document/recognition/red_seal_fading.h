/* Fades red seals before OCR. A seal hides the print under it, and its own text mixes with that
 * print. In the red channel, a seal is nearly as bright as the background. */
#pragma once
#include "document/recognition/page_picture.h"

enum {
    /* The most seal-sized red areas to examine; each costs a pass over its pixels. */
    SEALS_MAX = 32,
    SEAL_COPY_PIXELS_MAX = 16 * 1000 * 1000,
};

/* Fades red seals on a scanned page. Only red areas that are round or oval, or that cover text, are
 * faded, since some forms are printed in red. *unfaded receives a copy of the original page, unless
 * nothing was faded or the page is too large to copy. Fails only with GZ_MEMORY. */
enum gz_err red_seals_fade(struct picture *p, struct picture *unfaded);
