/* Finds the value that is printed after or below a label. A value consists of the lines in the
 * label's row, and the lines below it that belong to no other label. */
#pragma once
#include "document/recognition/ocr_text_excerpt.h"
#include "document/recognition/ocr_rules.h"

/* Records which lines of a page begin with a label, and where each label ends. */
struct page_label_positions {
    unsigned page;
    bool     is_form;
    size_t  *label_ends; /* For each line, the end offset of its label, or 0. */
    /* For a label that wraps, the index of its second line; otherwise the line's own index. */
    size_t  *second_lines;
    struct deskewed_line_position
        *places; /* The position of each OCR line. For a label that wraps, it covers both lines. */
};
void page_label_positions_fini(
    struct page_label_positions *l); /* Frees the arrays. Use with DEFER. */
enum gz_err find_label_positions_on_page(const struct ocr_scanned_file *p, unsigned page,
                                         const struct document_type_rules *kind,
                                         struct page_label_positions      *out);

/* Appends to `out` the text that is printed beside the field's label on a scanned page. If the
 * field has several possible labels, the first one found is used; on a form, they are tried in the
 * order of the OCR rules. Appends nothing if there is none. */
enum gz_err find_field_text_beside_label(const struct page_label_positions *l,
                                         const struct document_type_rules  *kind,
                                         const struct ocr_field_rule       *field,
                                         struct ocr_excerpt                *out);
