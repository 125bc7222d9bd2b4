/* Words that are written aslant across a copy (仅用于…) join the lines that they cross into one
 * patch, in which the networks read neither. */
#pragma once
#include "document/recognition/text_find.h"

/* The boxes that lie aslant to the lines of the page move from boxes to *out. GZ_MEMORY. */
enum gz_err overprints_take(struct text_boxes *boxes, struct text_boxes *out);
/* Takes their ink out of the picture if it is paler than the print, or of a colour; the paper is
 * then evenly lit. Else nothing changes. GZ_MEMORY. */
enum gz_err overprints_fade(struct picture *p, const struct text_boxes *lines,
                            const struct text_boxes *overprints, bool *is_faded);
/* The part of the page in which they all lie: x, y, width, height. */
void overprints_surround(const struct text_boxes *overprints, const struct picture *p, int out[4]);
/* Do such words run through the box? They may go on beyond the ends that were found. */
bool overprint_crosses(const struct slanted_box *overprint, const struct slanted_box *b);
