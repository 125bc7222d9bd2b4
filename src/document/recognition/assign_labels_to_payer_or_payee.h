/* Works out whether each label on a bank slip belongs to the payer or the payee. A slip prints
 * labels such as 户名 (account name) twice, and a "payer" or "payee" heading to their left or above
 * them says whose they are. */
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
