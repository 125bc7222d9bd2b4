/* Splits a scanned sheet that holds several documents. Examples are both sides of an identity card,
 * a couple's two cards, a licence with a card, or two or three bank slips. */
#pragma once
#include "document/recognition/editable_page_text.h"
#include "document/recognition/ocr_rules.h"

enum { SHEET_DOCUMENTS_MAX = 8 };

struct sheet_documents {
    struct page_ocr_text list[SHEET_DOCUMENTS_MAX]; /* The OCR lines of each document. */
    size_t               n;
};
/* Frees each document's lines. Use with DEFER. */
void        sheet_documents_fini(struct sheet_documents *s);
/* Splits `draft`, the OCR lines of one scanned sheet, at each blank strip that has a recognisable
 * document on both sides. Takes ownership of `draft`. The documents are ordered top to bottom and
 * left to right. Without such a strip, the whole sheet is one document. */
enum gz_err sheet_cut_into_documents(struct page_ocr_text *draft, const struct ocr_rules *rules,
                                     struct sheet_documents *out);
/* Finds a document of unknown type on the same scanned sheet as an identity card or licence. It
 * must be set apart by a wide blank strip, have enough lines, and supply no field's value. *out
 * must be zeroed, and stays empty if there is none. */
enum gz_err sheet_find_unknown_document(struct page_ocr_text             *draft,
                                        const struct document_type_rules *kind,
                                        struct page_ocr_text             *out);
