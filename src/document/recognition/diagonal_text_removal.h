/* Finds and erases text written diagonally across a photocopy, such as 仅用于… ("only for…"). Such
 * text merges with the lines that it crosses, and OCR can then read neither. */
#pragma once
#include "document/recognition/text_detection.h"

/* Moves the boxes that are slanted relative to the page's lines from `boxes` to *out. Fails only
 * with GZ_MEMORY. */
enum gz_err separate_out_diagonal_text_boxes(struct text_boxes *boxes, struct text_boxes *out);
/* Removes diagonal text (overprints) from the image if its ink is coloured or paler than the print,
 * and evens out the lighting. Otherwise the image is unchanged. Fails only with GZ_MEMORY. */
enum gz_err diagonal_texts_fade(struct picture *p, const struct text_boxes *lines,
                                const struct text_boxes *diagonal_texts, bool *is_faded);
/* Sets `out` to the bounding box of all diagonal texts: x, y, width, height. */
void diagonal_texts_bounding_box(const struct text_boxes *diagonal_texts, const struct picture *p,
                                 int out[4]);
/* Returns true if the diagonal text runs through box `b`. The text is assumed to extend somewhat
 * beyond its detected ends. */
bool diagonal_text_crosses_box(const struct slanted_box *diagonal_text,
                               const struct slanted_box *b);
