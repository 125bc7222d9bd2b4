/* Renders a suit's court documents (litigation/court_document_rows.h) in the format that courts
 * accept: PDF/A-3b, A4, embedded 宋体 and 黑体 fonts, searchable text. The only header or footer is
 * the page number (第1页，共6页). The same document always gives the same bytes. */
#pragma once
#include "document/font.h"
#include "litigation/court_document_rows.h"

/* Appends the PDF of a court document to `out`. Each letter or form in it has its own page numbers.
 * Returns GZ_MALFORMED if a row has the wrong number of cells, or if a form or letter has no rows.
 * Returns GZ_LIMIT above GRID_PAGES_MAX pages. */
enum gz_err court_document_render_pdf(struct fonts *fonts, const struct paper *p, struct buf *out);
