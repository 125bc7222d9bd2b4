#include "document/pdf_page_count.h"

#include <qpdf/qpdf-c.h>

enum gz_err pdf_count_pages(struct bytes pdf, size_t *out)
{
    qpdf_data q = qpdf_init();
    qpdf_set_suppress_warnings(q, QPDF_TRUE);
    qpdf_silence_errors(q);
    const QPDF_ERROR_CODE read = qpdf_read_memory(q, "original", (const char *)pdf.p, pdf.n, NULL);
    const int             n = (read & QPDF_ERRORS) != 0 ? -1 : qpdf_get_num_pages(q);
    qpdf_cleanup(&q);
    if (n <= 0) return GZ_MALFORMED;
    *out = (size_t)n;
    return GZ_OK;
}
