/* The verification report for people (证据核验报告): the stored results for a filing's evidence,
 * with its supplements. The bank, the court and the defendants all get the same bytes. */
#pragma once
#include "app/court/court_desk.h"

#define REPORT_PDF_MISSING "该申请未附证据，没有核验报告"

/* Appends the PDF/A. GZ_MISSING: the filing has no evidence. */
enum gz_err report_pdf(const struct court_desk *d, const struct filing_row *f, struct buf *out);
