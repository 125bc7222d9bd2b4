/* Splits a scanned sheet that holds several documents. Examples are both sides of an identity card,
 * a couple's two cards, a licence with a card, or two or three bank slips. */
#pragma once
#include "document/recognition/edit_ocr_text_lines.h"
#include "document/recognition/ocr_rules.h"

enum { SHEET_DOCUMENTS_MAX = 8 };

struct documents_on_scanned_sheet {
    struct page_ocr_text list[SHEET_DOCUMENTS_MAX]; /* The OCR lines of each document. */
    size_t               n;
};
/* Frees each document's lines. Use with DEFER. */
void        documents_on_scanned_sheet_fini(struct documents_on_scanned_sheet *s);
/* Splits `draft`, the OCR lines of one scanned sheet, at each blank strip that has a recognisable
 * document on both sides. Takes ownership of `draft`. The documents are ordered top to bottom and
 * left to right. Without such a strip, the whole sheet is one document. */
enum gz_err split_sheet_at_blank_strips(struct page_ocr_text *draft, const struct ocr_rules *rules,
                                        struct documents_on_scanned_sheet *out);
/* Finds an unrecognised document scanned on the same sheet as an identity card or licence. It looks
 * for a block of unused text that a wide blank strip sets apart. *out must be zeroed, and stays
 * empty if there is none. */
enum gz_err find_unknown_document_on_scanned_sheet(struct page_ocr_text             *draft,
                                                   const struct document_type_rules *kind,
                                                   struct page_ocr_text             *out);
