/* Opens, overlays and writes a PDF with qpdf. A lack of memory is always GZ_MEMORY, although qpdf
 * reports it as it does a damaged file. */
#pragma once
#include <qpdf/qpdf-c.h>

#include "base/buf.h"

/* Borrows `pdf`. An empty one gives a document without pages. *out needs closing after an error
 * too. GZ_MALFORMED: the file is unreadable or needs a password. */
enum gz_err pdf_document_open(struct bytes pdf, qpdf_data *out);
void        pdf_document_close(qpdf_data *q); /* Use with DEFER. */
/* Returns and forgets what has gone wrong since the last call. */
enum gz_err pdf_document_take_error(qpdf_data q);
/* GZ_MALFORMED: it has no page. */
enum gz_err pdf_document_count_pages(qpdf_data q, size_t *out);

qpdf_oh pdf_document_new_stream(qpdf_data q, struct bytes content);
/* Puts a form or an image into the page's resources, which must not be inherited. */
void    pdf_document_name_xobject(qpdf_data q, qpdf_oh page, const char *name, qpdf_oh xobject);
/* Runs the operators after the page's own, in the page's initial coordinates. */
void    pdf_document_draw_over(qpdf_data q, qpdf_oh page, struct bytes operators);

/* Set qpdf's options for writing between these two. The second appends the file. */
enum gz_err pdf_document_begin_writing(qpdf_data q);
enum gz_err pdf_document_write(qpdf_data q, struct buf *out);
