/* Poppler's programs look at a PDF file for us, each page in a child of its own that may use little
 * memory and time: such files are what others have sent. */
#pragma once
#include "document/recognition/page_read.h"

enum { PDF_LONG_SIDE = 1754 }; /* pixels of a page's picture: A4 at 150 dots an inch */

/* GZ_MALFORMED: damaged or locked by a password; GZ_LIMIT: it takes more than a minute of a core,
 * or too much memory. Those pass: GZ_BUSY, the machine had no time for it; GZ_IO, the programs do
 * not run, as while poppler-utils are renewed, or the file only names its Chinese font and
 * poppler-data is not installed. */
enum gz_err pdf_tool_count_pages(struct bytes file, unsigned *n);
enum gz_err pdf_tool_draw(struct bytes file, unsigned page, struct picture *out); /* from 0 */
/* The same with so many pixels along its longer side. */
enum gz_err pdf_tool_draw_at(struct bytes file, unsigned page, unsigned side, struct picture *out);
/* For somebody who waits for the answer: these two stop after ten seconds of a core, and have less
 * memory. The second fills an empty buffer with a JPEG picture, which this process never decodes.
 */
enum { PDF_QUICK_MEMORY_MAX = 512 * 1024 * 1024 };
enum gz_err pdf_tool_count_pages_quickly(struct bytes file, unsigned *n);
enum gz_err pdf_tool_draw_quickly(struct bytes file, unsigned page, struct buf *jpeg);
/* Appends the text of all pages as lines, with a form feed behind each page. */
enum gz_err pdf_tool_plain_text(struct bytes file, struct buf *out);
/* The text that the file brings itself, its places in pixels of what pdf_tool_draw makes, unordered
 * and with no turn; nothing where it has none. */
enum gz_err pdf_tool_text(struct bytes file, unsigned page, const struct picture *p,
                          struct page_text *out);
/* The same from what pdftotext -bbox-layout has written. */
enum gz_err pdf_text_decode(struct bytes xhtml, const struct picture *p, struct page_text *out);
