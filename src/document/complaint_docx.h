/* The complaint as an editable Word document, from the same rows as its PDF (paper_form.c). */
#pragma once
#include "document/office_text.h"
#include "litigation/paper.h"

#define DOCX_MEDIA_TYPE OFFICE_MEDIA_TYPE "wordprocessingml.document"

/* Appends the file. The paper is a PAPER_COMPLAINT. */
enum gz_err complaint_docx(const struct paper *p, struct buf *out);
