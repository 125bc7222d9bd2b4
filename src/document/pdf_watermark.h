/* Prints a watermark or a page number over every page of a PDF. */
#pragma once
#include "document/font.h"

/* Appends a one-page PDF that shows `text` faintly across the page and legibly at the bottom. */
enum gz_err pdf_watermark_create_page(struct fonts *fonts, struct bytes text, struct buf *out);
/* Appends `pdf` with `watermark` (from pdf_watermark_create_page) laid over each page. Attachments
 * are kept, but signatures become invalid. Returns GZ_MALFORMED if the PDF cannot be read. */
enum gz_err pdf_watermark_apply(struct bytes pdf, struct bytes watermark, struct buf *out);
/* Appends `pdf` with one line of `labels` in the lower right corner of each page, as the page is
 * displayed. Each line ends with a line feed, and may be empty.
 * GZ_MISMATCH: the lines and pages differ in number. */
enum gz_err pdf_watermark_label_pages(struct fonts *fonts, struct bytes pdf, struct bytes labels,
                                      struct buf *out);
