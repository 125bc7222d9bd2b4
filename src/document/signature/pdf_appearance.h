/* What the appearance of an annotation (ISO 32000-1, 12.5.5) does to the page beneath, read from
 * its content streams. Not drawn: what is not understood counts as print. */
#pragma once
#include "document/signature/pdf_revision.h"

enum { PDF_APPEARANCE_MAX = 1024 * 1024 }; /* bytes of one content stream */

/* The greatest counts. */
enum pdf_ink {
    PDF_INK_NONE,
    PDF_INK_TINT,    /* as a marker pen does: the text beneath stays as it is */
    PDF_INK_DRAWING, /* it can hide what is beneath; lines can be digits, too */
    PDF_INK_SPACES,  /* nothing, unless the font draws something for a space */
    PDF_INK_PRINT    /* text or images */
};
/* All appearances that it has, also those that show on a click. GZ_MALFORMED, GZ_LIMIT, GZ_MEMORY.
 */
enum gz_err pdf_appearance_read(struct pdf_revision *r, struct bytes annotation, enum pdf_ink *out);
