/* Classifies a scanned page by the keywords printed on it. */
#pragma once
#include "base/date.h"
#include "document/recognition/edit_ocr_text_lines.h"
#include "document/recognition/ocr_rules.h"

struct detected_document_type {
    enum ocr_document_type kind;
    unsigned keyword_percent; /* The share of the document type's keywords that were found. */
    /* For a bank slip: the headings of both parties were found. */
    bool     has_all_headings;
};
enum gz_err page_detect_document_type(const struct ocr_rules *rules, const struct page_ocr_text *t,
                                      struct detected_document_type *out);

/* A second identity card or licence on the same scanned page, whose OCR lines could not be
 * separated from those of the first document. */
struct second_document_on_page {
    /* The name of the second document's type, or NULL if there is no second document. */
    const char *label;
    bool        is_back; /* The second document is only the back of the same identity card. */
};
enum gz_err page_find_second_document(const struct ocr_rules *rules, const struct page_ocr_text *t,
                                      enum ocr_document_type main_kind, struct date today,
                                      struct second_document_on_page *out);
