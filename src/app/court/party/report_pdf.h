/* The verification report for people (证据核验报告): the stored results for a filing's evidence,
 * with its supplements, which are the same for everybody. They are followed by those of the
 * defendants' exhibits that the reader may open, as the court verifies them now. */
#pragma once
#include "app/court/party/shared_papers.h"

#define REPORT_PDF_MISSING "该申请未附证据，没有核验报告"

/* Appends the PDF/A. GZ_MISSING: the filing has no evidence. */
enum gz_err report_pdf(const struct party_case *c, struct paper_reader reader, struct buf *out);
