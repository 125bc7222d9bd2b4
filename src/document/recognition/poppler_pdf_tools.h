/* Reads PDFs through Poppler's command-line tools. The files are untrusted, so each call runs in a
 * child process with limited memory and CPU time. */
#pragma once
#include "document/recognition/page_ocr.h"

enum { PDF_LONG_SIDE = 1754 }; /* A rendered page's long side in pixels: A4 at 150 dpi. */

enum pdf_tool_lack { PDF_TOOL_LACKS_NOTHING, PDF_TOOL_LACKS_PROGRAMS, PDF_TOOL_LACKS_CHINESE };
/* Runs each tool once, to find out whether poppler-utils or poppler-data is missing. */
enum pdf_tool_lack pdf_tool_find_lack(void);

/* Errors of the functions below:
 * GZ_MALFORMED: the file is damaged or needs a password.
 * GZ_LIMIT: the file needs over a minute of CPU time, or too much memory.
 * GZ_BUSY (temporary): the machine was too busy to finish in time.
 * GZ_IO (temporary): the tools cannot run, for example while poppler-utils is upgraded, or the file
 * does not embed its Chinese font and poppler-data is not installed. */
enum gz_err pdf_tool_count_pages(struct bytes file, unsigned *n);
/* Renders a page, counted from 0. */
enum gz_err pdf_tool_render_page(struct bytes file, unsigned page, struct picture *out);
/* Renders a page, counted from 0, with `side` pixels along its longer side. */
enum gz_err pdf_tool_render_at_size(struct bytes file, unsigned page, unsigned side,
                                    struct picture *out);
/* The memory limit for the three functions below. They run while a user waits, so Poppler gets only
 * ten seconds of CPU time. `jpeg` must be empty, and receives the page as a JPEG file, which this
 * process never decodes. */
enum { PDF_QUICK_MEMORY_MAX = 512 * 1024 * 1024 };
enum gz_err pdf_tool_count_pages_with_short_timeout(struct bytes file, unsigned *n);
enum gz_err pdf_tool_render_jpeg_with_short_timeout(struct bytes file, unsigned page,
                                                    struct buf *jpeg);
/* Appends the PDF's embedded text as valid UTF-8: one line for each printed line from top to
 * bottom, and a form feed after each page. Overprinted characters come once, diagonal text is left
 * out, and look-alikes such as Kangxi radicals become the usual characters. */
enum gz_err pdf_tool_extract_plain_text(struct bytes file, struct buf *out);
/* Does the same with one line for each paragraph, for a page that wraps the text itself. */
enum gz_err pdf_tool_extract_paragraphs(struct bytes file, struct buf *out);
/* Appends the text in the order of drawing, with a form feed after each page. This suits only our
 * own PDFs, where it keeps the lines of a table's cell together. */
enum gz_err pdf_tool_extract_drawn_text(struct bytes file, struct buf *out);
/* Extracts a page's embedded text, if any. Positions are in pixels of `p`, the result of
 * pdf_tool_render_page. The lines are neither sorted nor rotated. */
enum gz_err pdf_tool_extract_page_lines(struct bytes file, unsigned page, const struct picture *p,
                                        struct page_ocr_text *out);
/* Parses the output of pdftotext -bbox-layout into lines, positioned in pixels of the image `p`. */
enum gz_err parse_pdftotext_output_into_lines(struct bytes xhtml, const struct picture *p,
                                              struct page_ocr_text *out);
