/* Handles documents that were copied onto one sheet in different orientations, such as a card lying
 * sideways below a licence, or a card's back upside down. */
#pragma once
#include "document/recognition/page_ocr.h"

/* Moves the boxes of text that lies sideways on the page from `boxes` to *out, provided that OCR
 * can read that text when it is rotated. *out must start zeroed. */
enum gz_err extract_sideways_text_boxes(const struct ocr_models *r, const struct picture *p,
                                        struct text_boxes *boxes, struct text_boxes *out);
/* Moves upside-down lines, which are legible only when reversed, from `t` to *out. Call before
 * page_text_sort_lines. */
enum gz_err extract_upside_down_boxes(const struct ocr_models *r, const struct picture *p,
                                      struct page_ocr_text *t, struct text_boxes *out);
/* Runs OCR on the rotated `boxes` and appends the lines to the page's sorted lines `t`. The new
 * lines are positioned as if they were an upright document below the rest of the page. */
enum gz_err read_rotated_text_boxes(const struct ocr_models *r, const struct picture *p,
                                    const struct text_boxes *boxes, struct page_ocr_text *t);
