/* Puts the words of a PDF into the lines that a reader sees. Poppler's own reading order takes the
 * wide gaps of justified lines for columns, and the order of drawing is each writer's choice. */
#pragma once
#include "base/buf.h"

/* Appends the text of `xhtml`, the output of pdftotext -bbox -raw, as pdf_tool_extract_plain_text
 * describes it. GZ_MALFORMED: a word has no usable position. */
enum gz_err printed_lines_read(const char *xhtml, struct buf *out);
/* Does the same, but joins the lines that the paper's width has broken, and keeps the cells of our
 * own tables together. */
enum gz_err printed_lines_read_paragraphs(const char *xhtml, struct buf *out);
