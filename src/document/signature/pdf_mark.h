/* Notes and marks of readers on a page. */
#pragma once
#include "document/signature/pdf_revision.h"

/* Whether an annotation can hide what stands beneath it, or pass for it. Highlights, lines at text,
 * links and the icons of notes cannot, as programs draw them by themselves. */
enum gz_err pdf_mark_covers(struct pdf_revision *r, struct bytes annotation, bool *out);
