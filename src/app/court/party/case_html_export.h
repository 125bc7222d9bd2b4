/* Packs a case into one HTML file that verifies its own contents
 * (document/self_checking_evidence_page.h).
 */
#pragma once
#include "app/court/party/case_with_defendants.h"

/* Appends the case's self-verifying HTML file to `out`. A defendant's copy holds everything that he
 * may open on his page, including the defendants' documents. If `d` is NULL, this is the court's
 * copy of the plaintiff's documents and evidence. The cover lists every file that was left out. */
enum gz_err case_html_write(const struct case_with_defendants *c, const struct case_defendant *d,
                            struct bytes blank_page, struct buf *out);
