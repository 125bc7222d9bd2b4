/* Finds parts of an OCR line that may be wrong despite a high confidence score, for example where
 * the OCR model dropped or doubled a character. No I/O. */
#pragma once
#include "document/recognition/text_line_ocr.h"

/* Finds the part of the line that a red seal covers (l->stamped), by comparing the line's image
 * before and after the seal was faded. A seal that only touches the line from above or below does
 * not count. */
void line_mark_part_under_seal(struct ocr_text_line *l);
/* Sets l->disputed to the part of the line where a second OCR result, `second_reading`, differs,
 * ignoring punctuation. */
void line_mark_where_readings_differ(struct ocr_text_line *l, struct bytes second_reading);
