/* Decides whether a comment or markup annotation on a page is harmless. */
#pragma once
#include "document/signature/pdf_revision_reader.h"

/* Sets *out if an annotation could hide or imitate the page's content. Highlights, underlines,
 * links and note icons cannot, if they look as viewers normally draw them. */
enum gz_err pdf_annotation_may_hide_text(struct pdf_revision *r, struct bytes annotation,
                                         bool *out);
