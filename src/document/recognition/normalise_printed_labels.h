/* Normalises printed labels, which may be spaced out (名 称), joined to their values, written in
 * variant characters, or partly lost. In the editable copy of the page's lines
 * (edit_ocr_text_lines.h), each label becomes its own line, spelled as in the OCR rules. */
#pragma once
#include "document/recognition/edit_ocr_text_lines.h"
#include "document/recognition/ocr_rules.h"

/* Splits and joins the page's OCR lines so that each printed label, such as 姓名 (name), is one
 * line in its standard spelling. In contracts, it only joins labels that OCR split into pieces. */
enum gz_err put_each_label_on_own_line(struct page_ocr_text             *draft,
                                       const struct document_type_rules *kind);
