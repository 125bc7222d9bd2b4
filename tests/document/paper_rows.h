/* Rows of a paper from lines as court_document_to_plain_text writes them, for tests and
 * measurements. */
#pragma once
#include "litigation/court_document_rows.h"

enum { PAPER_FILE_MAX = 16 * 1024 * 1024 };

/* n bytes of text at p with its ⏎ turned into line ends, in place. */
struct bytes paper_unfold(uint8_t *p, size_t n);
/* The paper of a file NAME.complaint.txt, .defence, .elements, .evidence, .interest or .papers. It
 * points into text and rows (PAPER_ROWS_MAX). */
enum gz_err  scanned_pages_run_ocr(const char *path, struct buf *text,
                                   struct court_document_row *rows, struct paper *out);
