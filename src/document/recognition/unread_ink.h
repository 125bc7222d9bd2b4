/* Looks at the paper around a line of text for ink that OCR has not read. The text detection model
 * finds no line in a single stroke, such as the 一 ("one") that ends an address on a row of its
 * own. */
#pragma once
#include "document/recognition/page_picture.h"

/* What lies around a line. Bit i of a mask stands for the i-th column from the line's left end,
 * each as wide as the line is high. All is zero for a line that comes from no picture. */
struct ink_around_line {
    uint16_t unread_below; /* Ink where the next row would be, which belongs to no line. */
    uint16_t blank_below;  /* No ink at all there. */
    bool     is_blank_after;
};
struct page_ocr_text;
struct ocr_text_line;
/* Fills the member `ink` of each of the page's lines. */
void unread_ink_measure(const struct picture *p, struct page_ocr_text *t);
/* Whether unread ink lies where a row below this line would begin. */
bool unread_ink_is_below(const struct ocr_text_line *l);
/* Whether the paper is blank there, and after the line's end. */
bool unread_ink_is_ruled_out(const struct ocr_text_line *l);
