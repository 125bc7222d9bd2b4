/* The verification report (证据核验报告) as a PDF. It shows the stored results for the filing's
 * evidence and supplements, which are the same for every reader. Then follow the review of all
 * records of the loan, and the defendants' exhibits that the reader may open, both verified at the
 * time of printing. */
#pragma once
#include "app/court/party/defendant_document_sharing.h"

#define REPORT_PDF_MISSING "该申请未附证据，没有核验报告"

/* Appends the PDF/A. GZ_MISSING: the filing has no evidence. */
enum gz_err verification_report_pdf(const struct case_with_defendants *c,
                                    struct document_requester reader, struct buf *out);
