/* The parts of a Word document on A4 with page numbers. Each function appends to the XML of the
 * document's body. Lengths are in twentieths of a point. */
#pragma once
#include "document/office_xml_text.h"

#define DOCX_MEDIA_TYPE OFFICE_MEDIA_TYPE "wordprocessingml.document"

/* XML for paragraph properties. Word's schema requires them in this order: keep-with-next, spacing,
 * indent, alignment. */
#define DOCX_KEPT     "<w:keepNext/>"
#define DOCX_CENTERED "<w:jc w:val='center'/>"
#define DOCX_RIGHT    "<w:jc w:val='right'/>"

enum { DOCX_A4_SHORT = 11906, DOCX_A4_LONG = 16838 };

struct docx_style {
    const char *font;
    int         points;
    const char *paragraph_xml;
};
/* Adds one paragraph for each line of `text`, which may be untrusted. Each fill-in placeholder
 * (DOCX_BLANK) is highlighted. */
enum gz_err docx_add_paragraphs(struct buf *xml, struct bytes text, const struct docx_style *s);
/* Marks a place that the reader has to fill in. */
#define DOCX_BLANK "【请补充】"

struct docx_page_format {
    bool is_landscape;
    int  margin; /* The width of the left and of the right margin. */
};
/* Ends a section whose pages have the format `page`. Do not call this for the last section; pass
 * its format to docx_build_file instead. */
enum gz_err docx_end_section(struct buf *xml, struct docx_page_format page);

enum gz_err docx_begin_table(struct buf *xml, const int *widths, size_t n);
/* The kind of a table row. A header row is repeated on each page. */
enum docx_row_kind { DOCX_HEAD_ROW, DOCX_BODY_ROW };
enum gz_err docx_add_row(struct buf *xml, enum docx_row_kind kind, const struct bytes *cells,
                         size_t n, const struct docx_style *style);
enum gz_err docx_end_table(struct buf *xml);

/* Appends a complete .docx file with the XML `body` to `out`. `page` is the last section's
 * format. */
enum gz_err docx_build_file(struct bytes body, struct docx_page_format page, struct buf *out);
