/* Joins the lines of text extracted from a court document's PDF into continuous text. Pure. */
#pragma once
#include "base/buf.h"

/* Appends `pages` as one continuous text. The input is UTF-8 with a form feed after each page.
 * Letters, digits and punctuation become half-width. Page numbers, headers and watermarks are
 * removed, as they may interrupt a figure. White space is dropped, but one blank stays between two
 * digits. */
enum gz_err pdf_pages_to_continuous_text(struct bytes pages, struct buf *out);
