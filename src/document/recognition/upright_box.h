/* Characters that stand one below the other, as 付款人 does beside three rows of a slip, are found
 * as one tall box, in which the networks read nothing. */
#pragma once
#include "document/recognition/text_find.h"

/* Such a box becomes one for each character, while the list has room. Short boxes, whose own slant
 * is chance, get that of the nearest long line. */
void upright_boxes_part(const struct picture *p, struct text_boxes *boxes);
