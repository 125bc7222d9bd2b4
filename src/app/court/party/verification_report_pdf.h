/* Writes the evidence verification report (证据核验报告) as a PDF. First come the stored results
 * for the plaintiff's evidence, which are the same for every reader. Then come the check of the
 * loan's full records and of those defendants' exhibits that the reader may open, both done
 * anew. */
#pragma once
#include "app/court/party/defendant_document_sharing.h"

#define REPORT_PDF_MISSING "该申请未附证据，没有核验报告"

/* Appends the PDF/A. GZ_MISSING: the filing has no evidence. */
enum gz_err verification_report_pdf(const struct case_with_defendants *c,
                                    struct document_requester reader, struct buf *out);
