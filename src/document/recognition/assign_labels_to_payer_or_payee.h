/* Assigns a bank slip's labels to the payer or payee. A slip prints labels such as 户名 (account
 * name) twice, and a heading such as 付款人 (payer) says whose they are. The heading is left of the
 * rows, printed horizontally or vertically, or above them. In the editable copy of the OCR lines,
 * each such label is prefixed with its heading. */
#pragma once
#include "document/recognition/edit_ocr_text_lines.h"
#include "document/recognition/ocr_rules.h"

/* Prefixes each label in `draft`, an editable copy of a bank slip's OCR lines, with "payer" or
 * "payee": 户名 (account name) becomes 付款人户名 (payer's account name). Call
 * put_each_label_on_own_line first. */
enum gz_err prefix_labels_with_payer_or_payee(struct page_ocr_text             *draft,
                                              const struct document_type_rules *kind);
/* Returns true if the line starts with a heading of `party` (payer or payee in the OCR rules), or
 * is the beginning of such a heading. */
bool        line_matches_payer_or_payee_heading(const struct document_type_rules *kind,
                                                const struct yaml_node *party, struct bytes line);
