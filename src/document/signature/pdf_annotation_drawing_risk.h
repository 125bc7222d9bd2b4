/* Rates how much a PDF annotation's appearance (ISO 32000-1, 12.5.5) can alter the page under it.
 * Its drawing commands are parsed, not rendered. A command that is not understood gets the most
 * severe rating. */
#pragma once
#include "document/signature/pdf_revision_reader.h"

enum { PDF_APPEARANCE_MAX = 1024 * 1024 }; /* The size limit of one content stream, in bytes. */

/* How much an annotation can alter what the page shows, from harmless to severe. An annotation is
 * rated by the most severe thing that it draws. */
enum pdf_annotation_tampering_risk {
    PDF_INK_NONE,
    PDF_INK_TINT,    /* A highlight, which leaves the text under it legible. */
    PDF_INK_DRAWING, /* Lines or fills, which can hide text or imitate digits. */
    /* The annotation draws only spaces, which a crafted font could make visible. */
    PDF_INK_SPACES,
    PDF_INK_PRINT /* The annotation draws text or images. */
};
/* Classifies all of an annotation's appearances, including those shown only on a click. May return
 * GZ_MALFORMED, GZ_LIMIT or GZ_MEMORY. */
enum gz_err pdf_annotation_rate_tampering_risk(struct pdf_revision *r, struct bytes annotation,
                                               enum pdf_annotation_tampering_risk *out);
