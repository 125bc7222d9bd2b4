/* Packs a case's documents and evidence into one HTML file which, when opened in a browser,
 * verifies the evidence embedded in it. */
#pragma once
#include "app/court/party/case_with_defendants.h"

/* Appends one HTML file that embeds the case's documents and verifies its evidence when opened. It
 * holds everything that defendant `d` may open or, if `d` is NULL, the plaintiff's documents and
 * evidence for the court. Its cover page lists any omitted files. */
enum gz_err case_html_write(const struct case_with_defendants *c, const struct case_defendant *d,
                            struct bytes blank_page, struct buf *out);
