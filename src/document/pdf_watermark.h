/* Prints a watermark over every page of a PDF. */
#pragma once
#include "document/font.h"

/* Appends a one-page PDF that shows `text` faintly across the page and legibly at the bottom. */
enum gz_err pdf_watermark_create_page(struct fonts *fonts, struct bytes text, struct buf *out);
/* Appends `pdf` with `watermark` (from pdf_watermark_create_page) laid over each page. Attachments
 * are kept, but signatures become invalid. Returns GZ_MALFORMED if the PDF cannot be read. */
enum gz_err pdf_watermark_apply(struct bytes pdf, struct bytes watermark, struct buf *out);
