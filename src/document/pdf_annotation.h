/* Turns a PDF's annotations, such as seals and a form's values, into content of their pages. A
 * signature covers the bytes of its own file (ISO 32000-1, 12.8.1), so one that is copied into
 * another file would fail there. */
#pragma once
#include "document/pdf_document.h"

/* Also counts the pages. An annotation that has no stored appearance stays as it is. */
enum gz_err pdf_annotation_flatten_all(qpdf_data q, size_t *pages);

/* Draws a page, counted from 0, into an empty buffer. */
typedef enum gz_err (*pdf_page_renderer)(struct bytes pdf, unsigned page, struct buf *jpeg);
/* Appends the PDF with a picture in place of each page that only a viewer can complete, because a
 * viewer needs the document's own form for that. A page that cannot be drawn stays as it is. */
enum gz_err pdf_annotation_picture_pages(struct bytes pdf, pdf_page_renderer render,
                                         struct buf *out, size_t *pages);
