/* Splits vertically stacked characters, such as the heading 付款人 (payer) beside three rows of a
 * bank slip. They are detected as one tall box, which the OCR models cannot read. */
#pragma once
#include "document/recognition/text_detection.h"

/* Splits each box of vertically stacked characters into one box per character, up to TEXT_BOXES_MAX
 * boxes. Also gives short boxes, whose measured slant is unreliable, the slant of the nearest long
 * line. */
void split_vertical_text_boxes(const struct picture *p, struct text_boxes *boxes);
