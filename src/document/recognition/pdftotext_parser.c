/* Parses a PDF's embedded text from the output of Poppler's pdftotext. */
#include <libxml/xmlreader.h>
#include <stdlib.h>

#include "document/recognition/poppler_pdf_tools.h"

/* Converts a word's height from pdftotext to the height of an OCR box around the same text. */
static const float line_height = 1.4f;

enum { WORDS_MAX = 4000 }; /* A dense page has about a thousand words. */

struct pdftotext_parser {
    xmlTextReader        *reader;
    struct page_ocr_text *page;
    const struct picture *picture;
    double                width, height; /* The page size in points. */
    bool                  is_new_line;
};

static double read_numeric_attribute(const struct pdftotext_parser *t, const char *name)
{
    xmlChar     *text = xmlTextReaderGetAttribute(t->reader, (const xmlChar *)name);
    const double value = text == NULL ? 0 : strtod((const char *)text, NULL);
    xmlFree(text);
    return value;
}

static enum gz_err append_text_to_line(struct ocr_text_line *l, struct bytes text)
{
    TRY(buf_add(&l->text, text));
    TRY(buf_reserve(&l->sure, text.n));
    /* Text embedded in a PDF has zero confidence until OCR of the page's image confirms it. */
    memset(l->sure.p + l->sure.n, SHOWN_OTHERWISE, text.n);
    l->sure.n += text.n;
    return GZ_OK;
}

/* Adds the current word. Close words of one line are merged into one box, as OCR would detect
 * them. */
static enum gz_err add_parsed_word_to_page(struct pdftotext_parser *t)
{
    const double left = read_numeric_attribute(t, "xMin"),
                 right = read_numeric_attribute(t, "xMax");
    const double top = read_numeric_attribute(t, "yMin"),
                 bottom = read_numeric_attribute(t, "yMax");
    const float  sx = (float)(t->picture->width / t->width);
    const float  sy = (float)(t->picture->height / t->height);
    xmlChar     *text = xmlTextReaderReadString(t->reader);
    if (text == NULL) return GZ_OK;
    const struct bytes    word = bytes_str((const char *)text);
    const float           from = (float)left * sx, to = (float)right * sx;
    const float           height = (float)(bottom - top) * sy * line_height;
    struct ocr_text_line *before = t->page->n == 0 ? NULL : &t->page->lines[t->page->n - 1];
    enum gz_err           e = GZ_OK;
    if (!t->is_new_line && before != NULL &&
        from - before->place.x - before->place.width / 2 < height) {
        const float begin = before->place.x - before->place.width / 2;
        e = append_text_to_line(before, BYTES_LIT(" "));
        before->place.x = (begin + to) / 2, before->place.width = to - begin;
    } else if (word.n > 0 && to > from && height > 0) {
        before = &t->page->lines[t->page->n++];
        before->is_brought = true;
        before->place = (struct slanted_box){
            (from + to) / 2, (float)(top + bottom) / 2 * sy, 1, 0, to - from, height};
    } else before = NULL;
    if (e == GZ_OK && before != NULL) e = append_text_to_line(before, word);
    xmlFree(text);
    t->is_new_line = false;
    return e;
}

static enum gz_err parse_pdftotext_element(struct pdftotext_parser *t)
{
    const char *name = (const char *)xmlTextReaderConstLocalName(t->reader);
    if (strcmp(name, "page") == 0) {
        t->width = read_numeric_attribute(t, "width"),
        t->height = read_numeric_attribute(t, "height");
        return t->width > 0 && t->height > 0 ? GZ_OK : GZ_MALFORMED;
    }
    if (strcmp(name, "line") == 0) t->is_new_line = true;
    if (strcmp(name, "word") != 0) return GZ_OK;
    if (!(t->width > 0)) return GZ_MALFORMED;
    return t->page->n == WORDS_MAX ? GZ_LIMIT : add_parsed_word_to_page(t);
}

enum gz_err parse_pdftotext_output_into_lines(struct bytes xhtml, const struct picture *p,
                                              struct page_ocr_text *out)
{
    DEFER(page_ocr_text_fini) struct page_ocr_text page = {.width = p->width, .height = p->height};
    if (xhtml.n > INT32_MAX) return GZ_LIMIT;
    page.lines = calloc(WORDS_MAX, sizeof *page.lines);
    if (page.lines == NULL) return GZ_MEMORY;
    struct pdftotext_parser t = {.page = &page, .picture = p};
    t.reader = xmlReaderForMemory((const char *)xhtml.p, (int)xhtml.n, NULL, "UTF-8",
                                  XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING |
                                      XML_PARSE_RECOVER);
    if (t.reader == NULL) return GZ_MEMORY;
    enum gz_err e = GZ_OK;
    while (e == GZ_OK && xmlTextReaderRead(t.reader) == 1) {
        if (xmlTextReaderNodeType(t.reader) == XML_READER_TYPE_ELEMENT)
            e = parse_pdftotext_element(&t);
    }
    xmlFreeTextReader(t.reader);
    TRY(e);
    for (size_t i = 0; i < page.n; i++) TRY(text_line_normalise(&page.lines[i]));
    *out = page;
    page = (struct page_ocr_text){0};
    return GZ_OK;
}
