/* Writes a suit's complaint as an editable Word document, from the same rows as its PDF
 * (document/court_pdf_form_layout.c). */
#pragma once
#include "document/docx_writer.h"
#include "litigation/court_document_rows.h"

/* Appends the .docx file to `out`. `p` must be a PAPER_COMPLAINT. */
enum gz_err complaint_write_docx(const struct paper *p, struct buf *out);
