/* Runs OCR on all pages of a file, in parallel. */
#pragma once
#include "document/recognition/page_ocr.h"

struct scanned_document {
    /* `unread_pages_n` counts the pages that were not read because the file has over
     * IMAGE_PAGES_MAX. */
    unsigned              pages_n, unread_pages_n;
    struct page_ocr_text *pages;
};
void scanned_pages_fini(struct scanned_document *p); /* Frees the pages. Use with DEFER. */

/* Renders one page as it is stored in the file, without rotating it. `page` counts from 0. */
enum gz_err render_scanned_page(struct bytes file, const struct image_header *h, unsigned page,
                                struct picture *out);
/* Reads all pages with the fast OCR model. On error, *why receives a message for the user. */
enum gz_err scanned_pages_run_ocr(const struct ocr_models *r, struct bytes file, unsigned threads,
                                  struct scanned_document *out, struct buf *why);
/* Rereads, with the slower and more accurate OCR model, the lines that have supplied field values
 * since the last call. Sets *n to the number of lines reread. */
enum gz_err reread_lines_used_by_fields(const struct ocr_models *r, unsigned threads,
                                        struct scanned_document *p, size_t *n);
