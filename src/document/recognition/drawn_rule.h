/* The drawn lines of a table say what belongs together. They are looked for beside each line of
 * text and along its own slant, so that a photograph need not be straight. */
#pragma once
#include "document/recognition/text_find.h"

/* The rules round a line of text. */
struct drawn_rules {
    float above, below; /* pixels from its middle; 0: none is near */
    bool  is_before;    /* an upright one stands close before it */
};
struct drawn_rules drawn_rules_find(const struct picture *p, const struct slanted_box *line);
/* A box that runs across an upright rule becomes two, while the list has room. */
void               drawn_rules_part(const struct picture *p, struct text_boxes *boxes);
/* 一 at an end of a line is taken for a rule when lines are found: its box grows over it. */
void               drawn_rules_take_strokes(const struct picture *p, struct text_boxes *boxes);

/* How bright the page is, 0 to 255, u along a box and v across it from its centre. */
int box_brightness_at(const struct picture *p, const struct slanted_box *b, float u, float v);
