/* The one check of a PDF that a court issues, whether it comes by a page, a command or the case
 * system. It must open, and a decision must not be another case's. Refusals come with *why. */
#pragma once
#include "app/court/court_staff_context.h"

/* Checks that the PDF opens, and appends its text unless `text` is NULL. This runs Poppler, so call
 * it outside a transaction. GZ_MALFORMED: it does not open. GZ_BUSY: it cannot be checked now. */
enum gz_err court_paper_read(struct bytes pdf, struct buf *text, struct buf *why);
/* Checks that a paper with this text may go with the step `code` of `filing`, which is a suit or a
 * request in one. GZ_MALFORMED: it is another case's (litigation/judged/decision_number.h). */
enum gz_err court_paper_check_case(const struct court_staff_context *d,
                                   const struct filing_row *filing, enum docket_entry_code code,
                                   struct bytes text, struct buf *why);
/* Does both. */
enum gz_err court_paper_check(const struct court_staff_context *d, const struct filing_row *filing,
                              enum docket_entry_code code, struct bytes pdf, struct buf *why);
