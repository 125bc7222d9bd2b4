/* Packs a case's documents and evidence into one HTML file that can verify its own contents. */
#pragma once
#include "app/court/party/case_with_defendants.h"

/* Appends the case's self-verifying HTML file to `out`. A defendant's copy holds everything that he
 * may open on his page, including the defendants' documents. If `d` is NULL, this is the court's
 * copy of the plaintiff's documents and evidence. The cover lists every file that was left out. */
enum gz_err case_html_write(const struct case_with_defendants *c, const struct case_defendant *d,
                            struct bytes blank_page, struct buf *out);
