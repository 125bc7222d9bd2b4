/* Classifies how an annotation's appearance (ISO 32000-1, 12.5.5) affects the page under it. The
 * content streams are parsed, not rendered. Anything not understood gets the most severe class,
 * that of text and images. */
#pragma once
#include "document/signature/pdf_revision_reader.h"

enum { PDF_APPEARANCE_MAX = 1024 * 1024 }; /* The size limit of one content stream, in bytes. */

/* What an annotation draws over the page, from harmless to severe. The highest value applies. */
enum pdf_annotation_tampering_risk {
    PDF_INK_NONE,
    PDF_INK_TINT,    /* A highlight, which leaves the text under it legible. */
    PDF_INK_DRAWING, /* Lines or fills, which can hide text or imitate digits. */
    /* The annotation shows only space characters, which are invisible unless the font draws
     * them. */
    PDF_INK_SPACES,
    PDF_INK_PRINT /* The annotation draws text or images. */
};
/* Classifies all of an annotation's appearances, including those shown only on a click. May return
 * GZ_MALFORMED, GZ_LIMIT or GZ_MEMORY. */
enum gz_err pdf_annotation_rate_tampering_risk(struct pdf_revision *r, struct bytes annotation,
                                               enum pdf_annotation_tampering_risk *out);
