/* Cleans up the printed labels (such as "Name") in a page's OCR text, so that each label is a line
 * of its own in its standard spelling. OCR may return a label spaced out, joined to its value or
 * incomplete. */
#pragma once
#include "document/recognition/edit_ocr_text_lines.h"
#include "document/recognition/ocr_rules.h"

/* Splits and joins the page's OCR lines so that each printed label, such as 姓名 (name), is one
 * line in its standard spelling. In contracts, it only joins labels that OCR split into pieces. */
enum gz_err put_each_label_on_own_line(struct page_ocr_text             *draft,
                                       const struct document_type_rules *kind);
