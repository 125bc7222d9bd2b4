/* Locates the rows of an identity card whose pale labels were lost in photocopying. The identity
 * number contains the birth date, which identifies the birth date's row. The other rows follow from
 * the card's fixed layout (GA 448). */
#pragma once
#include "document/recognition/edit_ocr_text_lines.h"

/* Returns true if the lines are arranged as on the front of an identity card, ignoring labels. */
bool        id_card_rows_have_front_side_layout(const struct page_ocr_text *t);
/* If the OCR lines in `draft` are arranged as on the front of an identity card, gives each row its
 * label and removes what is left of the misread label. */
enum gz_err id_card_rows_restore_labels(struct page_ocr_text *draft);
