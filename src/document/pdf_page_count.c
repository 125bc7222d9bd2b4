#include "document/pdf_page_count.h"

#include "document/pdf_document.h"

enum gz_err pdf_count_pages(struct bytes pdf, size_t *out)
{
    DEFER(pdf_document_close) qpdf_data q = NULL;
    TRY(pdf_document_open(pdf, &q));
    return pdf_document_count_pages(q, out);
}
