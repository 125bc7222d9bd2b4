/* Writes the evidence verification report (证据核验报告) as a PDF. The results for the plaintiff's
 * evidence are taken from storage. The loan's records, and the defendants' exhibits that the reader
 * may see, are verified afresh. */
#pragma once
#include "app/court/party/defendant_document_sharing.h"

#define REPORT_PDF_MISSING "该申请未附证据，没有核验报告"

/* Appends the PDF/A. GZ_MISSING: the filing has no evidence. */
enum gz_err verification_report_pdf(const struct case_with_defendants *c,
                                    struct document_requester reader, struct buf *out);
